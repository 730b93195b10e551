import { expect, test } from "vitest";
import { checkScore, countMutants, findUnknownTitles } from "./outcome.ts";
import type { StrykerReport } from "./stryker.ts";

const report: StrykerReport = {
  files: {
    "a.ts": { mutants: [{ status: "Killed" }, { status: "Timeout" }, { status: "Survived" }] },
    "b.ts": { mutants: [{ status: "Killed" }, { status: "Killed" }, { status: "NoCoverage" }] },
    "c.ts": { mutants: [{ status: "RuntimeError" }, { status: "Ignored" }] },
  },
  testFiles: { "a.test.ts": { tests: [{ name: "append > checks > rejects 1 > 2" }] } },
};

test("an uncovered mutant counts as a survivor, and an invalid or ignored one is not counted", () => {
  expect(countMutants("money", report)).toEqual({
    kernel: "money",
    faults: 6,
    killed: 3,
    endless: 1,
    survived: 2,
  });
});

test("a skipped title must be the whole title of a test or a describe block", () => {
  const titles = ["append", "checks", "rejects 1 > 2", "appendAll", "check", "renamed"];
  expect(findUnknownTitles(titles, report)).toEqual(["appendAll", "check", "renamed"]);
});

test.each([
  [1000, 100, undefined],
  [1000, 101, "money: 89.9% of the mutants are detected, below the minimum of 90%"],
  [0, 0, "money: no mutant was tested"],
])("with %i mutants and %i survivors, the score check returns %s", (faults, survived, problem) => {
  const outcome = { kernel: "money", faults, killed: faults - survived, endless: 0, survived };
  expect(checkScore(outcome)).toBe(problem);
});
