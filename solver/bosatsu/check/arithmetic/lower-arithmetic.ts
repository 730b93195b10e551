import type { Formula } from "./formula.ts";
import { and, atLeast, equal, not, or } from "./formula.ts";
import type { LinearSum } from "./linear.ts";
import {
  asConstant,
  floorDivide,
  linearConstant,
  linearVariable,
  minus,
  plus,
  times,
} from "./linear.ts";
import type { SymbolicValue, SymbolicVariables } from "./symbol.ts";
import { asBool, asInt, bool, compare, int } from "./symbol.ts";

/**
 * Evaluates a call to an arithmetic or logical function of Predef, the standard library, symbolically. Returns
 * `undefined` for any other function.
 */
export function lowerBuiltIn(
  variables: SymbolicVariables,
  name: string,
  args: readonly SymbolicValue[],
): SymbolicValue | undefined {
  const [first, second] = args;
  if (first === undefined) return undefined;
  if (name === "not") {
    const holds = asBool(variables, first);
    return holds && bool(not(holds));
  }
  if (second === undefined || args.length !== 2) return undefined;
  return (
    lowerIntOperation(variables, name, first, second) ??
    lowerBoolOperation(variables, name, first, second)
  );
}

function lowerIntOperation(
  variables: SymbolicVariables,
  name: string,
  first: SymbolicValue,
  second: SymbolicValue,
): SymbolicValue | undefined {
  const [left, right] = [asInt(first), asInt(second)];
  if (left === undefined || right === undefined) return undefined;
  switch (name) {
    case "add":
      return int(plus(left, right));
    case "sub":
      return int(minus(left, right));
    case "mul":
      return lowerProduct(left, right);
    case "div":
      return lowerQuotient(variables, left, right);
    case "mod_Int":
      return lowerRemainder(variables, left, right);
    case "cmp_Int":
      return compare(left, right);
    case "eq_Int":
      return bool(equal(left, right));
    default:
      return undefined;
  }
}

function lowerProduct(left: LinearSum, right: LinearSum): SymbolicValue | undefined {
  const [leftConstant, rightConstant] = [asConstant(left), asConstant(right)];
  if (leftConstant !== undefined) return int(times(right, leftConstant));
  return rightConstant === undefined ? undefined : int(times(left, rightConstant));
}

/** Returns the quotient for a constant divisor. Division rounds down, and division by zero gives zero. */
function lowerQuotient(
  variables: SymbolicVariables,
  left: LinearSum,
  right: LinearSum,
): SymbolicValue | undefined {
  const divisor = asConstant(right);
  if (divisor === undefined) return undefined;
  return int(
    divisor === 0n ? linearConstant(0n) : createQuotientVariable(variables, left, divisor),
  );
}

/** Returns the remainder for a constant divisor. If the divisor is zero, the remainder is the dividend. */
function lowerRemainder(
  variables: SymbolicVariables,
  left: LinearSum,
  right: LinearSum,
): SymbolicValue | undefined {
  const divisor = asConstant(right);
  if (divisor === undefined) return undefined;
  if (divisor === 0n) return int(left);
  return int(minus(left, times(createQuotientVariable(variables, left, divisor), divisor)));
}

/** Returns a variable for the quotient, with the axiom that the remainder lies between zero and the divisor. */
function createQuotientVariable(
  { axioms }: SymbolicVariables,
  left: LinearSum,
  divisor: bigint,
): LinearSum {
  const constant = asConstant(left);
  if (constant !== undefined) {
    return linearConstant(
      divisor > 0n ? floorDivide(constant, divisor) : floorDivide(-constant, -divisor),
    );
  }
  const terms = [...left.terms].sort(([one], [other]) => (one < other ? -1 : 1));
  const text = terms.map(([name, coefficient]) => `${coefficient} ${name}`).join(" + ");
  const name = `(${text} + ${left.constant}) / ${divisor}`;
  const remainder = minus(left, times(linearVariable(name), divisor));
  const zero = linearConstant(0n);
  const remainderLimit = linearConstant(divisor > 0n ? divisor - 1n : divisor + 1n);
  const axiom =
    divisor > 0n
      ? and(atLeast(remainder, zero), atLeast(remainderLimit, remainder))
      : and(atLeast(zero, remainder), atLeast(remainder, remainderLimit));
  axioms.set(name, axiom);
  return linearVariable(name);
}

function lowerBoolOperation(
  variables: SymbolicVariables,
  name: string,
  first: SymbolicValue,
  second: SymbolicValue,
): SymbolicValue | undefined {
  const connective = connectives.get(name);
  if (connective === undefined) return undefined;
  const [left, right] = [asBool(variables, first), asBool(variables, second)];
  if (left === undefined || right === undefined) return undefined;
  return bool(connective(left, right));
}

const connectives: ReadonlyMap<string, (left: Formula, right: Formula) => Formula> = new Map([
  ["and", (left: Formula, right: Formula) => and(left, right)],
  ["or", (left: Formula, right: Formula) => or(left, right)],
  ["implies", (left: Formula, right: Formula) => or(not(left), right)],
  ["xor", xor],
  ["eq_Bool", (left: Formula, right: Formula) => not(xor(left, right))],
]);

function xor(left: Formula, right: Formula): Formula {
  return or(and(left, not(right)), and(not(left), right));
}
