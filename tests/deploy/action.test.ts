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
import { findActionlint, lintWorkflows } from "../../scripts/actionlint.ts";
import { runAction } from "../../scripts/workflow/steps.ts";
import { readAction } from "../../scripts/workflow/workflow-file.ts";

// The steps of the action as they are committed, in the repository of somebody else, against an API that
// listens on this machine.

const root = path.resolve(import.meta.dirname, "../..");
const scratch = mkdtempSync(path.join(os.tmpdir(), "receipts-action-"));
const project = path.join(scratch, "project");
const github = spawn(
  process.execPath,
  [path.join(root, "engine/workflow/mock-github.testing.ts")],
  {
    stdio: ["ignore", "pipe", "inherit"],
  },
);
let api = "";

beforeAll(async () => {
  api = await new Promise((resolve) => {
    github.stdout.once("data", (line) => resolve(String(line).trim()));
  });
  makeProject();
});
beforeEach(async () => {
  const state: State = { comments: [], failures: [], asked: [] };
  await fetch(`${api}/mock/state`, { method: "PUT", body: JSON.stringify(state) });
});
afterAll(() => {
  github.kill();
  rmSync(scratch, { recursive: true, force: true });
});

async function state(): Promise<State> {
  return (await fetch(`${api}/mock/state`)).json();
}

const git = (...args: readonly string[]) =>
  execFileSync("git", args, { cwd: project, encoding: "utf8" }).trim();

function write(name: string, text: string): void {
  mkdirSync(path.dirname(path.join(project, name)), { recursive: true });
  writeFileSync(path.join(project, name), text);
}

function engineFile(name: string): string {
  return JSON.stringify(pathToFileURL(path.join(root, "engine", name)));
}

