/* Removes secrets from text: those whose value is known, and whatever looks like one. */
import { unescape } from "node:querystring";

export const redacted = "[redacted]";

const secretWord = String.raw`(?:pass(?:word|wd|phrase)|auth_pass|token|credentials?|(?:client|token)[-_]?secret|(?:api|access|secret|private|certificate|encryption)[-_]?key(?:[-_]?id)?|key-data)`;
const value = String.raw`(?:\\"[^\n]*?\\"|"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|[^\s"]+)`;

/** Each pattern's first group is kept, and the rest of its match is the secret. */
const patterns = [
    /()-----BEGIN [A-Z ]*PRIVATE KEY-----(?:[^]{0,20000}?-----END [A-Z ]*PRIVATE KEY-----|.*)/g,
    // PEM in base64, a JSON Web Token, a bootstrap token, and the keys of AWS, GitHub, GitLab and Pulumi.
    /()LS0tLS1CRUdJTi[\w+/=]+/g,
    /()eyJ[\w-]{8,}\.[\w-]{8,}\.[\w-]*/g,
    /(\b|\\[nt])[a-z0-9]{6}\.[a-z0-9]{16}\b/g,
    /()\b(?:A[KS]IA[A-Z0-9]{16}|(?:gh[pousr]_|github_pat_|glpat-|pul-)[\w-]{20,})/g,
    // A line of a PEM key whose header is missing, and 32 or more bytes in padded base64, such as an encryption key.
    /(^|\s)(?=\S{0,63}[A-Z])[A-Za-z0-9+/]{64,70}$/gm,
    /(^|[^A-Za-z0-9+/])[A-Za-z0-9+/]{42,}==?(?![\w/])/g,
    /(:\/\/)[^\s/"]+(?=@)/g,
    /([?&](?:[\w-]{0,30}(?:signature|token|credential|key|secret)|sig)=)[^\s&"\\]+/gi,
    /(authorization[\\"]*[:=][ [\\"]*)[^\n"\\]+/gi,
    /(\b(?:Bearer|Basic) )[\w.~+/=-]{8,}/g,
    // The kubelet logs the whole specification of a container that it cannot start.
    /(EnvVar\{Name:[^,]*,Value:).*?(?=,ValueFrom:)/g,
    /(&Container\{Name:[^,]*,Image:[^,]*,Command:).*?(?=,WorkingDir:)/g,
    /(Using certificate key:\s+|auth_pass +)\S+/g,
    new RegExp(String.raw`(--[\w-]{0,40}${secretWord} +)${value}`, "gi"),
    // After "failed to fetch token:" comes the cause of the error, and after a type in a URN the resource's name.
    new RegExp(
        String.raw`((?:${secretWord}|[-_]secret|"secret|\bauth)[\\"']* ?[:=] *)(?!true\b|false\b|(?:PrivateKey|RandomPassword)::)(?<!fetch (?:\w+ )?token: *|index/\w+:\w+:)${value}`,
        "gi",
    ),
];

/** A shorter secret is replaced only as a whole word, since it may be part of ordinary ones. */
const distinctLength = 8;

/** Returns a function that removes these secrets from a text, in all their encodings, and then all patterns. */
export function redactor(secrets: Iterable<string>): (text: string) => string {
    const forms = [...new Set([...new Set(secrets)].flatMap(partsOf).flatMap(encodingsOf))];
    // Looking forms up by their start takes one pass over the text, however many secrets there are.
    const byStart = new Map<string, string[]>();
    for (const form of forms.filter(({ length }) => length >= distinctLength)) {
        const start = form.slice(0, distinctLength);
        byStart.set(start, [...(byStart.get(start) ?? []), form]);
    }
    const words = forms
        .filter(({ length }) => length > 0 && length < distinctLength)
        .map((form) => new RegExp(`(^|[^A-Za-z0-9])${form.replaceAll(/\W/g, "\\$&")}(?![A-Za-z0-9])`, "g"));
    return (text) =>
        [...words, ...patterns].reduce(
            (rest, pattern) => rest.replace(pattern, `$1${redacted}`),
            without(byStart, text),
        );
}

function without(byStart: ReadonlyMap<string, readonly string[]>, text: string): string {
    let [result, end] = ["", 0];
    for (let index = 0; index < text.length; index++) {
        for (const form of byStart.get(text.slice(index, index + distinctLength)) ?? []) {
            if (text.startsWith(form, index)) {
                result += index < end ? "" : text.slice(end, index) + redacted;
                end = Math.max(end, index + form.length);
            }
        }
    }
    return result + text.slice(end);
}

/** A secret and the pieces that a log may quote alone: its lines, and the password of a URL. */
function partsOf(secret: string): string[] {
    const lines = secret.split("\n").map((line) => line.trim());
    const password = /:\/\/[^\s/:]*:([^\s/]+)@/.exec(secret)?.[1] ?? "";
    return [
        secret.trim(),
        ...lines.filter((line) => line.length >= 16 && !line.startsWith("-----")),
        password,
        unescape(password),
    ].filter((part) => part !== "");
}

function encodingsOf(secret: string): string[] {
    const bytes = Buffer.from(secret);
    // Inside a longer base64 text, a secret has one of three forms, depending on its offset.
    const embedded = [0, 1, 2]
        .map((offset) =>
            Buffer.concat([Buffer.alloc(offset), bytes])
                .toString("base64")
                .slice(Math.ceil((offset * 4) / 3), Math.floor(((offset + bytes.length) * 4) / 3)),
        )
        .filter(({ length }) => length >= distinctLength)
        .flatMap((form) => [form, form.replaceAll("+", "-").replaceAll("/", "_")]);
    const quoted = (text: string): string => JSON.stringify(text).slice(1, -1);
    return [
        secret,
        quoted(secret),
        quoted(quoted(secret)),
        encodeURIComponent(bytes.toString()),
        bytes.toString("base64"),
        ...embedded,
    ];
}
