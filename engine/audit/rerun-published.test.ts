import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { afterAll, expect, test } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { publishCopy } from "../publish/copy.testing.ts";
import { withDigests } from "../runs/execution/execution.ts";
import { hasBubblewrap } from "../runs/execution/sandbox/bubblewrap.ts";
import { findProgram, splitSearchPath } from "../runs/programs/program.ts";

const scratch = mkdtempSync(path.join(os.tmpdir(), "receipts-partial-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

const libraries: Partial<Run> = { observed: true, dependencies: [".venv"] };

const kinds = {
  repeatable: {},
  different: { command: ["echo", "other"] },
  "missing-program": { command: ["no-such-program"] },
  "missing-server": { requires: ["postgres"] },
  "unused-libraries": libraries,
  "unpublished-libraries": { ...libraries, command: ["cat", ".venv/done.txt"] },
  "optional-libraries": { ...libraries, command: ["echo", "other"] },
  "failed-check": { ...libraries, command: ["node", "-e", "throw new Error('total ' + 4)"] },
  "unpublished-program": { ...libraries, command: [".venv/bin/python"] },
  secret: { ...libraries, environment: [{ name: "TOKEN", inherit: true }] },
  tool: { ...libraries, command: ["yichus"] },
  "tool-in-shell": { ...libraries, command: ["sh", "-c", "yichus"] },
  "tool-with-server": { ...libraries, command: ["yichus"], requires: ["postgres"] },
  listing: { observed: true, command: ["sh", "-c", "ls -A; echo done"], directory: "." },
} as const satisfies Record<string, Partial<Run>>;

type Kind = keyof typeof kinds;

/** Publishes one run of each kind, and audits the copy with the command line. */
async function auditRuns(names: readonly Kind[], ...flags: readonly string[]) {
  return runReceipts(scratch, ["audit", await publishRuns(names), ...flags]);
}

async function publishRuns(names: readonly Kind[]): Promise<string> {
  const execution = {
    exitCode: 0,
    stdout: Buffer.from("done\n"),
    stderr: Buffer.of(),
    products: new Map(),
    undeclared: [],
    materials: new Map(),
    usage: { startedOn: "2026-01-01T00:00:00.000Z", durationMs: 1, peakMemoryBytes: 1 },
  };
  const runs = names.map((name): Run => {
    const planned: Run = {
      id: `test/${name}`,
      title: { en: name, ja: name },
      directory: "content",
      command: ["echo", "done"],
      exitCode: 0,
      materials: [],
      products: [],
      byproducts: [{ name: "stdout" }, { name: "stderr" }],
      requires: [],
      pages: [],
    };
    return { ...withDigests(planned, execution), ...kinds[name] };
  });
  const copy = mkdtempSync(path.join(scratch, "copy-"));
  await publishCopy(
    copy,
    runs.map((run) => [run, execution]),
    new Map([["tools/yichus.tgz", Buffer.of()]]),
  );
  return copy;
}

/** Audits a copy that has an archive of yichus, from a project that has `script` installed as yichus in a subdirectory. */
async function auditWithTool(kind: Kind, script: string | undefined, ...flags: readonly string[]) {
  const copy = await publishRuns(["repeatable", kind]);
  const project = mkdtempSync(path.join(scratch, "project-"));
  const write = (file: string, text: string) => {
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, text, { mode: 0o755 });
  };
  write(`${project}/deploy-manifest.json`, '{"schema":"receipts.manifest/1","runs":[]}');
  write(`${project}/notes/private.txt`, "");
  write(`${project}/tools/lib/main.sh`, script ?? "");
  if (script !== undefined)
    write(
      `${project}/tools/bin/yichus`,
      `#!/bin/sh\n[ "$1" = --version ] && exec echo 1.0\n. '${project}/tools/lib/main.sh'\n`,
    );
  const others = splitSearchPath().filter((each) => !findProgram("yichus", each));
  const PATH = [`${project}/tools/bin`, ...others].join(path.delimiter);
  return runReceipts(`${project}/notes`, ["audit", copy, "--rerun", ...flags], { PATH });
}

test.for([
  [["repeatable"], "passed    1 of 1 run", 0],
  [["missing-program"], "not done  0 of 1 run", 2],
  [["missing-program", "repeatable"], "partly    1 of 2 runs", 2],
  [["missing-server", "repeatable"], "partly    1 of 2 runs", 2],
  [["repeatable", "unpublished-libraries"], "partly    1 of 2 runs", 2],
  [["unpublished-libraries"], "not done  0 of 1 run", 2],
  [["unused-libraries"], "passed    1 of 1 run", 0],
  [["repeatable", "unpublished-program"], "partly    1 of 2 runs", 2],
  [["repeatable", "secret"], "partly    1 of 2 runs", 0],
  [["different", "missing-program"], "failed    0 of 2 runs", 1],
] as const)("audit --rerun of %j reports %j and exits with %i", async ([names, count, code]) => {
  const { stdout, status } = await auditRuns(names, "--rerun");
  expect(stdout.split("\n")[2]).toBe(`  reruns   ${count} reproduced`);
  expect(status, stdout).toBe(code);
  expect(stdout.includes("--allow-partial")).toBe(code !== 0);
  expect(stdout.startsWith("clean")).toBe(code === 0);
  const skipped = names.filter((name) => !/repeatable|different|unused/.test(name)).length;
  expect(/^.*; (\d) of \d runs? was not repeated\n/.exec(stdout)?.[1] ?? "0").toBe(`${skipped}`);
});

test.for([
  [["missing-program", "repeatable"], 0],
  [["different", "missing-program"], 1],
] as const)(
  "--allow-partial with %j lists the skipped run and exits with %i",
  async ([names, code]) => {
    const { stdout } = await auditRuns(names, "--rerun", "--allow-partial", "--format", "json");
    expect(JSON.parse(stdout)).toMatchObject({ status: code, runs: 2, reran: 1 });
    expect(stdout).toContain("program no-such-program was not found on PATH");
  },
);

test.for([[[]], [["--allow-partial"]]] as const)(
  "another result of a run that lists libraries makes audit --rerun %j incomplete",
  async ([flags]) => {
    const { stdout, status } = await auditRuns(
      ["repeatable", "optional-libraries"],
      "--rerun",
      ...flags,
    );
    expect(status, stdout).toBe(2);
    expect(stdout).toMatch(/test\/optional-libraries rerun output differs .* pass --against DIR/);
  },
);

test.for([
  [[], 2],
  [["--allow-partial"], 0],
] as const)(
  "audit --rerun %j shows the error of a run that stops without its libraries, and exits with %i",
  async ([flags, code]) => {
    const { stdout, status } = await auditRuns(["repeatable", "failed-check"], "--rerun", ...flags);
    expect([status, stdout]).toEqual([code, expect.stringContaining("Error: total 4")]);
  },
);

test.for(["tool", "tool-in-shell", "listing"] as const)(
  "a program that is installed in the auditor's own project is visible, and the run %s is reproduced",
  async (kind) => {
    const { stdout } = await auditWithTool(kind, "echo done");
    expect(stdout).toContain("reruns   passed    2 of 2 runs");
  },
);

test.skipIf(!hasBubblewrap())("the rest of the auditor's project stays hidden", async () => {
  const script = 'ls "$(dirname "$0")/../.." | grep -vx tools; echo done';
  expect((await auditWithTool("tool", script)).stdout).toContain("passed    2 of 2 runs");
});

test.for([
  ["tool", []],
  ["tool", ["--allow-partial"]],
  ["tool-in-shell", []],
] as const)(
  "an error of the published tool in the run %s is shown, and makes audit --rerun %j incomplete",
  async ([kind, flags]) => {
    const { stdout, status } = await auditWithTool(kind, "echo overdrawn >&2; exit 1", ...flags);
    expect(status, stdout).toBe(2);
    expect(stdout).toMatch(/exited with code 1 when rerun.* ends with: overdrawn/);
  },
);

test.for([
  ["tool", undefined, "it needs yichus, which the site publishes"],
  ["tool-in-shell", undefined, "it needs yichus, which the site publishes"],
  ["tool-with-server", "echo done", "postgres"],
] as const)(
  "the run %s, whose published tool or server is missing, is skipped only with --allow-partial",
  async ([kind, script, reason]) => {
    const { stdout, status } = await auditWithTool(kind, script);
    expect([status, stdout]).toEqual([2, expect.stringContaining(reason)]);
    expect((await auditWithTool(kind, script, "--allow-partial")).status).toBe(0);
  },
);

test("--allow-partial without --rerun is refused", async () => {
  const { status, stderr } = await auditRuns(["repeatable"], "--allow-partial");
  expect([status, stderr]).toEqual([2, expect.stringContaining("--allow-partial needs --rerun")]);
});
