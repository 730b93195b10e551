import type { IncomingHttpHeaders } from "node:http";
import { setTimeout as wait } from "node:timers/promises";
import { HttpClient } from "@actions/http-client";
import * as z from "zod";
import { parsedJson } from "../runs/differences.ts";

/** Returns the invisible first line of a project's comment, by which the next push finds it. */
export function markOf(folder: string): string {
  return `<!-- receipts: results of ${encodeURI(folder)} in this pull request -->`;
}

/** The mark of earlier releases, which names no project. A project without its own comment takes this one over. */
const formerMark = "<!-- receipts: results of this pull request -->";

/** GitHub refuses a comment of more characters. */
export const commentMax = 65_536;

/** The most that GitHub lists at once. */
const pageSize = 100;

const triesMax = 4;
/** GitHub asks to wait for a minute when it does not say how long. */
const waitSeconds = { limited: 60, failed: 2, longest: 120 } as const;

export type CommentPlace = {
  /** Such as `https://api.github.com`. */
  readonly api: string;
  readonly token: string;
  /** Such as `owner/name`. */
  readonly repository: string;
  readonly pullRequest: number;
  /** The project directory, relative to the repository root. Each project has its own comment. */
  readonly folder: string;
};

/** A request to GitHub failed with this HTTP status. */
export class Refused extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/**
 * Updates our comment on a pull request, or creates it if `isNeeded`. Throws `Refused`. Each retry
 * looks for the comment again, so a lost response does not lead to a duplicate.
 */
export async function writeComment(
  place: CommentPlace,
  body: string,
  {
    isNeeded,
    pause = wait,
  }: { readonly isNeeded: boolean; readonly pause?: (milliseconds: number) => Promise<unknown> },
): Promise<"written" | "not needed"> {
  for (let tries = 1; ; tries += 1) {
    try {
      const id = await ownComment(place);
      const issue = `repos/${place.repository}/issues`;
      if (id !== undefined) await ask(place, "PATCH", `${issue}/comments/${id}`, { body });
      else if (!isNeeded) return "not needed";
      else await ask(place, "POST", `${issue}/${place.pullRequest}/comments`, { body });
      return "written";
    } catch (error) {
      const seconds = error instanceof Retryable ? error.seconds * tries : Number.POSITIVE_INFINITY;
      if (tries === triesMax || seconds > waitSeconds.longest) throw error;
      await pause(seconds * 1000);
    }
  }
}

/** Returns why a comment was not written, and what helps where something does. */
export function whyRefused(
  { status, message }: Refused,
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

/** Authors whose comment may be ours. A stranger can copy the mark too. */
const insiders = new Set(["OWNER", "MEMBER", "COLLABORATOR"]);

async function ownComment(place: CommentPlace): Promise<number | undefined> {
  const { repository, pullRequest } = place;
  let former: number | undefined;
  for (let page = 1; ; page += 1) {
    const query = `per_page=${pageSize}&page=${page}`;
    const path = `repos/${repository}/issues/${pullRequest}/comments?${query}`;
    const { value, isLast } = await ask(place, "GET", path);
    const comments = commentsSchema.safeParse(value).data;
    if (comments === undefined)
      throw new Refused(0, `GET ${path}: the response is not a list of comments`);
    const marked = (mark: string) =>
      comments.find(
        ({ body, user, author_association }) =>
          body?.startsWith(mark) === true &&
          (user?.type === "Bot" || insiders.has(author_association)),
      )?.id;
    const own = marked(markOf(place.folder));
    former ??= marked(formerMark);
    if (own !== undefined || isLast) return own ?? former;
  }
}

/** A temporary failure, to be retried after `seconds`. */
class Retryable extends Refused {
  readonly seconds: number;

  constructor(status: number, message: string, seconds: number) {
    super(status, message);
    this.seconds = seconds;
  }
}

type Answer = { readonly value: unknown; readonly isLast: boolean };

async function ask(
  { api, token }: CommentPlace,
  verb: "GET" | "POST" | "PATCH",
  path: string,
  data?: unknown,
): Promise<Answer> {
  const client = new HttpClient("receipts");
  const text = data === undefined ? null : JSON.stringify(data);
  const { message, text: answer } = await client
    .request(verb, `${api}/${path}`, text, {
      accept: "application/vnd.github+json",
      authorization: `Bearer ${token}`,
      "content-type": "application/json",
      "x-github-api-version": "2022-11-28",
    })
    .then(async (response) => ({ message: response.message, text: await response.readBody() }))
    .catch((error: unknown) => {
      throw new Retryable(0, `${api} did not respond: ${String(error)}`, waitSeconds.failed);
    });
  const { statusCode: status = 0, headers } = message;
  if (status >= 200 && status < 300) {
    const isLast = !/rel="next"/.test(String(headers["link"] ?? ""));
    return { value: parsedJson(answer), isLast };
  }
  const said = `${verb} ${path.replace(/\?.*/, "")}: ${status} ${reasonIn(answer)}`;
  throw refusalOf(status, said, headers);
}

/** Follows the order of GitHub's "Rate limits for the REST API": `retry-after`, the hourly limit, a secondary limit. */
function refusalOf(status: number, said: string, headers: IncomingHttpHeaders): Refused {
  const seconds = Number(headers["retry-after"]);
  if (seconds >= 0) return new Retryable(status, said, seconds);
  if (headers["x-ratelimit-remaining"] === "0" && (status === 403 || status === 429)) {
    return new Refused(status, `${said}; this token has reached its rate limit`);
  }
  // Only the message distinguishes a secondary limit from a missing permission.
  if (status === 429 || (status === 403 && /rate limit/i.test(said))) {
    return new Retryable(status, said, waitSeconds.limited);
  }
  return status >= 500
    ? new Retryable(status, said, waitSeconds.failed)
    : new Refused(status, said);
}

function reasonIn(answer: string): string {
  try {
    return z.object({ message: z.string() }).parse(JSON.parse(answer)).message;
  } catch {
    return "";
  }
}
