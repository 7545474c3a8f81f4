/** A result of the preflight checks that run on this computer before `pulumi up`. */
export interface Finding {
    /** True for an error, which prevents `pulumi up`. False for a note, which is only printed. */
    readonly isProblem: boolean;
    readonly text: string;
}