const row: Run = {
  id: "sales/sum",
  title: { en: "Sum of @somebody's sales, see #1" },
  directory: "data",
  command: ["sh", "sum.sh"],
  exitCode: 0,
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

/** A project with one run, what npm would install of ours, and pull requests against `trunk`. */
function makeProject(): void {
  const bin = path.join(project, "node_modules/.bin/receipts");
  const program = path.join(root, "engine/receipts.mjs");
  mkdirSync(path.dirname(bin), { recursive: true });
  writeFileSync(
    bin,
    `#!/bin/sh\n"${process.execPath}" "${program}" "$@" > "$RUNNER_TEMP/log.txt"\n`,
  );
  chmodSync(bin, 0o755);
  const accepted = (sales: string) => {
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
  write("deploy-manifest.json", encodeManifest({ schema: "receipts.manifest/1", runs: [row] }));
  accepted("tea,3\nrice,1\n");
  commit("Sales");
  propose("more-tea", () => accepted("tea,5\nrice,1\n"));
  propose("not-accepted", () => write("data/sales.csv", "tea,6\nrice,1\n"));
  propose("missing-tool", () => {
    const manifest = decodeManifest(
      readFileSync(path.join(project, "deploy-manifest.json"), "utf8"),
    );
    const runs = manifest.runs.map((each) => ({
      ...each,
      tools: [{ name: "no-such-tool", version: "1.0" }],
    }));
    write("deploy-manifest.json", encodeManifest({ ...manifest, runs }));
  });
  propose("subdirectory", () => {
    for (const name of ["deploy-manifest.json", "accepted", "data"]) {
      cpSync(path.join(project, name), path.join(project, "one", name), { recursive: true });
    }
    write("one/data/sales.csv", "tea,6\nrice,1\n");
  });
  propose("words", () => write("README.md", "Nothing else\n"));
}

function commit(message: string): void {
  git("add", ".");
  git("commit", "--quiet", "--message", message);
}

/** Makes a branch, and its merge into what others have changed since, as GitHub does. */
function propose(name: string, change: () => void): void {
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

type Given = {
  readonly token?: string;
  readonly repository?: string;
  readonly event?: string;
  readonly inputs?: Readonly<Record<string, string>>;
};

/** Runs the action for one of the pull requests; gives what the step wrote. */
function run(
  name: string,
  { token = "writes", repository, event = "pull_request", inputs }: Given = {},
) {
  git("checkout", "--quiet", "--force", `merge-${name}`);
  const files = mkdtempSync(path.join(scratch, "files-"));
  const eventFile = path.join(files, "event.json");
  const head = { sha: git("rev-parse", name), repo: { full_name: repository ?? "nobody/site" } };
  const pull_request = { number: 7, head, base: { ref: "trunk" } };
  writeFileSync(eventFile, JSON.stringify({ pull_request }));
  const { ok, outputs } = runAction(
    readAction(root),
    { token, ...inputs },
    {
      folder: project,
      scratch: files,
      artifacts: files,
      live: "",
      context: { lookUp: (each) => each, call: () => false },
      environment: {
        PATH: process.env["PATH"] ?? "",
        HOME: files,
        CI: "true",
        GITHUB_ACTIONS: "true",
        GITHUB_API_URL: api,
        GITHUB_EVENT_NAME: event,
        GITHUB_EVENT_PATH: eventFile,
        GITHUB_REPOSITORY: "nobody/site",
        GITHUB_RUN_ID: "12",
        GITHUB_SERVER_URL: "https://github.invalid",
        RUNNER_TEMP: files,
      },
      tell: () => undefined,
    },
  );
  const [summary = "", log = ""] = ["summary.md", "log.txt"].map((file) =>
    readFileSync(path.join(files, file), "utf8"),
  );
  return { ok, outputs, summary, log };
}

const change = "| `/sum` | `4` | `6` |";

test("a changed result is shown before and after in one comment, which later pushes bring up to date", async () => {
  const { ok, outputs, summary } = run("more-tea");
  expect(ok).toBe(true);
  expect(outputs).toMatchObject({ tally: "1 run, 1 good", needed: "true" });
  const [comment, ...more] = (await state()).comments;
  expect(more).toEqual([]);
  for (const text of [comment?.body, summary]) {
    expect(text).toContain(change);
    expect(text).toMatch(/^Sandbox: .+ \(1 run\)\.$/m);
    expect(text).toContain("-tea,3\n+tea,5\n rice,1");
    // Nobody is called, and no issue is linked.
    expect(text).not.toMatch(/@somebody|#1/);
  }
  expect(run("words")).toMatchObject({ ok: true, outputs: { needed: "false" } });
  const { comments } = await state();
  expect(comments.length).toBe(1);
  expect(comments[0]?.body).toContain("No accepted results changed.");
});

test("a result that is not the accepted one fails the job, and log and comment name it", async () => {
  const { ok, log } = run("not-accepted");
  expect(ok).toBe(false);
  expect(log).toContain("::error title=sales/sum%3A output sum.json");
  expect((await state()).comments[0]?.body).toMatch(/0 of 1 .*\n\n- \*\*bad\*\* `sales\/sum`: /);
});

test("a run that the runner cannot execute fails the job, unless allow-unavailable is set", () => {
  const { ok, log } = run("missing-tool");
  expect([ok, log]).toEqual([false, expect.stringContaining("sales/sum could not be executed")]);
  const allowed = run("missing-tool", { inputs: { "allow-unavailable": "true" } });
  expect(allowed).toMatchObject({ ok: true, outputs: { tally: "1 run, 1 unavailable" } });
});

test("a project in a subdirectory gets annotation paths from the repository root, and a comment that names it", async () => {
  const { log } = run("subdirectory", { inputs: { folder: "one" } });
  expect(log).toContain("file=one/accepted/sales/sum/sum.json,line=2");
  const [comment] = (await state()).comments;
  expect(comment?.body).toMatch(/^<!-- receipts: results of one in .*\n## Results in `one`\n/);
});

test("a fork, whose token may only read, has all in the summary, and the log says why", async () => {
  const { ok, summary, log } = run("more-tea", { token: "reads", repository: "else/site" });
  expect(ok).toBe(true);
  expect(summary).toContain(change);
  expect(log).toMatch(/::warning::The results are in the summary only\..* forks a read-only token/);
  expect((await state()).comments).toEqual([]);
});

test("without a token, the text is left for a job that runs nothing of the pull request", async () => {
  const { outputs } = run("more-tea", { token: "" });
  expect(readFileSync(outputs["comment"] ?? "", "utf8")).toContain(change);
  expect((await state()).asked).toEqual([]);
});

test("only a pull request is commented on, and a stranger's programs never run beside a token that may write", async () => {
  expect(run("more-tea", { event: "push" })).toMatchObject({ ok: true });
  const { ok, summary } = run("more-tea", { event: "pull_request_target" });
  expect([ok, summary]).toEqual([false, ""]);
  expect((await state()).asked).toEqual([]);
});

function documentedWorkflow(): string {
  const manual = readFileSync(path.join(root, "docs/receipts/pull-requests.md"), "utf8");
  return /```yaml\n(.*?)```/s.exec(manual)?.[1] ?? "";
}

test.skipIf(findActionlint() === undefined)("actionlint accepts the documented workflow", () => {
  const file = path.join(scratch, "manual.yml");
  writeFileSync(file, documentedWorkflow());
  expect(lintWorkflows([file])).toEqual({ status: 0, output: "" });
});

test("the documented workflow has the permissions, history, tools and sandbox that the action needs", () => {
  const { permissions, jobs } = parse(documentedWorkflow());
  expect(permissions).toEqual({ contents: "read", "pull-requests": "write" });
  expect(jobs.receipts.steps[0].with).toEqual({ "fetch-depth": 2 });
  expect(documentedWorkflow()).toMatch(
    /setup-python[\s\S]*install .*bubblewrap[\s\S]*OWNER\/receipts/,
  );
});

describe("the commit to compare with", () => {
  /** What is found in a clone made with these options. */
  const foundIn = (
    options: readonly string[],
    prepare: (folder: string) => void = () => undefined,
  ) => {
    const folder = mkdtempSync(path.join(scratch, "checkout-"));
    git("clone", "--quiet", ...options, pathToFileURL(project).href, folder);
    prepare(folder);
    const asked = { headCommit: git("rev-parse", "more-tea"), baseBranch: "trunk" };
    const text = `const { baseCommitOf } = await import(${engineFile("workflow/base-commit.ts")});
      process.stdout.write(baseCommitOf(${JSON.stringify(asked)}));`;
    const args = ["--input-type=module", "--eval", text];
    return spawnSync(process.execPath, args, { cwd: folder, encoding: "utf8" });
  };

  test.for<[checkout: string, options: readonly string[], found: string]>([
    ["the merge alone", ["--depth=1", "--branch=merge-more-tea"], "merge-more-tea^1"],
    ["the merge and its parents", ["--depth=2", "--branch=merge-more-tea"], "merge-more-tea^1"],
    ["the branch alone", ["--depth=1", "--branch=more-tea"], "more-tea^"],
    ["the branch with all history", ["--branch=more-tea"], "more-tea^"],
  ])("is found from %s", ([, options, found]) => {
    expect(foundIn(options).stdout).toBe(git("rev-parse", found));
  });

  test("is missed in git's own words where it cannot be reached", () => {
    const { status, stderr } = foundIn(["--depth=1", "--branch=merge-more-tea"], (folder) => {
      execFileSync("git", ["remote", "remove", "origin"], { cwd: folder });
    });
    expect(status).toBe(1);
    expect(stderr).toContain("'origin' does not appear to be a git repository");
  });
});
