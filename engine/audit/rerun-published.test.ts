import { mkdtempSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { afterAll, expect, test } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { publishCopy } from "../publish/copy.testing.ts";
import { withDigests } from "../runs/execution/execution.ts";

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
  "unpublished-program": { ...libraries, command: [".venv/bin/python"] },
  secret: { ...libraries, environment: [{ name: "TOKEN", inherit: true }] },
} as const satisfies Record<string, Partial<Run>>;

/** Publishes one run of each kind, and audits the copy with the command line. */
async function auditRuns(names: readonly (keyof typeof kinds)[], ...flags: readonly string[]) {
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
  );
  return runReceipts(scratch, ["audit", copy, ...flags]);
}

test.for([
  [["repeatable"], "passed    1 of 1 run", 0],
  [["missing-program"], "not done  0 of 1 run", 2],
  [["missing-program", "repeatable"], "partly    1 of 2 runs", 2],
  [["missing-server", "repeatable"], "partly    1 of 2 runs", 2],
  [["repeatable", "unpublished-libraries"], "partly    1 of 2 runs", 0],
  [["unpublished-libraries"], "not done  0 of 1 run", 2],
  [["unused-libraries"], "passed    1 of 1 run", 0],
  [["repeatable", "unpublished-program"], "partly    1 of 2 runs", 0],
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

test("--allow-partial without --rerun is refused", async () => {
  const { status, stderr } = await auditRuns(["repeatable"], "--allow-partial");
  expect([status, stderr]).toEqual([2, expect.stringContaining("--allow-partial needs --rerun")]);
});
