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
const createDetectionTrial = (
  mutantIndex: number,
  how: "killed" | "timed out" = "killed",
): Trial => ({
  kind: "detected",
  number: mutantIndex,
  how,
  test: "k.test.ts: a test",
});
const createCoverageTrial = (...numbers: readonly number[]): Trial => ({
  kind: "covered",
  numbers: [...numbers],
});
const createSurvivorReason = (code: string, file = "k.ts") => ({
  file,
  reason: "the same comes out",
  faults: [{ code, before: "-", after: "+" }],
});

describe("the outcome of a mutation target", () => {
  test("counts each mutant as killed, timed out or survived", () => {
    const outcome = summarizeTrials(
      target,
      [createCoverageTrial(0, 1, 2), createDetectionTrial(0), createDetectionTrial(2, "timed out")],
      [],
    );
    expect(formatOutcome(outcome)).toBe("k: 3 mutants, 1 killed, 1 timed out, 1 survived");
    expect(listOutcomeProblems(outcome)).toEqual([
      "k.ts:2: - → +: no test fails",
      "k: 66.7% of the mutants are detected, below the minimum of 90%",
    ]);
  });

  test('reports an uncovered mutant as "no test covers it" instead of "no test fails"', () => {
    const [problem] = listOutcomeProblems(
      summarizeTrials(
        target,
        [createCoverageTrial(0), createDetectionTrial(0), createDetectionTrial(2)],
        [],
      ),
    );
    expect(problem).toBe("k.ts:2: - → +: no test covers it");
  });

  test("accepts a surviving mutant that survivors.json explains, regardless of its line number", () => {
    const reasons = [
      createSurvivorReason("const g = () => a - b;"),
      createSurvivorReason("elsewhere", "other.ts"),
    ];
    const outcome = summarizeTrials(
      target,
      [createDetectionTrial(0), createDetectionTrial(2)],
      reasons,
    );
    expect(listOutcomeProblems(outcome)).toEqual([
      "k: 66.7% of the mutants are detected, below the minimum of 90%",
    ]);
  });

  test("reports a survivors.json entry as stale when the tests detect its mutant", () => {
    const reasons = [createSurvivorReason("const g = () => a - b;")];
    const outcome = summarizeTrials(
      target,
      [createDetectionTrial(0), createDetectionTrial(1), createDetectionTrial(2)],
      reasons,
    );
    expect(listOutcomeProblems(outcome)).toEqual([
      "survivors.json lists a mutant that does not survive. Remove this entry: k.ts: - → + in: const g = () => a - b;",
    ]);
  });
});

test("findUnknownTitles returns the titles in the skip list that match no existing test", () => {
  const trials: Trial[] = [createCoverageTrial(0), { kind: "skipped", titles: ["append many"] }];
  expect(findUnknownTitles(["append", "append many"], trials)).toEqual(["append"]);
});
