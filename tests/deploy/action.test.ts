import { execFileSync, spawn, spawnSync } from "node:child_process";
import {
  chmodSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import os from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { decodeManifest, encodeManifest, type Run } from "@receipts/formats/engine/manifest.ts";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { parse } from "yaml";
import type { State } from "../../engine/workflow/mock-github.testing.ts";
import { findLinter, lintWorkflows } from "../../scripts/install/linters.ts";
import { runAction } from "../../scripts/workflow/steps.ts";
import { readAction } from "../../scripts/workflow/workflow-file.ts";
import { installedPackages } from "../release/installed-packages.ts";
import { includesNightly } from "../support/nightly.ts";

// Runs the steps of this repository's GitHub Action in a separate sample project, against a local mock of the GitHub
// API.

const root = path.resolve(import.meta.dirname, "../..");
const scratch = mkdtempSync(path.join(os.tmpdir(), "receipts-action-"));
const project = path.join(scratch, "project");
const mockGitHubServer = spawn(
  process.execPath,
  [path.join(root, "engine/workflow/mock-github.testing.ts")],
  {
    stdio: ["ignore", "pipe", "inherit"],
  },
);
let apiUrl = "";
const { directoryOf } = installedPackages("receipts");

beforeAll(async () => {
  apiUrl = await new Promise((resolve) => {
    mockGitHubServer.stdout.once("data", (line) => resolve(String(line).trim()));
  });
  createProject();
});
beforeEach(async () => {
  // `asked` records the requests that the mock receives.
  const state: State = { comments: [], failures: [], asked: [] };
  await fetch(`${apiUrl}/mock/state`, { method: "PUT", body: JSON.stringify(state) });
});
afterAll(() => {
  mockGitHubServer.kill();
  rmSync(scratch, { recursive: true, force: true });
});

async function fetchMockState(): Promise<State> {
  return (await fetch(`${apiUrl}/mock/state`)).json();
}

const git = (...args: readonly string[]) =>
  execFileSync("git", args, { cwd: project, encoding: "utf8" }).trim();

function write(name: string, text: string): void {
  mkdirSync(path.dirname(path.join(project, name)), { recursive: true });
  writeFileSync(path.join(project, name), text);
}

function quoteEngineUrl(name: string): string {
  return JSON.stringify(pathToFileURL(path.join(root, "engine", name)));
}

const salesRun: Run = {
  id: "sales/sum",
  title: { en: "Sum of @somebody's sales, see #1" },
  directory: "data",
  command: ["sh", "sum.sh"],
  exitCode: 0,
  // `materials` are the run's inputs, `products` its outputs, and `byproducts` its captured streams.
  materials: [{ name: "data/sum.sh" }, { name: "data/sales.csv" }],
  products: [{ name: "sum.json", mediaType: "application/json" }],
  byproducts: [{ name: "stdout" }, { name: "stderr" }],
  requires: [],
  pages: [],
};

const script = `sum=0
while IFS=, read -r name amount; do sum=$((sum + amount)); done < sales.csv
printf '{\\n  "sum": %s\\n}\\n' "$sum" > sum.json
`;

/** Creates a project with one run, a command that logs the output of the packed `receipts`, and pull requests against `trunk`. */
function createProject(): void {
  const bin = path.join(project, "node_modules/.bin/receipts");
  const program = path.join(directoryOf("receipts"), "bin/receipts.mjs");
  mkdirSync(path.dirname(bin), { recursive: true });
  writeFileSync(
    bin,
    `#!/bin/sh\n"${process.execPath}" "${program}" "$@" > "$RUNNER_TEMP/log.txt"\n`,
  );
  chmodSync(bin, 0o755);
  const acceptSales = (sales: string) => {
    write("data/sales.csv", sales);
    const { CI: _ci, GITHUB_ACTIONS: _actions, ...env } = process.env;
    execFileSync(bin, ["accept"], {
      cwd: project,
      env: { ...env, RUNNER_TEMP: scratch },
    });
  };
  git("init", "--quiet", "--initial-branch=trunk");
  git("config", "user.name", "Nobody");
  git("config", "user.email", "nobody@example.org");
  write(".gitignore", "node_modules\nartifacts\nbuild\n");
  write("package.json", "{}\n");
  write("data/sum.sh", script);
  write(
    "deploy-manifest.json",
    encodeManifest({ schema: "receipts.manifest/1", runs: [salesRun] }),
  );
  acceptSales("tea,3\nrice,1\n");
  commit("Sales");
  openPullRequest("more-tea", () => acceptSales("tea,5\nrice,1\n"));
  openPullRequest("not-accepted", () => write("data/sales.csv", "tea,6\nrice,1\n"));
  openPullRequest("missing-tool", () => {
    const manifest = decodeManifest(
      readFileSync(path.join(project, "deploy-manifest.json"), "utf8"),
    );
    const runs = manifest.runs.map((run) => ({
      ...run,
      tools: [{ name: "no-such-tool", version: "1.0" }],
    }));
    write("deploy-manifest.json", encodeManifest({ ...manifest, runs }));
  });
  openPullRequest("subdirectory", () => {
    for (const name of ["deploy-manifest.json", "accepted", "data"]) {
      cpSync(path.join(project, name), path.join(project, "one", name), { recursive: true });
    }
    write("one/data/sales.csv", "tea,6\nrice,1\n");
  });
  openPullRequest("words", () => write("README.md", "Nothing else\n"));
}

function commit(message: string): void {
  git("add", ".");
  git("commit", "--quiet", "--message", message);
}

/** Creates a branch and, as GitHub does, a merge commit with the base branch, which has moved on since. */
function openPullRequest(name: string, change: () => void): void {
  git("checkout", "--quiet", "-b", name, "trunk");
  change();
  commit(name);
  git("checkout", "--quiet", "trunk");
  write(`notes/${name}.md`, "By others\n");
  commit(`Beside ${name}`);
  git("checkout", "--quiet", "-b", `merge-${name}`);
  git("merge", "--quiet", "--no-ff", "--message", "Merge", name);
  git("checkout", "--quiet", "trunk");
}

type ActionOptions = {
  readonly token?: string;
  readonly repository?: string;
  readonly event?: string;
  readonly usesNpx?: boolean;
  readonly inputs?: Readonly<Record<string, string>>;
};

/** Returns the action with a direct call of the installed command, because npx takes longer than the command. */
function readActionWithoutNpx(): ReturnType<typeof readAction> {
  const text = JSON.stringify(readAction(root));
  return JSON.parse(text.replace("npx --no -- ", `${project}/node_modules/.bin/`));
}

/** Runs the action for one of the pull requests, and returns its outputs, summary and log. */
function runOnPullRequest(
  name: string,
  {
    token = "writes",
    repository,
    event = "pull_request",
    inputs,
    usesNpx = includesNightly,
  }: ActionOptions = {},
) {
  git("checkout", "--quiet", "--force", `merge-${name}`);
  const files = mkdtempSync(path.join(scratch, "files-"));
  const eventFile = path.join(files, "event.json");
  const head = { sha: git("rev-parse", name), repo: { full_name: repository ?? "nobody/site" } };
  const pull_request = { number: 7, head, base: { ref: "trunk" } };
  writeFileSync(eventFile, JSON.stringify({ pull_request }));
  const { ok, outputs } = runAction(
    usesNpx ? readAction(root) : readActionWithoutNpx(),
    { token, ...inputs },
    {
      directory: project,
      scratch: files,
      artifacts: files,
      liveSite: "",
      context: { lookUp: (name) => name, call: () => false },
      environment: {
        PATH: process.env["PATH"] ?? "",
        HOME: files,
        NODE_COMPILE_CACHE: process.env["NODE_COMPILE_CACHE"] ?? "",
        CI: "true",
        GITHUB_ACTIONS: "true",
        GITHUB_API_URL: apiUrl,
        GITHUB_EVENT_NAME: event,
        GITHUB_EVENT_PATH: eventFile,
        GITHUB_REPOSITORY: "nobody/site",
        GITHUB_RUN_ID: "12",
        GITHUB_SERVER_URL: "https://github.invalid",
        RUNNER_TEMP: files,
      },
      log: () => undefined,
    },
  );
  const [summary = "", log = ""] = ["summary.md", "log.txt"].map((file) =>
    readFileSync(path.join(files, file), "utf8"),
  );
  return { ok, outputs, summary, log };
}

const changedRow = "| `/sum` | `4` | `6` |";

test("a changed result is shown with its old and new values in one comment, which later pushes update", async () => {
  const { ok, outputs, summary } = runOnPullRequest("more-tea");
  expect(ok).toBe(true);
  expect(outputs).toMatchObject({ tally: "1 run, 1 good", needed: "true" });
  const [comment, ...otherComments] = (await fetchMockState()).comments;
  expect(otherComments).toEqual([]);
  for (const text of [comment?.body, summary]) {
    expect(text).toContain(changedRow);
    expect(text).toMatch(/^Sandbox: .+ \(1 run\)\.$/m);
    expect(text).toContain("-tea,3\n+tea,5\n rice,1");
    // The comment must not mention a user or link an issue.
    expect(text).not.toMatch(/@somebody|#1/);
  }
  expect(runOnPullRequest("words")).toMatchObject({ ok: true, outputs: { needed: "false" } });
  const { comments } = await fetchMockState();
  expect(comments.length).toBe(1);
  expect(comments[0]?.body).toContain("No accepted results changed.");
});

test("a result that differs from the accepted one fails the job, and the log and comment name the run", async () => {
  const { ok, log } = runOnPullRequest("not-accepted");
  expect(ok).toBe(false);
  expect(log).toContain("::error title=sales/sum%3A output sum.json");
  expect((await fetchMockState()).comments[0]?.body).toMatch(
    /0 of 1 .*\n\n- \*\*bad\*\* `sales\/sum`: /,
  );
});

test("a run that the runner cannot execute fails the job, unless allow-unavailable is set", () => {
  const { ok, log } = runOnPullRequest("missing-tool");
  expect([ok, log]).toEqual([false, expect.stringContaining("sales/sum could not be executed")]);
  const allowed = runOnPullRequest("missing-tool", { inputs: { "allow-unavailable": "true" } });
  expect(allowed).toMatchObject({ ok: true, outputs: { tally: "1 run, 1 unavailable" } });
});

test("a project in a subdirectory gets annotation paths from the repository root, and a comment that names it", async () => {
  const { log } = runOnPullRequest("subdirectory", { inputs: { folder: "one" }, usesNpx: true });
  expect(log).toContain("file=one/accepted/sales/sum/sum.json,line=2");
  const [comment] = (await fetchMockState()).comments;
  expect(comment?.body).toMatch(/^<!-- receipts: results of one in .*\n## Results in `one`\n/);
});

test("with a fork's read-only token, the report goes to the job summary and the log explains why", async () => {
  const { ok, summary, log } = runOnPullRequest("more-tea", {
    token: "reads",
    repository: "else/site",
  });
  expect(ok).toBe(true);
  expect(summary).toContain(changedRow);
  expect(log).toMatch(/::warning::The results are in the summary only\..* forks a read-only token/);
  expect((await fetchMockState()).comments).toEqual([]);
});

test("without a token, the comment is written to a file and the API is not called", async () => {
  const { outputs } = runOnPullRequest("more-tea", { token: "" });
  expect(readFileSync(outputs["comment"] ?? "", "utf8")).toContain(changedRow);
  expect((await fetchMockState()).asked).toEqual([]);
});

test("a push gets no comment, and pull_request_target is rejected because its token can write", async () => {
  expect(runOnPullRequest("more-tea", { event: "push" })).toMatchObject({ ok: true });
  const { ok, summary } = runOnPullRequest("more-tea", { event: "pull_request_target" });
  expect([ok, summary]).toEqual([false, ""]);
  expect((await fetchMockState()).asked).toEqual([]);
});

function readDocumentedWorkflow(): string {
  const manual = readFileSync(path.join(root, "docs/receipts/teams.md"), "utf8");
  return /```yaml\n(.*?)```/s.exec(manual)?.[1] ?? "";
}

test.skipIf(findLinter("actionlint") === undefined)(
  "actionlint accepts the documented workflow",
  () => {
    const file = path.join(scratch, "manual.yml");
    writeFileSync(file, readDocumentedWorkflow());
    expect(lintWorkflows([file])).toEqual({ status: 0, output: "" });
  },
);

test("the documented workflow has the permissions, history, tools and sandbox that the action needs", () => {
  const { permissions, jobs } = parse(readDocumentedWorkflow());
  expect(permissions).toEqual({ contents: "read", "pull-requests": "write" });
  expect(jobs.receipts.steps[0].with).toEqual({ "fetch-depth": 2 });
  expect(readDocumentedWorkflow()).toMatch(
    /setup-python[\s\S]*install .*bubblewrap[\s\S]*OWNER\/receipts/,
  );
});

describe("the base commit of a pull request", () => {
  /** Looks up the base commit in a clone made with these options. */
  const findBaseCommit = (
    options: readonly string[],
    prepare: (directory: string) => void = () => undefined,
  ) => {
    const directory = mkdtempSync(path.join(scratch, "checkout-"));
    git("clone", "--quiet", ...options, pathToFileURL(project).href, directory);
    prepare(directory);
    const request = { headCommit: git("rev-parse", "more-tea"), baseBranch: "trunk" };
    const text = `const { findBaseCommit } = await import(${quoteEngineUrl("workflow/base-commit.ts")});
      process.stdout.write(findBaseCommit(${JSON.stringify(request)}));`;
    const args = ["--input-type=module", "--eval", text];
    return spawnSync(process.execPath, args, { cwd: directory, encoding: "utf8" });
  };

  test.for<[checkout: string, options: readonly string[], found: string]>([
    [
      "a shallow clone of the merge commit",
      ["--depth=1", "--branch=merge-more-tea"],
      "merge-more-tea^1",
    ],
    [
      "a clone of the merge commit and its parents",
      ["--depth=2", "--branch=merge-more-tea"],
      "merge-more-tea^1",
    ],
    ["a shallow clone of the branch", ["--depth=1", "--branch=more-tea"], "more-tea^"],
    ["a full clone of the branch", ["--branch=more-tea"], "more-tea^"],
  ])("is found from %s", ([, options, expectedCommit]) => {
    expect(findBaseCommit(options).stdout).toBe(git("rev-parse", expectedCommit));
  });

  test("fails with git's error message when it cannot be fetched", () => {
    const { status, stderr } = findBaseCommit(
      ["--depth=1", "--branch=merge-more-tea"],
      (directory) => {
        execFileSync("git", ["remote", "remove", "origin"], { cwd: directory });
      },
    );
    expect(status).toBe(1);
    expect(stderr).toContain("'origin' does not appear to be a git repository");
  });
});
