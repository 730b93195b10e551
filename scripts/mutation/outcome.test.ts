import { describe, expect, test } from "vitest";
import { instrument } from "./mutants.ts";
import {
  findUnknownTitles,
  formatOutcome,
  listOutcomeProblems,
  summarizeTrials,
} from "./outcome.ts";
import type { Trial } from "./trials.ts";

const source = "const f = () => a - b;\nconst g = () => a - b;\nconst h = () => a * b;\n";
const instrumented = instrument("k.ts", source, 0);
const target = {
  name: "k",
  files: new Map([["k.ts", instrumented]]),
  mutants: instrumented.mutants,
};
const detected = (number: number, how: "killed" | "timed out" = "killed"): Trial => ({
  kind: "noticed",
  number,
  how,
  test: "k.test.ts: a test",
});
const reached = (...numbers: readonly number[]): Trial => ({
  kind: "reached",
  numbers: [...numbers],
});
const createSurvivorReason = (code: string, file = "k.ts") => ({
  file,
  reason: "the same comes out",
  faults: [{ code, before: "-", after: "+" }],
});

describe("the outcome of a mutation target", () => {
  test("counts mutants as killed, timed out or survived", () => {
    const outcome = summarizeTrials(
      target,
      [reached(0, 1, 2), detected(0), detected(2, "timed out")],
      [],
    );
    expect(formatOutcome(outcome)).toBe("k: 3 mutants, 1 killed, 1 timed out, 1 survived");
    expect(listOutcomeProblems(outcome)).toEqual([
      "k.ts:2: - → +: no test fails",
      "k: 66.7% of the mutants are detected, below the minimum of 90%",
    ]);
  });

  test("reports a mutant that no test covers with its own message", () => {
    const [problem] = listOutcomeProblems(
      summarizeTrials(target, [reached(0), detected(0), detected(2)], []),
    );
    expect(problem).toBe("k.ts:2: - → +: no test covers it");
  });

  test("accepts a survivor that has a reason, even if its line has moved", () => {
    const reasons = [
      createSurvivorReason("const g = () => a - b;"),
      createSurvivorReason("elsewhere", "other.ts"),
    ];
    const outcome = summarizeTrials(target, [detected(0), detected(2)], reasons);
    expect(listOutcomeProblems(outcome)).toEqual([
      "k: 66.7% of the mutants are detected, below the minimum of 90%",
    ]);
  });

  test("reports a reason for a mutant that does not survive", () => {
    const reasons = [createSurvivorReason("const g = () => a - b;")];
    const outcome = summarizeTrials(target, [detected(0), detected(1), detected(2)], reasons);
    expect(listOutcomeProblems(outcome)).toEqual([
      "survivors.json lists a mutant that does not survive. Remove this entry: k.ts: - → + in: const g = () => a - b;",
    ]);
  });
});

test("findUnknownTitles returns the skipped titles that no test has", () => {
  const trials: Trial[] = [reached(0), { kind: "skipped", titles: ["append many"] }];
  expect(findUnknownTitles(["append", "append many"], trials)).toEqual(["append"]);
});
