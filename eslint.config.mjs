import tseslint from "typescript-eslint";

export default tseslint.config(
    {
        ignores: [
            "**/node_modules/",
            ".state/",
            "eslint.config.mjs",
            ".mocharc.cjs",
            "main.js",
            "components/package.{js,d.ts}",
            "examples/cluster/main.js",
            "plugin/**/*.js",
            "policy/main.js",
            "cli/bin.js",
            "scripts/*.js",
            "test/contract/support/*/main.js",
        ],
    },
    ...tseslint.configs.strictTypeChecked,
    {
        languageOptions: { parserOptions: { projectService: true, tsconfigRootDir: import.meta.dirname } },
        rules: {
            "@typescript-eslint/restrict-template-expressions": ["error", { allowNumber: true, allowBoolean: true }],
        },
    },
    // These programs have their own dependencies, which are not installed here. `pulumi up` or
    // scripts/check-examples.sh type-checks them.
    {
        files: ["examples/app/index.ts", "examples/clouds/*.ts", "test/e2e/support/ownProgram/*.ts"],
        ...tseslint.configs.disableTypeChecked,
    },
);
