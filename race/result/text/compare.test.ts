import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import { expect, test } from "vitest";
import type { RaceResult } from "../race-result.ts";
import { compareRaces } from "./compare.ts";

function createPass(isCounted: boolean, isViolated: boolean) {
  const orders = isCounted ? "6" : null;
  return {
    orders,
    broken: isCounted ? String(isViolated ? 6 : 0) : null,
    undecided: isCounted ? null : "more than 60 runs",
    outcomes: [{ broken: isViolated ? [0] : [], ends: ["ok", "ok"], orders, clearest: [0, 1] }],
    start: 0,
  };
}

const passes = {
  good: createPass(true, false),
  broken: createPass(true, true),
  undecided: createPass(false, false),
  "broken, not counted": createPass(false, true),
};

type Verdict = keyof typeof passes;

function createLevel(
  [first, second]: readonly [Verdict, Verdict?],
  level: RaceLevel["level"] = "read committed",
): RaceLevel {
  return { level, ...passes[first], ...(second && { overlap: passes[second] }) };
}

function createRace(...levels: RaceLevel[]): RaceResult {
  return {
    schema: "yichus.race/1",
    source: { path: "race.sql", sha256: "0".repeat(64) },
    title: "",
    transactions: ["ana", "ben"],
    rules: [{ name: "sold once", sql: "select true" }],
    levels,
    tables: [],
    contents: [],
    committed: [],
    initial: 0,
    statements: [],
    answers: [],
    nodes: [],
  };
}

test.for<[[Verdict, Verdict?], [Verdict, Verdict?], number]>([
  [["undecided"], ["broken, not counted"], 1],
  [["broken, not counted"], ["undecided"], 1],
  [["undecided"], ["broken"], 1],
  [["good", "undecided"], ["good", "broken, not counted"], 1],
  [["good", "broken, not counted"], ["good", "undecided"], 1],
  [["good", "broken"], ["good"], 1],
  [["good"], ["good", "broken, not counted"], 1],
  [["good", "undecided"], ["good", "broken"], 1],
  [["good", "undecided"], ["good", "good"], 0],
  [["good", "broken, not counted"], ["good", "broken"], 0],
  [["undecided"], ["undecided"], 0],
  [["undecided"], ["good"], 0],
  [["broken, not counted"], ["broken, not counted"], 0],
  [["broken, not counted"], ["broken"], 0],
  [["good"], ["good", "good"], 0],
  [["good"], ["good", "undecided"], 0],
  [["good", "good"], ["good"], 0],
])(
  "comparing the stored passes %j with %j at a later level finds %i differences",
  ([stored, current, count]) => {
    const withPasses = (verdicts: [Verdict, Verdict?]) =>
      createRace(createLevel(["good"]), createLevel(verdicts, "serializable"));
    expect(compareRaces(withPasses(stored), withPasses(current))).toHaveLength(count);
  },
);

test.for<[Verdict, Verdict, number]>([
  ["good", "broken", 1],
  ["good", "undecided", 1],
  ["broken", "broken", 1],
  ["broken", "good", 0],
])(
  "a stored result that is %s, compared with an additional level that is %s, has %i differences",
  ([stored, added, count]) => {
    const current = createRace(createLevel([stored]), createLevel([added], "serializable"));
    expect(compareRaces(createRace(createLevel([stored])), current)).toHaveLength(count);
  },
);

test.for<[Verdict, Verdict?]>([["broken"], ["broken, not counted"]])(
  "a stored result that stopped at one rule's violation differs from a race that is %s by another rule",
  (verdicts) => {
    const stored = createRace(createLevel(["broken, not counted"]));
    const current = { ...createRace(createLevel(verdicts)), rules: [{ name: "paid", sql: "" }] };
    expect(compareRaces(stored, current)).toEqual([expect.stringContaining('"paid" fails')]);
  },
);
