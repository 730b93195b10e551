import { expect, test } from "vitest";
import {
  findConnectionConflict,
  listOpenTransactions,
  type ScheduleStepRef,
} from "./open-transactions.ts";
import type { ScenarioDatabase } from "./scenario.ts";

const database: ScenarioDatabase = {
  setup: [],
  steps: {
    // `long` has two steps in one transaction, `two` has two separate transactions, and `once` runs a whole
    // transaction in one step.
    long: [["begin", "insert 1"], ["commit"]],
    two: [["insert 2"], ["insert 3"]],
    once: [["BEGIN", "savepoint a", "rollback to a", "insert 4", "Commit;"]],
    // A rollback to a savepoint leaves the transaction open.
    saved: [["begin", "savepoint a", "rollback to a"], ["commit"]],
    undone: [["start transaction"], ["ROLLBACK"]],
    // Identifiers that only resemble COMMIT or END.
    named: [["begin"], ["update committed set ended = true"], ["end"]],
  },
  observe: {},
};

/**
 * Parses a schedule. For example, `a.b!c` means that `a` takes a step, and then `b` takes a step while `c` waits. Each
 * operation's steps are numbered in order.
 */
function parseSchedule(text: string): readonly ScheduleStepRef[] {
  const stepCounts = new Map<string, number>();
  return text.split(".").map((part) => {
    const [operation = "", ...waiting] = part.split("!");
    const step = (stepCounts.get(operation) ?? 0) + 1;
    stepCounts.set(operation, step);
    return { operation, step, waiting };
  });
}

/** Each case is a schedule and its first conflict. "one" means that a single connection is enough. */
const cases: readonly (readonly [string, string])[] = [
  ["long.long", "one"],
  ["long.long.two.two", "one"],
  ["two.long.long.two", "one"],
  ["two.once.two", "one"],
  ["once.once", "one"],
  ["undone.undone.two", "one"],
  ["long", "one"],
  ["long.two", "2 two during long"],
  ["two.long.two.long", "3 two during long"],
  ["long.undone.long.undone", "2 undone during long"],
  ["undone.two", "2 two during undone"],
  ["saved.two", "2 two during saved"],
  ["saved.saved.two.two", "one"],
  ["named.named.two", "3 two during named"],
  ["named.named.named.two", "one"],
  ["long.long!two", "2 two during long"],
];

test.each(cases)(
  "findConnectionConflict on the schedule %s reports whether a second connection is needed: %s",
  (schedule, expected) => {
    const conflict = findConnectionConflict(parseSchedule(schedule), database);
    const actual =
      conflict === undefined
        ? "one"
        : `${conflict.step} ${conflict.operation} during ${conflict.openOperation}`;
    expect(actual).toBe(expected);
  },
);

test("lists the operations with an open transaction after each step", () => {
  const open = listOpenTransactions(parseSchedule("long.undone.long.once.undone"), database);
  expect(open.map((ids) => [...ids].join())).toEqual([
    "long",
    "long,undone",
    "undone",
    "undone",
    "",
  ]);
});
