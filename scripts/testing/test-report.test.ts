import { spawnSync } from "node:child_process";
import {
  existsSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import os from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { inRoot, root } from "../common/paths.ts";
import { allowedSkips, detectMachine, type Machine } from "./allowed-skips.ts";
import {
  forbidsSkips,
  getBubblewrapHint,
  reportSchema,
  summarizeTests,
  type VitestReport,
} from "./test-report.ts";

const debianRoot: Machine = {
  isRoot: true,
  hasSysAdmin: true,
  hasProgram: () => true,
  bubblewrap: { isInstalled: true, problem: undefined },
};
const githubRunner: Machine = { ...debianRoot, isRoot: false, hasSysAdmin: false };
const blockedBubblewrap = { isInstalled: true, problem: "bwrap: No permissions" };
const container: Machine = { ...debianRoot, hasSysAdmin: false, bubblewrap: blockedBubblewrap };
const bareMachine: Machine = {
  ...githubRunner,
  hasProgram: () => false,
  bubblewrap: { isInstalled: false, problem: "bwrap is not installed" },
};

test("the summary of a real Vitest report names every failure, and counts skips as failures only in CI", () => {
  const directory = realpathSync(mkdtempSync(path.join(os.tmpdir(), "receipts-skips-")));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(
    path.join(directory, "some.test.js"),
    `test("passes", () => {});
    test("fails", () => expect.fail("wrong sum"));
    test.runIf(false)("by condition", () => {});
    test("while running", ({ skip }) => skip());
    test.todo("todo");
    describe.skip("block", () => test("inside", () => {}));`,
  );
  writeFileSync(path.join(directory, "none.test.js"), 'describe.skip("empty", () => {});');
  writeFileSync(path.join(directory, "broken.test.js"), 'throw new Error("cannot load");');
  writeFileSync(
    path.join(directory, "hook.test.js"),
    'test("passes", () => {}); afterAll(() => { throw new Error("cannot clean up"); });',
  );
  const args = ["run", "--globals", "--no-isolate", "--maxWorkers=1", "--reporter=json"];
  const vitest = inRoot("node_modules", "vitest", "vitest.mjs");
  spawnSync(process.execPath, [vitest, ...args, "--outputFile=report.json"], { cwd: directory });
  const text = readFileSync(path.join(directory, "report.json"), "utf8");
  const reports = [reportSchema.parse(JSON.parse(text))];

  const { failures, skips, ...counts } = summarizeTests(reports, directory);
  expect(skips).toContain("SKIP some.test.js: by condition");
  expect(counts).toEqual({ unlistedSkips: [], line: "2 passed, 3 failed, 5 skipped" });
  expect(failures.map((message) => message.split("\n", 2)).sort()).toEqual([
    ["FAIL broken.test.js: the whole file", "  cannot load"],
    ["FAIL hook.test.js: the whole file", "  cannot clean up"],
    ["FAIL some.test.js: fails", "  AssertionError: wrong sum"],
  ]);
  const { unlistedSkips, line } = summarizeTests(reports, directory, detectMachine());
  expect(line).toBe("2 passed, 8 failed");
  expect(unlistedSkips.map((message) => message.split(" was skipped")[0]).sort()).toEqual([
    'none.test.js: "the whole file"',
    'some.test.js: "block inside"',
    'some.test.js: "by condition"',
    'some.test.js: "todo"',
    'some.test.js: "while running"',
  ]);
});

function getSummaryLine(
  file: string,
  fullName: string,
  machine: Machine,
  status = "skipped",
): string {
  const testResults = [
    { name: inRoot(file), status: "passed", assertionResults: [{ fullName, status }] },
  ];
  const report: VitestReport = { success: true, testResults };
  return summarizeTests([report], root, machine).line;
}

const allowedSummary = "0 passed, 0 failed, 1 skipped";
const rejectedSummary = "0 passed, 1 failed";

test.for([
  ["tests/deploy/action.test.ts", "actionlint accepts it", bareMachine, githubRunner],
  ["tests/faults/faults.e2e.test.ts", "disk: nothing is lost", container, githubRunner],
  ["tests/faults/faults.e2e.test.ts", "disk: without sudo", bareMachine, githubRunner],
  [
    "ledger/commands/directory-lock.e2e.test.ts",
    "a second container on the same volume cannot lock the directory",
    container,
    debianRoot,
  ],
  [
    "engine/runs/execution/launch.e2e.test.ts",
    "where the system has bubblewrap x",
    container,
    bareMachine,
  ],
  [
    "engine/runs/discovery/observed-runs.e2e.test.ts",
    "output that varies x",
    container,
    githubRunner,
  ],
  [
    "race/front-ends/applications/sandbox.e2e.test.ts",
    "inside the bubblewrap sandbox, x",
    { ...debianRoot, bubblewrap: blockedBubblewrap },
    githubRunner,
  ],
] as const)(
  "%s may skip %j only on a machine that cannot run it",
  ([file, title, incapableMachine, capableMachine]) => {
    expect([
      getSummaryLine(file, title, incapableMachine),
      getSummaryLine(file, title, capableMachine),
    ]).toEqual([allowedSummary, rejectedSummary]);
  },
);

test.for([
  [container, /^1 skipped test needs bubblewrap \(bwrap: No permissions\).*--privileged.*$/],
  [bareMachine, /^1 skipped test needs bubblewrap .*install bubblewrap.*$/],
  [debianRoot, /^no hint$/],
] as const)(
  "getBubblewrapHint explains how to enable skipped bubblewrap tests only where bubblewrap does not work: case %#",
  ([machine, hint]) => {
    const assertionResults = [
      { fullName: "inside the bubblewrap sandbox, x", status: "skipped" },
      { fullName: "inside the bubblewrap sandbox, y", status: "passed" },
      { fullName: "another test", status: "skipped" },
    ];
    const name = inRoot("race/front-ends/applications/sandbox.e2e.test.ts");
    const report = { success: true, testResults: [{ name, status: "passed", assertionResults }] };
    expect(getBubblewrapHint([report], root, machine) ?? "no hint").toMatch(hint);
  },
);

test("an entry in allowedSkips does not match another file, another title or a todo test", () => {
  const file = "race/front-ends/files/race-transactions.e2e.test.ts";
  const title = "another installed PostgreSQL version gives byte-identical results";
  expect(getSummaryLine(file, title, debianRoot)).toBe(allowedSummary);
  expect(getSummaryLine("tests/faults/faults.e2e.test.ts", title, debianRoot)).toBe(
    rejectedSummary,
  );
  expect(getSummaryLine(file, "another test", debianRoot)).toBe(rejectedSummary);
  expect(getSummaryLine(file, title, debianRoot, "todo")).toBe(rejectedSummary);
});

test("every entry in allowedSkips names an existing file", () => {
  expect(allowedSkips.filter(({ file }) => !existsSync(inRoot(file)))).toEqual([]);
});

test.for([
  [{}, [], false],
  [{ CI: "true" }, [], true],
  [{ CI: "true" }, ["ledger/store"], true],
  [{ CI: "true" }, ["-t", "one test"], false],
  [{ CI: "true" }, ["tests/faults/faults.e2e.test.ts:12"], false],
] as const)(
  "with environment %j and arguments %j, skips are forbidden: %s",
  ([env, args, expected]) => {
    expect(forbidsSkips(env, args)).toBe(expected);
  },
);
