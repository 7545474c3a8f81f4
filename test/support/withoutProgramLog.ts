// Without an engine, the SDK prints the program's log, whose warnings would look like test problems.
for (const level of ["log", "warn"] as const) {
    const print = console[level].bind(console);
    console[level] = (...words: unknown[]) => {
        if (!/^(info|warning): \[runtime\]/.test(String(words[0]))) {
            print(...words);
        }
    };
}
