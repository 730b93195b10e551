import { expect, test } from "vitest";
import { decide } from "./decide.ts";
import type { AdmissionProblem, BalanceProperty, ProblemOperation } from "./question.ts";

// An operation that was dropped because it violates a property may be readmitted later, because newly admitted
// operations can move the balance past the forbidden value. In these tests, the newly admitted operations fit within
// their bounds only because two earlier operations were dropped and released their reservations.

const keys = ["S", "A", "P", "Q", "R"] as const;
type Key = (typeof keys)[number];

function createTransfer(index: number, from: Key, to: Key, amount: number): ProblemOperation {
  const touches = [keys.indexOf(from), keys.indexOf(to)];
  const [source = -1, target = -1] = touches;
  return {
    id: `t${index}`,
    footprint: [from, to],
    touches,
    effects: [
      { key: source, delta: -amount },
      { key: target, delta: amount },
    ],
    blockedBy: undefined,
  };
}

const neverEquals = (key: Key, ...values: readonly number[]): BalanceProperty => ({
  name: `${key} is never ${values.join()}`,
  scope: "step",
  keys: [keys.indexOf(key)],
  holds: ([balance = 0]) => !values.includes(Number(balance)),
});

/** Creates a problem in which every key starts at 0, except A, which may not be overdrawn. */
function createProblem(
  balanceOfA: number,
  properties: readonly BalanceProperty[],
  operations: readonly ProblemOperation[],
): AdmissionProblem {
  return {
    keys: keys.map((key) => ({
      key,
      initial: key === "A" ? balanceOfA : 0,
      limits: key === "A" ? [{ name: "floor", kind: "at_least", limit: 0 }] : [],
    })),
    properties,
    operations,
    searchBound: 8,
  };
}

test("in greedy mode, readmitting one operation lets an earlier dropped one be readmitted", () => {
  const problem = createProblem(
    2,
    [neverEquals("P", 1, 3), neverEquals("Q", 1)],
    [
      createTransfer(0, "S", "P", 1),
      createTransfer(1, "A", "Q", 1),
      createTransfer(2, "A", "P", 2),
      createTransfer(3, "S", "P", 3),
    ],
  );
  // In the order that the search finds, P takes the values 2, 5 and 6. t1 stays deferred, because no operation moves Q
  // past 1 and the balance of A is used up.
  const { admitted, components } = decide(problem);
  expect(admitted).toEqual([true, false, true, true]);
  expect(components.map(({ witness }) => witness?.order)).toEqual([[2, 3, 0], undefined]);
});

test("in maximum mode with too many operations to enumerate every subset, a small operation that was skipped is readmitted", () => {
  const fillers = Array.from({ length: 18 }, (_, index) => createTransfer(index + 3, "A", "R", 1));
  const problem = createProblem(
    30,
    [neverEquals("P", 1)],
    [
      createTransfer(0, "A", "R", 100),
      createTransfer(1, "A", "P", 1),
      createTransfer(2, "A", "P", 2),
      ...fillers,
    ],
  );
  const { admitted } = decide(problem, "maximum");
  expect(admitted).toEqual([false, true, true, ...fillers.map(() => true)]);
});
