import { type ChildProcess, spawn } from "node:child_process";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import {
  commentMax,
  describeCommentFailure,
  GitHubError,
  getCommentMarker,
  writeComment,
} from "./comment.ts";
import type { Comment, Failure, State } from "./mock-github.testing.ts";

const marker = getCommentMarker(".");

let github: ChildProcess;
let api = "";
beforeAll(async () => {
  const file = path.join(import.meta.dirname, "mock-github.testing.ts");
  github = spawn(process.execPath, [file], { stdio: ["ignore", "pipe", "inherit"] });
  api = await new Promise((resolve) => {
    github.stdout?.once("data", (line) => resolve(String(line).trim()));
  });
});
afterAll(() => void github.kill());

async function begin(part: Partial<State> = {}): Promise<void> {
  const state: State = { comments: [], failures: [], asked: [], ...part };
  await fetch(`${api}/mock/state`, { method: "PUT", body: JSON.stringify(state) });
}

async function ended(): Promise<State> {
  return (await fetch(`${api}/mock/state`)).json();
}

function write(text: string, { token = "writes", isNeeded = true, projectPath = "." } = {}) {
  const target = { api, token, repository: "nobody/site", pullRequest: 7, projectPath };
  return writeComment(target, `${getCommentMarker(projectPath)}\n${text}`, { isNeeded, pause });
}

const pause = vi.fn(async (_milliseconds: number) => undefined);

/** Comments by other users, the first of which has our marker. */
function others(count: number): readonly Comment[] {
  return Array.from({ length: count }, (_, at) => ({
    id: at + 1,
    body: at === 0 ? `${marker}\nnot by us` : "Nice",
    user: { login: "somebody", type: "User" },
    author_association: "CONTRIBUTOR",
  }));
}

test("a comment is created once and then updated; with nothing to report, none is created", async () => {
  await begin();
  expect(await write("nothing", { isNeeded: false })).toBe("not needed");
  expect((await ended()).comments).toEqual([]);
  expect(await write("one")).toBe("written");
  expect(await write("two")).toBe("written");
  expect(await write("nothing", { isNeeded: false })).toBe("written");
  expect((await ended()).comments.map(({ body }) => body)).toEqual([`${marker}\nnothing`]);
});

test.for([
  ["a bot", { user: { login: "a[bot]", type: "Bot" }, author_association: "NONE" }],
  ["an owner's token", { user: { login: "a", type: "User" }, author_association: "OWNER" }],
] as const)(
  "a comment by %s is found among hundreds, and an outsider's comment with the marker is left unchanged",
  async ([, author]) => {
    await begin({ comments: [...others(249), { id: 250, body: marker, ...author }] });
    await write("new");
    const { comments, asked } = await ended();
    expect(comments.length).toBe(250);
    expect([comments[0]?.body, comments[249]?.body]).toEqual([
      `${marker}\nnot by us`,
      `${marker}\nnew`,
    ]);
    expect(asked).toEqual([
      "GET ?per_page=100&page=1",
      "GET ?per_page=100&page=2",
      "GET ?per_page=100&page=3",
      "PATCH",
    ]);
  },
);

test("each project of a repository has its own comment", async () => {
  await begin({});
  const directories = ["one", ".", "one/two", "a --> b"];
  for (const push of ["first", "second"]) {
    for (const projectPath of directories) await write(push, { projectPath });
  }
  const bodies = (await ended()).comments.map((each) => each.body);
  expect(bodies).toEqual(
    directories.map((projectPath) => `${getCommentMarker(projectPath)}\nsecond`),
  );
  expect(getCommentMarker("a --> b").split("-->")).toHaveLength(2);
});

const secondaryLimit: Failure = {
  verb: "GET",
  status: 403,
  message: "You have exceeded a secondary rate limit.",
};

test("a secondary rate limit without retry-after is retried after a minute", async () => {
  await begin({ failures: [secondaryLimit] });
  pause.mockClear();
  expect(await write("one")).toBe("written");
  expect(pause.mock.calls).toEqual([[60_000]]);
});

const soon = { "retry-after": "0" };

test.for<[name: string, failures: readonly Failure[]]>([
  ["GitHub asks to wait", [{ verb: "POST", status: 403, headers: soon }]],
  ["too much was asked", [{ verb: "GET", status: 429, headers: soon }]],
  ["the list is not there for a moment", [{ verb: "GET", status: 502, headers: soon }]],
  [
    "the answer is lost of what was written",
    [{ verb: "POST", status: 502, headers: soon, after: true }],
  ],
])("there is one comment when %s", async ([, failures]) => {
  await begin({ failures });
  expect(await write("one")).toBe("written");
  expect((await ended()).comments.length).toBe(1);
});

describe("writing a comment fails", () => {
  const refusal = async (work: Promise<unknown>) => {
    const error = await work.then(
      () => undefined,
      (reason: unknown) => reason,
    );
    if (error instanceof GitHubError) return error;
    throw new Error("it was not refused", { cause: error });
  };

  test("after four tries, or at once if GitHub asks to wait for hours", async () => {
    const never: Failure = { verb: "GET", status: 503, headers: soon };
    await begin({ failures: Array.from({ length: 9 }, () => never) });
    expect((await refusal(write("one"))).message).toContain("503 Not now");
    expect((await ended()).asked.length).toBe(4);
    await begin({ failures: [{ verb: "GET", status: 429, headers: { "retry-after": "3600" } }] });
    expect((await refusal(write("one"))).status).toBe(429);
    await begin({
      failures: [{ verb: "GET", status: 403, headers: { "x-ratelimit-remaining": "0" } }],
    });
    expect((await refusal(write("one"))).message).toContain("reached its rate limit");
  });

  test.for([
    ["a lasting secondary rate limit", secondaryLimit],
    [
      "the hourly rate limit",
      { verb: "GET", status: 403, headers: { "x-ratelimit-remaining": "0" } },
    ],
  ] as const)("by %s, without blaming permissions", async ([, failure]) => {
    await begin({ failures: Array.from({ length: 9 }, () => failure) });
    const origin = { isFromFork: false, isDependabot: false };
    expect(describeCommentFailure(await refusal(write("one")), origin)).toMatch(
      /^GET .*rate limit/,
    );
  });

  test("if it exceeds GitHub's length limit", async () => {
    await begin();
    const room = commentMax - marker.length - 1;
    expect(await write("x".repeat(room))).toBe("written");
    expect((await refusal(write("x".repeat(room + 1)))).status).toBe(422);
  });

  test.for([
    ["reads", { isFromFork: true }, "from forks a read-only token"],
    ["reads", { isDependabot: true }, "Dependabot a read-only token"],
    ["reads", {}, "permissions: pull-requests: write"],
    ["none", {}, "401 Bad credentials"],
  ] as const)("with a token that %s, for %o: %s", async ([token, origin, reason]) => {
    await begin();
    const error = await refusal(write("one", { token }));
    expect(
      describeCommentFailure(error, { isFromFork: false, isDependabot: false, ...origin }),
    ).toContain(reason);
  });
});
