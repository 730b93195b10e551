import { spawnSync } from "node:child_process";
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import os from "node:os";
import path from "node:path";
import { provenanceType, testResultType } from "receipts/publishing/index.ts";
import { sha256 } from "receipts/runs/index.ts";
import { afterAll, describe, expect, test } from "vitest";
import { markOf } from "../../engine/workflow/comment.ts";
import { actionlintPackage, findActionlint, lintWorkflows } from "../../scripts/actionlint.ts";
import { dryRun } from "../../scripts/workflow/dry-run.ts";
import { isWanted, runStep, runText } from "../../scripts/workflow/steps.ts";
import {
  needsGitHub,
  readWorkflow,
  type Step,
  workflowNames,
} from "../../scripts/workflow/workflow-file.ts";

const root = path.resolve(import.meta.dirname, "../..");
const scratch = mkdtempSync(path.join(os.tmpdir(), "receipts-workflows-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

/** What each job may do, and nothing more: a change here is a decision to review. */
const permissions: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "check.yml/test": { contents: "read" },
  "deploy.yml/address": { pages: "read" },
  "deploy.yml/check": { contents: "read" },
  "deploy.yml/runs": { contents: "read" },
  "deploy.yml/second": { contents: "read" },
  "deploy.yml/build": { contents: "read" },
  "deploy.yml/attest": { attestations: "write", "id-token": "write" },
  "deploy.yml/deploy": { pages: "write", "id-token": "write" },
  "deploy.yml/verify": { attestations: "read", contents: "read" },
  "pull-request.yml/results": { contents: "read" },
  "pull-request.yml/comment": { "pull-requests": "write" },
  "nightly.yml/live": { contents: "read", pages: "read" },
  "nightly.yml/ledger": { contents: "read" },
  "nightly.yml/newest-node": { contents: "read" },
  "nightly.yml/oldest-node": { contents: "read", pages: "read" },
  "nightly.yml/postgres": { contents: "read" },
  "nightly.yml/simulation": { contents: "read" },
  "nightly.yml/mutation": { contents: "read" },
  "nightly.yml/report": { issues: "write" },
};

const files = workflowNames();
const hasPython = spawnSync("python3", ["--version"]).status === 0;
const hasJq = spawnSync("jq", ["--version"]).status === 0;

function jobOf(file: string, name: string) {
  const job = readWorkflow(file).workflow.jobs[name];
  if (job === undefined) throw new Error(`${file} has no job ${name}`);
  return job;
}

test("the table of permissions speaks of every job, and of no other", () => {
  const jobs = files.flatMap((file) =>
    Object.keys(readWorkflow(file).workflow.jobs).map((name) => `${file}/${name}`),
  );
  expect(Object.keys(permissions).sort()).toEqual(jobs.sort());
});

describe.for(files)("%s", (file) => {
  const { text, workflow } = readWorkflow(file);
  const jobs = Object.entries(workflow.jobs);
  const steps = jobs.flatMap(([, job]) => job.steps);

  test("grants nothing at the top, and each job what the table says", () => {
    expect(workflow.permissions).toEqual({});
    for (const [name, job] of jobs) expect(job.permissions).toEqual(permissions[`${file}/${name}`]);
  });

  test("pins every action to a commit, with its version beside it", () => {
    const uses = [...text.matchAll(/ uses: (.*)$/gm)].map(([, use]) => use ?? "");
    const called = jobs.filter(([, job]) => job.uses !== undefined);
    expect(uses.length).toBe(
      steps.filter((step) => step.uses !== undefined).length + called.length,
    );
    for (const use of uses.filter((each) => !each.startsWith("./"))) {
      expect(use).toMatch(/^actions\/[\w-]+@[0-9a-f]{40} # v\d+\.\d+\.\d+$/);
    }
    for (const [, job] of called) expect(files).toContain(path.basename(job.uses ?? ""));
  });

  test("ends by itself, on a named system", () => {
    for (const [name, job] of jobs.filter(([, each]) => each.uses === undefined)) {
      expect(job["timeout-minutes"], name).toBeGreaterThan(0);
      expect(job["runs-on"], name).toMatch(/^(ubuntu-\d\d\.\d\d|macos-\d\d)$/);
    }
  });

  test("leaves no credentials behind and takes nothing from a cache", () => {
    for (const step of steps) {
      // A machine may come with a cache of its own, in which a package lies that nobody can install.
      if (/\bnpm (ci|install)\b/.test(step.run ?? ""))
        expect(step.run).toBe('npm ci --cache "$RUNNER_TEMP/npm"');
      if (step.uses?.startsWith("actions/checkout@") === true) {
        expect(step.with?.["persist-credentials"]).toBe(false);
      }
      if (step.uses?.startsWith("actions/setup-node@") === true) {
        expect(step.with?.["package-manager-cache"]).toBe(false);
      }
      expect(step.uses ?? "").not.toMatch(/^actions\/cache/);
    }
    expect(text).not.toMatch(/\bcache: (?!false)/);
  });

  test("runs no text of a stranger as a command, and cannot accept results", () => {
    for (const { run } of steps) {
      expect(run ?? "").not.toContain("${{");
      expect(run ?? "").not.toContain("accept");
    }
    expect(text).not.toContain("pull_request_target");
    expect(text).not.toContain("secrets");
  });

  test("runs nothing of the repository where it may write at GitHub", () => {
    for (const [name, job] of jobs.filter(([, each]) => needsGitHub(each))) {
      const all = job.steps.map((step) => `${step.uses ?? ""} ${step.run ?? ""}`).join("\n");
      expect(all, name).not.toMatch(/actions\/checkout|\bnpm\b|\bnode\b|\bnpx\b/);
    }
  });

  test("has texts that bash can read", () => {
    for (const { run } of steps.filter((step) => step.run !== undefined)) {
      const { status, stderr } = spawnSync("bash", ["-n"], { input: run ?? "", encoding: "utf8" });
      expect(stderr).toBe("");
      expect(status).toBe(0);
    }
  });
});

test.skipIf(findActionlint() === undefined)("actionlint accepts every workflow", () => {
  const paths = files.map((file) => path.join(root, ".github/workflows", file));
  expect(lintWorkflows(paths)).toEqual({ status: 0, output: "" });
  const broken = path.join(scratch, "broken.yml");
  writeFileSync(broken, readWorkflow("check.yml").text.replace("runs-on:", "run-on:"));
  expect(lintWorkflows([broken])).toEqual({ status: 1, output: expect.stringContaining("run-on") });
});

test("the check workflow installs the same linter version as the test command", () => {
  expect(readWorkflow("check.yml").text).toContain(`--channel conda-forge ${actionlintPackage}\n`);
});

describe("a deploy", () => {
  const { workflow } = readWorkflow("deploy.yml");

  test("is never cancelled half-way, and goes check, build, attest, deploy, verify", () => {
    expect(workflow.concurrency).toEqual({ group: "pages", "cancel-in-progress": false });
    const needs = Object.fromEntries(
      Object.entries(workflow.jobs).map(([name, job]) => [name, job.needs]),
    );
    expect(needs).toEqual({
      address: undefined,
      check: undefined,
      runs: ["check"],
      second: ["check"],
      build: ["address", "check", "runs", "second"],
      attest: ["build"],
      deploy: ["attest"],
      verify: ["address", "attest", "deploy"],
    });
  });

  // The conditions themselves are evaluated, for every way that the jobs before can end.
  test.for([
    ["build", { address: "success", check: "success", runs: "skipped", second: "success" }, true],
    ["build", { address: "success", check: "success", runs: "success", second: "failure" }, true],
    ["build", { address: "success", check: "success", runs: "failure", second: "success" }, false],
    ["build", { address: "success", check: "failure", runs: "skipped", second: "skipped" }, false],
    ["build", { address: "failure", check: "success", runs: "skipped", second: "success" }, false],
    ["attest", { build: "success" }, true],
    ["attest", { build: "failure" }, false],
    ["deploy", { attest: "success" }, true],
    ["deploy", { attest: "failure" }, false],
    ["deploy", { attest: "skipped" }, false],
    ["verify", { attest: "success", deploy: "failure" }, true],
    ["verify", { attest: "skipped", deploy: "skipped" }, false],
  ] as const)("%s after %o: %s", ([name, results, expected]) => {
    const ended: Readonly<Record<string, string>> = results;
    const context = {
      lookUp: (needed: string) => ended[needed.split(".")[1] ?? ""] ?? "",
      call: () => false,
    };
    const isOk = Object.values(ended).every((result) => result === "success");
    expect(isWanted(jobOf("deploy.yml", name).if, isOk, context)).toBe(expected);
  });

  test("waits no longer for the deployment than its action can, and goes on to verify", () => {
    const { steps, "timeout-minutes": minutes } = jobOf("deploy.yml", "deploy");
    // More than ten minutes are cut to ten, with a warning.
    expect(Number(steps[0]?.with?.["timeout"] ?? 600_000)).toBeLessThanOrEqual(600_000);
    expect(minutes).toBeGreaterThan(10);
  });

  test("hands on one artifact for the pages, however often its jobs are run again", () => {
    const { steps } = jobOf("deploy.yml", "attest");
    const uses = steps.map((step) => step.uses ?? "");
    // It has no way to overwrite the artifact of an earlier attempt.
    expect(uses.filter((use) => use.startsWith("actions/upload-pages-artifact"))).toEqual([]);
    const handed = steps.filter((step) => step.with?.["name"] === "github-pages");
    expect(handed).toMatchObject([{ with: { path: "artifact.tar", overwrite: true } }]);
  });

  test("asks GitHub for the site's address, which no name of a repository tells", () => {
    for (const name of files) expect(readWorkflow(name).text).not.toContain("github.io/");
    const env = Object.assign({}, ...jobOf("deploy.yml", "build").steps.map((step) => step.env));
    expect([env.LIVE, env.RECEIPTS_BASE, env.RECEIPTS_SITE]).toEqual(
      ["url }}/", "path }}/", "origin }}"].map((end) => `\${{ needs.address.outputs.${end}`),
    );
  });

  test("hears a second opinion on what was built before it hands it on, and stops at an objection", () => {
    const { steps } = jobOf("deploy.yml", "build");
    const at = (part: (step: Step) => boolean) => steps.findIndex(part);
    const opinion = at(({ run }) => run?.includes("second_opinion.py") === true);
    expect(opinion).toBeGreaterThan(at(({ id }) => id === "build"));
    expect(opinion).toBeLessThan(at(({ uses }) => uses?.startsWith("actions/upload") === true));
    expect(steps[opinion]).toEqual({ run: "python3 dist/second_opinion.py dist" });
  });

  test("signs with the predicates that the audit asks for", () => {
    const attests = jobOf("deploy.yml", "attest").steps.filter((step) =>
      step.uses?.startsWith("actions/attest@"),
    );
    // Without a type of its own, the action makes provenance.
    expect(attests.map((step) => step.with?.["predicate-type"] ?? provenanceType)).toEqual([
      provenanceType,
      testResultType,
    ]);
  });
});

/** Programs that write down how they were called, in place of those that need GitHub or take minutes. */
const recorded = path.join(scratch, "calls.txt");
const bin = path.join(scratch, "bin");
mkdirSync(bin);
for (const program of ["npm", "gh", "curl", "sudo", "bwrap", "brew"]) {
  const file = path.join(bin, program);
  const answer = 'printf "%s" "$ANSWER"';
  writeFileSync(file, `#!/bin/bash\nprintf '%s\\n' "${program} $*" >> "${recorded}"\n${answer}\n`);
  chmodSync(file, 0o755);
}

/** Runs the committed text of a step in a folder, with recorders; gives the calls it made. */
function callsOf(
  step: Step | undefined,
  folder: string,
  env: Readonly<Record<string, string>> = {},
) {
  if (step?.run === undefined) throw new Error("there is no such step");
  writeFileSync(recorded, "");
  const files = path.join(scratch, "files");
  mkdirSync(files, { recursive: true });
  const environment = { PATH: `${bin}:${process.env["PATH"]}`, RUNNER_TEMP: files, ...env };
  const { ok } = runText(step.run, environment, { folder, scratch: files });
  return { ok, calls: readFileSync(recorded, "utf8").trimEnd().split("\n") };
}

/** The step of a job whose text has this in it. */
function stepWith(file: string, job: string, text: string): Step | undefined {
  return jobOf(file, job).steps.find((step) => step.run?.includes(text) === true);
}

describe("the texts of the steps, run as they are committed", () => {
  const live = { LIVE: "https://nobody.github.io/receipts/", GITHUB_REPOSITORY: "nobody/receipts" };
  const trustedRoot = path.join(scratch, "files", "trusted-root.jsonl");
  const signedBy = `--repository nobody/receipts --trusted-root ${trustedRoot}`;

  test("every Ubuntu job that executes all runs installs bubblewrap first", () => {
    const executesAll = /npm (test|run build|run rerun(?!.*--only))|--rerun|^\.\/$/;
    const jobs = files.flatMap((file) =>
      Object.entries(readWorkflow(file).workflow.jobs).flatMap(([name, job]) => {
        const texts = job.steps.map(({ run, uses }) => run ?? uses ?? "");
        const at = texts.findIndex((text) => executesAll.test(text));
        const isUbuntu = job["runs-on"]?.startsWith("ubuntu") === true;
        return at >= 0 && isUbuntu ? [{ name: `${file}/${name}`, before: texts.slice(0, at) }] : [];
      }),
    );
    expect(jobs.length).toBeGreaterThan(0);
    for (const { name, before } of jobs) {
      expect(before, name).toContain(".github/install-bubblewrap.sh");
    }
  });

  test("the bubblewrap step changes a hosted runner, and no other machine", () => {
    const step = stepWith("deploy.yml", "build", "bubblewrap");
    expect(callsOf(step, root)).toEqual({ ok: true, calls: [""] });
    expect(callsOf(step, root, { RUNNER_ENVIRONMENT: "github-hosted" })).toEqual({
      ok: true,
      calls: [
        "sudo apt-get update -qq",
        expect.stringMatching(/^sudo apt-get install .* bubblewrap$/),
        "sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0",
        expect.stringMatching(/^bwrap .* bwrap .* true$/),
      ],
    });
  });

  test("the macOS job installs PostgreSQL before its runs, and only on a hosted runner", () => {
    const { steps } = jobOf("deploy.yml", "second");
    const step = steps[steps.findIndex(({ run }) => run?.includes("npm run rerun")) - 1];
    expect(callsOf(step, root, { RUNNER_ENVIRONMENT: "github-hosted" })).toEqual({
      ok: true,
      calls: ["brew install postgresql@18"],
    });
    expect(callsOf(step, root)).toEqual({ ok: true, calls: [""] });
  });

  test.for([
    ["deploy.yml", "verify"],
    ["nightly.yml", "live"],
    ["nightly.yml", "oldest-node"],
  ] as const)("%s: %s verifies signatures with GitHub's trusted roots", ([file, job]) => {
    const { steps } = jobOf(file, job);
    const at = steps.findIndex(({ run }) => run?.includes("npm run audit"));
    expect(steps[at - 1]?.env).toHaveProperty("GH_TOKEN");
    const { calls } = callsOf(steps[at - 1], root, { ANSWER: job });
    expect(calls).toEqual(["gh attestation trusted-root"]);
    expect(readFileSync(trustedRoot, "utf8")).toBe(job);
    expect(callsOf(steps[at], root, live).calls).toEqual([expect.stringContaining(signedBy)]);
  });

  test("build executes all, or joins what shards have left", () => {
    const folder = mkdtempSync(path.join(scratch, "build-"));
    const step = stepWith("deploy.yml", "build", "npm run build");
    const first = callsOf(step, folder, live).calls;
    expect(first).toEqual([
      `npm run build -- --previous ${live.LIVE} --builder build/second/builder.json --evidence --twice`,
    ]);
    mkdirSync(path.join(folder, "build/shards"), { recursive: true });
    const second = callsOf(step, folder, live).calls;
    expect(second).toEqual([first[0]?.replace("--twice", "--joined build/shards")]);
  });

  test.skipIf(!hasPython)("build stops where the second opinion objects to what it made", () => {
    const folder = mkdtempSync(path.join(scratch, "opinion-"));
    cpSync(path.join(root, "accepted"), path.join(folder, "dist/artifacts"), { recursive: true });
    const program = "second_opinion.py";
    cpSync(path.join(root, "scripts/audit", program), path.join(folder, "dist", program));
    const step = stepWith("deploy.yml", "build", program);
    expect(callsOf(step, folder).ok).toBe(true);
    const result = path.join(folder, "dist/artifacts/admission/escrow/admission.json");
    const text = readFileSync(result, "utf8");
    writeFileSync(result, text.replace('"low": "70"', '"low": "71"'));
    expect(callsOf(step, folder).ok).toBe(false);
  });

  test("attest stops at a file that is not the one that was built, and puts the bundles in place", () => {
    const folder = mkdtempSync(path.join(scratch, "attest-"));
    for (const name of ["site", "attest"]) mkdirSync(path.join(folder, name));
    writeFileSync(path.join(folder, "site/SHA256SUMS"), "sums\n");
    const digest = sha256(Buffer.from("sums\n"));
    writeFileSync(path.join(folder, "attest/subjects.sha256"), `${digest}  SHA256SUMS\n`);
    const check = stepWith("deploy.yml", "attest", "sha256sum");
    expect(callsOf(check, folder).ok).toBe(true);
    writeFileSync(path.join(folder, "site/SHA256SUMS"), "other\n");
    expect(callsOf(check, folder).ok).toBe(false);

    const [one, two] = ["one.json", "two.json"].map((name) => path.join(folder, name));
    writeFileSync(one ?? "", "1");
    writeFileSync(two ?? "", "2");
    const place = stepWith("deploy.yml", "attest", "attestations");
    const env = { PROVENANCE: one ?? "", TEST_RESULT: two ?? "" };
    expect(callsOf(place, folder, env).ok).toBe(true);
    const read = (name: string) =>
      readFileSync(path.join(folder, `site/attestations/${name}.sigstore.json`), "utf8");
    expect([read("provenance"), read("test-result")]).toEqual(["1", "2"]);
  });

  test("attest packs the site as it is, hidden files and all", () => {
    const folder = mkdtempSync(path.join(scratch, "pack-"));
    mkdirSync(path.join(folder, "site/en"), { recursive: true });
    for (const name of ["en/index.html", ".hidden"])
      writeFileSync(path.join(folder, "site", name), name);
    expect(callsOf(stepWith("deploy.yml", "attest", "tar "), folder).ok).toBe(true);
    const listed = spawnSync("tar", ["-tf", path.join(folder, "artifact.tar")], {
      encoding: "utf8",
    });
    expect(listed.stdout.trim().split("\n").sort()).toEqual([
      "./",
      "./.hidden",
      "./en/",
      "./en/index.html",
    ]);
  });

  test("verify asks the live site for the manifest of this commit, signed by this repository", () => {
    const digest = sha256(readFileSync(path.join(root, "deploy-manifest.json")));
    const step = stepWith("deploy.yml", "verify", "npm run audit");
    expect(callsOf(step, root, live).calls).toEqual([
      `npm run audit -- ${live.LIVE} --wait 20 --manifest ${digest} ${signedBy}`,
    ]);
  });

  test("verify asks GitHub about each list that the audit manual names", () => {
    const readme = readFileSync(path.join(root, "docs/receipts/audit.md"), "utf8");
    expect(readme).toContain("gh attestation verify … --repo OWNER/NAME");
    const named = [...readme.matchAll(/^\| `DIR\/([\w.]+)`/gm)].map(([, name]) => name ?? "");
    expect(named).toEqual(["SHA256SUMS", "execution.json"]);
    const step = stepWith("deploy.yml", "verify", "gh attestation verify");
    const { calls } = callsOf(step, scratch, { ...live, GITHUB_RUN_ID: "7" });
    expect(calls).toEqual(
      named.flatMap((name) => [
        `curl --fail --silent --show-error --output ${name} ${live.LIVE}${name}?live=7`,
        `gh attestation verify ${name} --repo nobody/receipts`,
      ]),
    );
  });

  test("nightly asks the same address, and opens one issue when something is not good", () => {
    const audit = stepWith("nightly.yml", "live", "npm run audit");
    expect(callsOf(audit, root, live).calls).toEqual([
      `npm run audit -- ${live.LIVE} --rerun ${signedBy}`,
    ]);
    // A dry run has a folder for the live site, and nobody who has signed it.
    expect(callsOf(audit, root, { LIVE: "dist", UNSIGNED: "1" }).calls).toEqual([
      "npm run audit -- dist --rerun",
    ]);
    const report = stepWith("nightly.yml", "report", "gh issue");
    const told = { AUDITED: "failure", VERIFIED: "success", SIMULATED: "success", LOG: "the log" };
    const { calls } = callsOf(report, scratch, told);
    expect(calls[0]).toContain("gh issue list --state open");
    expect(calls[1]).toMatch(
      /^gh issue create --title .* --body Audit of the live site: failure\./,
    );
  });

  test.for([
    ["changes the comment that is there", "31\n32\n", "false", ["--method PATCH", "/comments/31 "]],
    ["writes a first one", "", "true", ["issues/7/comments "]],
    ["writes none where there is nothing to say", "", "false", []],
  ] as const)("a pull request %s", ([, found, needed, expected]) => {
    const step = stepWith("pull-request.yml", "comment", "gh api");
    const env = { GH_REPO: "nobody/receipts", NUMBER: "7", NEEDED: needed, ANSWER: found };
    const { ok, calls } = callsOf(step, scratch, env);
    expect(ok).toBe(true);
    const [list, ...written] = calls;
    expect(list).toContain(
      "gh api --paginate repos/nobody/receipts/issues/7/comments?per_page=100",
    );
    expect(written.length).toBe(expected.length === 0 ? 0 : 1);
    for (const part of expected) expect(written[0]).toContain(part);
    if (expected.length > 0) expect(written[0]).toContain("--field body=@receipts-comment.md");
  });

  test.skipIf(!hasJq)(
    "a pull request's comment is told from others by the action's own mark",
    () => {
      const step = stepWith("pull-request.yml", "comment", "gh api");
      const [, filter = ""] = /^own='(.*)'$/m.exec(step?.run ?? "") ?? [];
      const comments = [
        { id: 1, body: "Nice", user: { type: "Bot" } },
        { id: 2, body: `${markOf(".")}\nby a stranger`, user: { type: "User" } },
        { id: 3, body: `${markOf(".")}\nours`, user: { type: "Bot" } },
        { id: 4, body: "<!-- receipts: results of this pull request -->", user: { type: "Bot" } },
      ];
      const input = JSON.stringify(comments);
      expect(spawnSync("jq", [filter], { input, encoding: "utf8" }).stdout).toBe("3\n4\n");
    },
  );

  // GitHub calls a job cancelled that ran out of time, which is no failure to `failure()`.
  test.for([
    ["success", "success", false, false],
    ["success", "failure", false, true],
    ["cancelled", "success", false, true],
    ["cancelled", "cancelled", true, false],
  ] as const)("nightly reports after %s and %s, cancelled by hand %s: %s", (row) => {
    const [audited, verified, byHand, expected] = row;
    const ended: Readonly<Record<string, string>> = { live: audited, ledger: verified };
    const context = {
      lookUp: (needed: string) => ended[needed.split(".")[1] ?? ""] ?? "success",
      call: (name: string) => (name === "cancelled" ? byHand : false),
    };
    expect(isWanted(jobOf("nightly.yml", "report").if, false, context)).toBe(expected);
  });

  test("every npm command that a step gives is one that its program takes", () => {
    const scripts = JSON.parse(readFileSync(path.join(root, "package.json"), "utf8")).scripts;
    const calls = files.flatMap((file) =>
      Object.values(readWorkflow(file).workflow.jobs).flatMap((job) =>
        job.steps
          .filter((step) => step.run?.includes("npm run") === true)
          .flatMap(
            (step) => callsOf(step, root, { ...live, SHARD: "1/2", GITHUB_RUN_NUMBER: "7" }).calls,
          ),
      ),
    );
    const commands = new Set(calls.filter((call) => call.startsWith("npm run")));
    expect(commands.size).toBe(14);
    for (const command of commands) {
      const [, name = "", , args = ""] = /^npm run (\S+)( -- (.*))?$/.exec(command) ?? [];
      const [tool, ...script] = String(scripts[name]).split(" ");
      expect(tool).toBe("node");
      const { status, stderr } = spawnSync(
        process.execPath,
        [...script, ...args.split(" ").filter(Boolean), "--help"],
        { cwd: root, encoding: "utf8" },
      );
      expect(stderr, command).toBe("");
      expect(status, command).toBe(0);
    }
  });
});

test("the dry run checks out a single commit, as GitHub's action does", () => {
  const [checkout] = jobOf("check.yml", "test").steps;
  if (checkout === undefined) throw new Error("the job has no steps");
  const folder = path.join(scratch, "checkout");
  const context = { lookUp: () => "", call: () => false };
  const places = { folder, scratch, artifacts: scratch, live: scratch };
  runStep(checkout, { ...places, environment: {}, context, tell: () => undefined });
  const count = spawnSync("git", ["rev-list", "--count", "HEAD"], {
    cwd: folder,
    encoding: "utf8",
  });
  expect(count.stdout).toBe("1\n");
});

test("the dry run leaves out what needs GitHub, and what comes after", () => {
  const told: string[] = [];
  const results = dryRun("deploy.yml", {
    scratch,
    live: scratch,
    variables: {},
    only: ["none"],
    tell: (line) => told.push(line),
  });
  expect(Object.fromEntries(results)).toEqual({
    address: "not asked for",
    check: "not asked for",
    runs: "skipped",
    second: "not asked for",
    build: "skipped",
    attest: "needs GitHub",
    deploy: "needs GitHub",
    verify: "needs GitHub",
  });
  expect(existsSync(path.join(scratch, "artifacts"))).toBe(false);
});
