import fc from "fast-check";
import { expect, test } from "vitest";
import { isTighter, operatorAt, reduceChain } from "./operator.ts";

/** The operator precedence, restated independently: the rank of the first character that differs. */
const order = [".", "/", "%", "*", "-", "+", "<", ">", "!", "$", "&", "^", "|", "?", "~", "="];

const token = fc
  .array(fc.constantFrom(...order), { minLength: 1, maxLength: 4 })
  .map((characters) => characters.join(""))
  .filter((text) => operatorAt(text, 0) === text);

type Step = { readonly operator: { readonly token: string }; readonly operand: string };

/**
 * Reduces a chain exactly as the language defines it: combines around one of the first two operators, then starts
 * again.
 */
function reduceNaively(first: string, rest: readonly Step[]): string {
  const [one, two, ...rightRanks] = rest;
  if (one === undefined) return first;
  if (two === undefined) return parenthesize(first, one.operator, one.operand);
  if (isTighter(two.operator.token, one.operator.token)) {
    const operand = parenthesize(one.operand, two.operator, two.operand);
    return reduceNaively(first, [{ operator: one.operator, operand }, ...rightRanks]);
  }
  return reduceNaively(parenthesize(first, one.operator, one.operand), [two, ...rightRanks]);
}

function parenthesize(left: string, operator: { readonly token: string }, right: string): string {
  return `(${left} ${operator.token} ${right})`;
}

test("property: reducing an operator chain agrees with the step-by-step definition", () => {
  const steps = fc.array(
    fc.record({ operator: fc.record({ token }), operand: fc.constantFrom("a", "b", "c") }),
    { maxLength: 12 },
  );
  fc.assert(
    fc.property(steps, (rest) => {
      expect(reduceChain("x", rest, parenthesize)).toBe(reduceNaively("x", rest));
    }),
  );
});

test("property: precedence is decided by the first differing character, and a longer operator binds tighter", () => {
  const rank = (text: string): readonly number[] => [...text].map((it) => order.indexOf(it));
  fc.assert(
    fc.property(token, token, (left, right) => {
      const [ranks, rightRanks] = [rank(left), rank(right)];
      const at = ranks.findIndex((it, index) => it !== rightRanks[index]);
      const expected =
        at === -1 ? false : (ranks[at] ?? 0) < (rightRanks[at] ?? Number.POSITIVE_INFINITY);
      expect(isTighter(left, right)).toBe(expected);
    }),
  );
});

test("property: a token ends where the run of operator characters ends", () => {
  fc.assert(
    fc.property(token, fc.constantFrom("", " =", "a", "(", "1"), (text, after) => {
      expect(operatorAt(`x${text}${after}`, 1)).toBe(text);
    }),
  );
});

test("tokens with another meaning are not operators", () => {
  for (const text of ["", ".", "=", "<-", "->", "a", "(", ":", "@", ","]) {
    expect(operatorAt(text, 0)).toBe(undefined);
  }
});
