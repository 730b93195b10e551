import type { Formula } from "./formula.ts";
import { negateInequality } from "./formula.ts";
import type { LinearSum } from "./linear.ts";

type VariableNames = ReadonlyMap<string, string>;

/**
 * Formats a linear sum as text, such as `n - 1`. Returns `undefined` if one of its variables has no name in the source
 * program.
 */
export function describeSum(sum: LinearSum, names: VariableNames): string | undefined {
  const parts: { readonly negative: boolean; readonly text: string }[] = [];
  for (const [variable, coefficient] of sum.terms) {
    const name = names.get(variable);
    if (name === undefined) return undefined;
    const factor = coefficient < 0n ? -coefficient : coefficient;
    parts.push({ negative: coefficient < 0n, text: factor === 1n ? name : `${factor} * ${name}` });
  }
  if (sum.constant !== 0n || parts.length === 0) {
    const negative = sum.constant < 0n;
    parts.push({ negative, text: String(negative ? -sum.constant : sum.constant) });
  }
  const positiveFirst = parts.toSorted(
    (left, right) => Number(left.negative) - Number(right.negative),
  );
  return positiveFirst
    .map(({ negative, text }, index) => {
      if (index === 0) return negative ? `-${text}` : text;
      return negative ? ` - ${text}` : ` + ${text}`;
    })
    .join("");
}

/**
 * Formats a fact as comparisons for an error message. Returns `undefined` if the fact cannot be expressed with the
 * program's variable names.
 */
export function describeFact(fact: Formula, names: VariableNames): readonly string[] | undefined {
  const text = describeConjuncts(fact, true, names);
  return text === undefined || text.length === 0 ? undefined : text;
}

/** Returns the conjuncts of a formula as text, or those of its negation when `holds` is false. */
function describeConjuncts(
  formula: Formula,
  holds: boolean,
  names: VariableNames,
): readonly string[] | undefined {
  if (formula.tag === "not") return describeConjuncts(formula.part, !holds, names);
  if (formula.tag === "not-negative") return describeComparison(formula.sum, holds, names);
  if ((formula.tag === "and") === holds) {
    const parts = formula.parts.map((part) => describeConjuncts(part, holds, names));
    return describeEquality(formula.parts, holds, names) ?? parts.flatMap((part) => part ?? []);
  }
  const inequality = describeEquality(formula.parts, true, names);
  if (formula.tag === "and" && inequality !== undefined) {
    return inequality.map((it) => it.replace(" = ", " != "));
  }
  const parts = formula.parts.map((part) => describeConjuncts(part, holds, names));
  const [firstPart] = parts;
  if (parts.length === 1) return firstPart;
  if (parts.some((part) => part?.length !== 1)) return undefined;
  return [parts.flatMap((part) => part ?? []).join(" or ")];
}

/** Recognizes `s >= 0 and -s >= 0`, and describes it as an equation. */
function describeEquality(
  parts: readonly Formula[],
  holds: boolean,
  names: VariableNames,
): readonly string[] | undefined {
  const [first, second] = parts;
  if (!holds || parts.length !== 2) return undefined;
  if (first?.tag !== "not-negative" || second?.tag !== "not-negative") return undefined;
  const areOpposite = [...first.sum.terms].every(
    ([name, it]) => second.sum.terms.get(name) === -it,
  );
  if (!areOpposite || first.sum.constant !== -second.sum.constant) return undefined;
  const sides = splitSides(first.sum, names);
  return sides && [`${sides.left} = ${sides.right}`];
}

function describeComparison(
  sum: LinearSum,
  holds: boolean,
  names: VariableNames,
): readonly string[] | undefined {
  const sides = splitSides(holds ? sum : negateInequality(sum), names);
  return sides && [`${sides.left} ${sides.isFlipped ? "<=" : ">="} ${sides.right}`];
}

/**
 * The two sides of `left >= right`. If `isFlipped` is true, they were swapped to put a variable on the left, and the
 * comparison is `left <= right`.
 */
type Sides = { readonly left: string; readonly right: string; readonly isFlipped: boolean };

function splitSides({ constant, terms }: LinearSum, names: VariableNames): Sides | undefined {
  const isFlipped = [...terms.values()].every((it) => it < 0n);
  const toLeft = [...terms].filter(([, it]) => it > 0n !== isFlipped);
  const toRight = [...terms].filter(([, it]) => it > 0n === isFlipped);
  const sign = isFlipped ? -1n : 1n;
  const left = createScaledSum(0n, toLeft, sign);
  const right = createScaledSum(-constant * sign, toRight, -sign);
  const [leftText, rightText] = [describeSum(left, names), describeSum(right, names)];
  if (leftText === undefined || rightText === undefined) return undefined;
  return { left: leftText, right: rightText, isFlipped };
}

function createScaledSum(
  constant: bigint,
  terms: readonly (readonly [string, bigint])[],
  factor: bigint,
): LinearSum {
  return { constant, terms: new Map(terms.map(([name, it]) => [name, it * factor] as const)) };
}
