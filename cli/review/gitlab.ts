import { readFileSync } from "node:fs";

/** The API URL of a merge request's comments, and a token that may write them. */
interface MergeRequest {
    readonly url: string;
    readonly token: string;
}

/** A comment, as GitLab's API returns it. */
interface Note {
    readonly id: number;
    readonly body: string;
}

/**
 * Posts the output of `review --markdown` as a comment on the current GitLab job's merge request. That output starts
 * with a marker (an HTML comment); any text before the marker, such as npm's output, is dropped. If the merge request
 * already has a comment with the same marker, that comment is updated instead.
 */
export async function postToGitLab(markdown: string): Promise<void> {
    const mergeRequest = {
        url: `${requireVariable("CI_API_V4_URL")}/projects/${requireVariable("CI_PROJECT_ID")}/merge_requests/${requireVariable("CI_MERGE_REQUEST_IID")}/notes`,
        token: requireVariable("REVIEW_TOKEN"),
    };
    const marker = /^<!-- pulumi-kubeadm review of .* -->/m.exec(markdown);
    if (marker === null) {
        throw new Error("nothing was posted: the text is not the output of `review --markdown`");
    }
    const existing = await findNote(marker[0], mergeRequest);
    await request(mergeRequest, existing === undefined ? "" : `/${existing.id}`, {
        method: existing === undefined ? "POST" : "PUT",
        body: JSON.stringify({ body: markdown.slice(marker.index) }),
    });
}

/** Posts a file that `review --markdown` wrote. On failure, prints the error and sets the exit code. */
export async function postFileToGitLab(file = ""): Promise<void> {
    try {
        await postToGitLab(readFileSync(file, "utf8"));
    } catch (error) {
        console.error(error instanceof Error ? error.message : error);
        process.exitCode = 1;
    }
}

function requireVariable(name: string): string {
    const value = process.env[name] ?? "";
    if (value === "") {
        throw new Error(`${name} is not set; see the example GitLab job in docs/tasks/review.md`);
    }
    return value;
}

async function findNote(marker: string, mergeRequest: MergeRequest): Promise<Note | undefined> {
    for (let page = "1"; page !== "";) {
        const response = await request(mergeRequest, `?per_page=100&page=${page}`, {});
        const found = ((await response.json()) as Note[]).find(({ body }) => body.startsWith(marker));
        if (found !== undefined) {
            return found;
        }
        page = response.headers.get("x-next-page") ?? "";
    }
    return undefined;
}

async function request({ url, token }: MergeRequest, path: string, init: RequestInit): Promise<Response> {
    const headers = { "PRIVATE-TOKEN": token, "Content-Type": "application/json" };
    const response = await fetch(`${url}${path}`, { ...init, headers });
    if (!response.ok) {
        throw new Error(`${url} returned ${response.status} ${response.statusText}; REVIEW_TOKEN needs the api scope`);
    }
    return response;
}
