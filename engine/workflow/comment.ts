import type { IncomingHttpHeaders } from "node:http";
import { setTimeout as wait } from "node:timers/promises";
import { HttpClient } from "@actions/http-client";
import { tryParseJson } from "@receipts/formats/json/try-parse-json.ts";
import * as z from "zod";

/** Returns the invisible first line of a project's comment, by which the next push finds it. */
export function getCommentMarker(projectPath: string): string {
  return `<!-- receipts: results of ${encodeURI(projectPath)} in this pull request -->`;
}

/** GitHub refuses a comment of more characters. */
export const commentMax = 65_536;

/** The most that GitHub lists at once. */
const pageSize = 100;

const triesMax = 4;
/** GitHub's documentation asks for a one-minute wait if a response gives no delay. */
const waitSeconds = { limited: 60, failed: 2, longest: 120 } as const;

export type CommentTarget = {
  /** Such as `https://api.github.com`. */
  readonly api: string;
  readonly token: string;
  /** Such as `owner/name`. */
  readonly repository: string;
  readonly pullRequest: number;
  /** The project directory, relative to the repository root. Each project has its own comment. */
  readonly projectPath: string;
};

/** A request to GitHub failed with this HTTP status. */
export class GitHubError extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/**
 * Updates our comment on a pull request, or creates it if `isNeeded`. Throws `GitHubError`. Each retry looks for the
 * comment again, so a lost response does not lead to a duplicate.
 */
export async function writeComment(
  target: CommentTarget,
  body: string,
  {
    isNeeded,
    pause = wait,
  }: { readonly isNeeded: boolean; readonly pause?: (milliseconds: number) => Promise<unknown> },
): Promise<"written" | "not needed"> {
  for (let tries = 1; ; tries += 1) {
    try {
      const id = await findOwnComment(target);
      const issue = `repos/${target.repository}/issues`;
      if (id !== undefined) await sendRequest(target, "PATCH", `${issue}/comments/${id}`, { body });
      else if (!isNeeded) return "not needed";
      else await sendRequest(target, "POST", `${issue}/${target.pullRequest}/comments`, { body });
      return "written";
    } catch (error) {
      const seconds =
        error instanceof RetryableError ? error.seconds * tries : Number.POSITIVE_INFINITY;
      if (tries === triesMax || seconds > waitSeconds.longest) throw error;
      await pause(seconds * 1000);
    }
  }
}

/** Describes why a comment was not written, and the fix if there is one. */
export function describeCommentFailure(
  { status, message }: GitHubError,
  { isFromFork, isDependabot }: { readonly isFromFork: boolean; readonly isDependabot: boolean },
): string {
  if ((status !== 403 && status !== 404) || /rate limit/i.test(message)) return message;
  if (isFromFork) return "GitHub gives pull requests from forks a read-only token.";
  if (isDependabot) return "GitHub gives workflows started by Dependabot a read-only token.";
  return `The job needs \`permissions: pull-requests: write\`. ${message}`;
}

const commentsSchema = z.array(
  z.object({
    id: z.int(),
    body: z.string().nullish(),
    user: z.object({ type: z.string() }).nullish(),
    author_association: z.string(),
  }),
);

/** Authors whose comment may be ours. Anyone can copy the marker. */
const trustedAssociations = new Set(["OWNER", "MEMBER", "COLLABORATOR"]);

async function findOwnComment(target: CommentTarget): Promise<number | undefined> {
  const { repository, pullRequest } = target;
  for (let page = 1; ; page += 1) {
    const query = `per_page=${pageSize}&page=${page}`;
    const path = `repos/${repository}/issues/${pullRequest}/comments?${query}`;
    const { value, isLast } = await sendRequest(target, "GET", path);
    const comments = commentsSchema.safeParse(value).data;
    if (comments === undefined)
      throw new GitHubError(0, `GET ${path}: the response is not a list of comments`);
    const own = comments.find(
      ({ body, user, author_association }) =>
        body?.startsWith(getCommentMarker(target.projectPath)) === true &&
        (user?.type === "Bot" || trustedAssociations.has(author_association)),
    );
    if (own !== undefined || isLast) return own?.id;
  }
}

/** A temporary failure, to be retried after `seconds`. */
class RetryableError extends GitHubError {
  readonly seconds: number;

  constructor(status: number, message: string, seconds: number) {
    super(status, message);
    this.seconds = seconds;
  }
}

type ApiResponse = { readonly value: unknown; readonly isLast: boolean };

async function sendRequest(
  { api, token }: CommentTarget,
  verb: "GET" | "POST" | "PATCH",
  path: string,
  data?: unknown,
): Promise<ApiResponse> {
  const client = new HttpClient("receipts");
  const text = data === undefined ? null : JSON.stringify(data);
  const { message, text: responseText } = await client
    .request(verb, `${api}/${path}`, text, {
      accept: "application/vnd.github+json",
      authorization: `Bearer ${token}`,
      "content-type": "application/json",
      "x-github-api-version": "2022-11-28",
    })
    .then(async (response) => ({ message: response.message, text: await response.readBody() }))
    .catch((error: unknown) => {
      throw new RetryableError(0, `${api} did not respond: ${String(error)}`, waitSeconds.failed);
    });
  const { statusCode: status = 0, headers } = message;
  if (status >= 200 && status < 300) {
    const isLast = !/rel="next"/.test(String(headers["link"] ?? ""));
    return { value: tryParseJson(responseText), isLast };
  }
  const description = `${verb} ${path.replace(/\?.*/, "")}: ${status} ${parseErrorMessage(responseText)}`;
  throw toGitHubError(status, description, headers);
}

/** Follows the order of GitHub's "Rate limits for the REST API": `retry-after`, the hourly limit, a secondary limit. */
function toGitHubError(
  status: number,
  description: string,
  headers: IncomingHttpHeaders,
): GitHubError {
  const seconds = Number(headers["retry-after"]);
  if (seconds >= 0) return new RetryableError(status, description, seconds);
  if (headers["x-ratelimit-remaining"] === "0" && (status === 403 || status === 429)) {
    return new GitHubError(status, `${description}; this token has reached its rate limit`);
  }
  // Only the message distinguishes a secondary limit from a missing permission.
  if (status === 429 || (status === 403 && /rate limit/i.test(description))) {
    return new RetryableError(status, description, waitSeconds.limited);
  }
  return status >= 500
    ? new RetryableError(status, description, waitSeconds.failed)
    : new GitHubError(status, description);
}

function parseErrorMessage(responseText: string): string {
  return (
    z.object({ message: z.string() }).safeParse(tryParseJson(responseText)).data?.message ?? ""
  );
}
