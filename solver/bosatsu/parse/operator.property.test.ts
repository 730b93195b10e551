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

/** The definition, word for word: look at the first two operators of the list and start again. */
function reduceNaively(first: string, rest: readonly Step[]): string {
  const [one, two, ...others] = rest;
  if (one === undefined) return first;
  if (two === undefined) return joined(first, one.operator, one.operand);
  if (isTighter(two.operator.token, one.operator.token)) {
    const operand = joined(one.operand, two.operator, two.operand);
    return reduceNaively(first, [{ operator: one.operator, operand }, ...others]);
  }
  return reduceNaively(joined(first, one.operator, one.operand), [two, ...others]);
}

function joined(left: string, operator: { readonly token: string }, right: string): string {
  return `(${left} ${operator.token} ${right})`;
}

test("property: reducing an operator chain agrees with the step-by-step definition", () => {
  const steps = fc.array(
    fc.record({ operator: fc.record({ token }), operand: fc.constantFrom("a", "b", "c") }),
    { maxLength: 12 },
  );
  fc.assert(
    fc.property(steps, (rest) => {
      expect(reduceChain("x", rest, joined)).toBe(reduceNaively("x", rest));
    }),
  );
});

test("property: precedence is decided by the first differing character, and a longer operator binds tighter", () => {
  const rank = (text: string): readonly number[] => [...text].map((it) => order.indexOf(it));
  fc.assert(
    fc.property(token, token, (left, right) => {
      const [ranks, others] = [rank(left), rank(right)];
      const at = ranks.findIndex((it, index) => it !== others[index]);
      const decided =
        at === -1 ? false : (ranks[at] ?? 0) < (others[at] ?? Number.POSITIVE_INFINITY);
      expect(isTighter(left, right)).toBe(decided);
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
