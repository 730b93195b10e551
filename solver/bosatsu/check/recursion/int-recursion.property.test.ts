import fc from "fast-check";
import { expect, test } from "vitest";
import { isLint } from "../../tree/problem.ts";
import { checkStatements, predefOnly } from "../checked.testing.ts";
import { checkRecursion } from "./recursion.ts";

/** Ignores lints, since a generated recursion may be expressible as a loop, or may not recur at all. */
function isAccepted(program: string): boolean {
  return checkRecursion(checkStatements(program), predefOnly).every(isLint);
}

/** A sum `a * n + b * m + c`, divided by `by` when that is not 1. */
type Sum = { readonly n: number; readonly m: number; readonly plus: number; readonly by: number };
type Condition = { readonly left: Sum; readonly is: "LT" | "EQ" | "GT" | "LT | EQ" | "EQ | GT" };
type Branch = {
  readonly pattern: number | undefined;
  readonly tests: readonly Condition[];
  readonly joined: "and" | "or";
  readonly next: Sum | undefined;
};

const sum: fc.Arbitrary<Sum> = fc.record({
  n: fc.constantFrom(0, 1, 1, 1, 2, -1),
  m: fc.constantFrom(0, 0, 0, 1, -1),
  plus: fc.integer({ min: -3, max: 3 }),
  by: fc.constantFrom(1, 1, 1, 2, 3, -2),
});
const branch: fc.Arbitrary<Branch> = fc.record({
  pattern: fc.constantFrom(undefined, undefined, undefined, 0, 1),
  tests: fc.array(
    fc.record({
      left: sum,
      is: fc.constantFrom("LT", "EQ", "GT", "LT | EQ", "EQ | GT"),
    }),
    { maxLength: 2 },
  ),
  joined: fc.constantFrom("and", "or"),
  next: fc.option(sum, { nil: undefined, freq: 4 }),
});

function formatSum({ n, m, plus, by }: Sum): string {
  const total = `add(add(mul(n, ${n}), mul(${m}, m)), ${plus})`;
  return by === 1 ? total : `div(${total}, ${by})`;
}

function evaluateSum({ n, m, plus, by }: Sum, point: { n: number; m: number }): number {
  const total = n * point.n + m * point.m + plus;
  return by === 1 ? total : Math.floor(total / by);
}

function formatBranch({ pattern, tests, joined, next }: Branch): string {
  const conditions = tests.map(({ left, is }) => `(cmp_Int(${formatSum(left)}, 0) matches ${is})`);
  const guard = conditions.reduceRight(
    (rest, it) => (rest === "" ? it : `${joined}(${it}, ${rest})`),
    "",
  );
  const guardText = guard === "" ? "" : ` if ${guard}`;
  const body = next === undefined ? "m" : `f(${formatSum(next)}, m)`;
  return `    case ${pattern ?? "_"}${guardText}: ${body}`;
}

function applies({ pattern, tests, joined }: Branch, point: { n: number; m: number }): boolean {
  if (pattern !== undefined && pattern !== point.n) return false;
  const holds = tests.map(({ left, is }) => {
    const value = evaluateSum(left, point);
    const outcomes = ["LT", "EQ", "GT"];
    return is.split(" | ").includes(outcomes[Math.sign(value) + 1] ?? "");
  });
  if (holds.length === 0) return true;
  return joined === "and" ? holds.every(Boolean) : holds.some(Boolean);
}

const numbers = Array.from({ length: 41 }, (_, index) => index - 20);
const points = numbers.flatMap((n) => numbers.map((m) => ({ n, m })));

test("property: an accepted recursion on Int passes a smaller, non-negative argument", () => {
  const outcome = { accepted: 0, rejected: 0, falselyRejected: 0 };
  fc.assert(
    fc.property(fc.array(branch, { minLength: 1, maxLength: 3 }), (branches) => {
      const program = [
        "def f(n: Int, m: Int) -> Int:",
        "  recur n:",
        ...branches.map(formatBranch),
        "    case _: m",
      ].join("\n");
      const isDecreasing = points.every((point) => {
        const takenBranch = branches.find((it) => applies(it, point));
        if (takenBranch?.next === undefined) return true;
        const next = evaluateSum(takenBranch.next, point);
        return next >= 0 && next < point.n;
      });
      if (isAccepted(program)) {
        outcome.accepted += 1;
        expect(isDecreasing, program).toBe(true);
      } else {
        outcome.rejected += 1;
        if (isDecreasing) outcome.falselyRejected += 1;
      }
    }),
    { numRuns: 500, seed: 9 },
  );
  expect(outcome.falselyRejected).toBe(0);
  expect(outcome.accepted).toBeGreaterThan(80);
  expect(outcome.rejected).toBeGreaterThan(80);
});
