import type { Race, RaceLevel } from "@receipts/formats/solver/race.ts";
import { expect, test } from "vitest";
import { createBlogView } from "../views/race/blog-view.ts";
import { findBoardObstacle, listRaceNotes } from "./race-board.ts";

const race: Race = {
  schema: "yichus.race/1",
  source: { path: "a.sql", sha256: "" },
  title: "a",
  transactions: ["ann", "bea"],
  rules: ["a", "b", "c"].map((name) => ({ name, sql: null })),
  levels: [],
  tables: [],
  contents: [],
  committed: [],
  initial: 0,
  statements: [],
  answers: [],
  nodes: [],
};
const pass = { orders: "6", broken: "0", undecided: null, outcomes: [], start: 0 };
const stopped = { orders: null, broken: null, undecided: "the run limit" };
const withLevels = (...levels: readonly Partial<RaceLevel>[]): Race => ({
  ...race,
  levels: levels.map((level) => ({ level: "serializable", ...pass, ...level })),
});

test.for<[string, Race, RegExp]>([
  ["whose passes agree is shown", withLevels({ overlap: pass }, { broken: "2" }), /^shown$/],
  ["with an incomplete level is refused", withLevels({}, stopped), /serializable is incomplete/],
  [
    "with an incomplete overlap is refused",
    withLevels({ overlap: { ...pass, ...stopped } }),
    /incomplete/,
  ],
  [
    "that only an overlap breaks is refused",
    withLevels({ overlap: { ...pass, broken: "1" } }),
    /overlap/,
  ],
  [
    "that only a pause breaks is refused",
    withLevels({
      overlap: {
        ...pass,
        ...stopped,
        undecided: "only one pause inside a function was tried in each interleaving",
      },
    }),
    /fails only with a pause inside a function,/,
  ],
  [
    "of seven transactions is refused",
    { ...race, transactions: [..."abcdefg"] },
    /has 7 transactions/,
  ],
])("a race %s", ([, each, expected]) => {
  expect(findBoardObstacle(each) ?? "shown").toMatch(expected);
});

test("a note is listed once, with its levels unless all have it", () => {
  const noted = withLevels({ notes: ["A.", "B."] }, { level: "read committed", notes: ["A."] });
  expect(listRaceNotes(noted)).toEqual(["A.", "serializable: B."]);
});

test.for([
  ["select pg_advisory_xact_lock(7)", "takes a lock", "ロックを取得"],
  ["select pg_try_advisory_lock(7)", "tries a lock: #", "ロックを試行: #"],
  ["SELECT pg_advisory_unlock(7)", "unlocks", "ロックを解放"],
  ["select n from jobs for no key update", "locks jobs: #", "ロック jobs: #"],
  ["lock table jobs in share mode", "locks jobs", "ロック jobs"],
  ["select 'for update' from jobs", "reads jobs: #", "読み取り jobs: #"],
])("the step %s is labelled: %s", ([text = "", ...expected]) => {
  const own = { ...race, tables: [{ name: "jobs", columns: [] }], statements: [{ text }] };
  const labels = [false, true].map(
    (isJapanese) =>
      createBlogView(own, { language: "en", isJapanese, run: "r", document: "" }).labels
        .statements?.[0]?.done,
  );
  expect(labels).toEqual(expected);
});

test("a verdict names only the rules that its interleaving violates", () => {
  const options = { language: "en", isJapanese: false, run: "r", document: "#race.json" };
  const { describeFailure } = createBlogView(race, options);
  expect(describeFailure?.({ broken: [0, 2], ends: [] })).toBe("Violated: a; c.");
  expect(describeFailure?.({ broken: [], ends: ["waits"] })).toBe("Fails.");
});
