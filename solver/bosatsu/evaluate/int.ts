import { type Data, none, some, type Value } from "../tree/value.ts";

/**
 * An integer of any size: a `number` if it is a safe integer, otherwise a `bigint`, and never `-0`. Each integer has
 * exactly one representation, so `===` is equality.
 */

export type Int = number | bigint;

/** The three values of Bosatsu's `Comparison` type: `LT`, `EQ` and `GT`. */
export const less: Data = [0];
export const equal: Data = [1];
export const greater: Data = [2];

/** Returns the canonical form of an integer. */
export function fromBigInt(value: bigint): Int {
  return value >= BigInt(Number.MIN_SAFE_INTEGER) && value <= BigInt(Number.MAX_SAFE_INTEGER)
    ? Number(value)
    : value;
}

export function toBigInt(value: Value): bigint {
  if (typeof value === "bigint") return value;
  if (typeof value === "number") return BigInt(value);
  throw new Error(`not an Int: ${String(value)}`);
}

/** Returns whether an integer is exact. Faster than `Number.isSafeInteger`, which also tests integrality. */
export function isSafe(integer: number): boolean {
  return integer <= Number.MAX_SAFE_INTEGER && integer >= Number.MIN_SAFE_INTEGER;
}

export function add(left: Value, right: Value): Int {
  if (typeof left === "number" && typeof right === "number") {
    const sum = left + right;
    if (isSafe(sum)) return sum;
  }
  return fromBigInt(toBigInt(left) + toBigInt(right));
}

export function subtract(left: Value, right: Value): Int {
  if (typeof left === "number" && typeof right === "number") {
    const difference = left - right;
    if (isSafe(difference)) return difference;
  }
  return fromBigInt(toBigInt(left) - toBigInt(right));
}

export function multiply(left: Value, right: Value): Value {
  if (typeof left === "number" && typeof right === "number") {
    const product = left * right;
    // A product that is not exact is at least 2^53. Adding 0 turns -0 into 0.
    if (isSafe(product)) return product + 0;
  }
  return fromBigInt(toBigInt(left) * toBigInt(right));
}

/** Divides, rounding toward negative infinity. Returns 0 when the divisor is 0. */
export function divide(dividend: Value, divisor: Value): Value {
  if (typeof dividend === "number" && typeof divisor === "number") {
    if (divisor === 0) return 0;
    // Subtracting the exact remainder first makes the division exact. Dividing directly would round.
    const remainder = dividend % divisor;
    const quotient = (dividend - remainder) / divisor;
    return (remainder !== 0 && remainder < 0 !== divisor < 0 ? quotient - 1 : quotient) + 0;
  }
  const [a, b] = [toBigInt(dividend), toBigInt(divisor)];
  if (b === 0n) return 0;
  const remainder = a % b;
  return fromBigInt(remainder !== 0n && remainder < 0n !== b < 0n ? a / b - 1n : a / b);
}

/** Returns the remainder, which has the sign of the divisor. Returns the dividend when the divisor is 0. */
export function modulo(dividend: Value, divisor: Value): Value {
  if (typeof dividend === "number" && typeof divisor === "number") {
    if (divisor === 0) return dividend;
    const remainder = dividend % divisor;
    return (remainder !== 0 && remainder < 0 !== divisor < 0 ? remainder + divisor : remainder) + 0;
  }
  const [a, b] = [toBigInt(dividend), toBigInt(divisor)];
  if (b === 0n) return fromBigInt(a);
  const remainder = a % b;
  return fromBigInt(remainder !== 0n && remainder < 0n !== b < 0n ? remainder + b : remainder);
}

export function divideModulo(dividend: Value, divisor: Value): Value {
  return [0, divide(dividend, divisor), modulo(dividend, divisor)];
}

export function compare(left: Value, right: Value): Data {
  if (typeof left === "number" && typeof right === "number") {
    if (left < right) return less;
    return left > right ? greater : equal;
  }
  const [a, b] = [toBigInt(left), toBigInt(right)];
  if (a < b) return less;
  return a > b ? greater : equal;
}

export function equalInt(left: Value, right: Value): Value {
  return left === right;
}

/** Runs Euclid's algorithm with `modulo`, so the result has the sign of the last divisor. */
export function greatestCommonDivisor(left: Value, right: Value): Value {
  let [a, b] = [left, right];
  while (b !== 0) [a, b] = [b, modulo(a, b)];
  return a;
}

/** Shifts left by `shiftCount` bits, or right when it is negative. */
export function shiftLeft(value: Value, shiftCount: Value): Value {
  if (typeof value === "number" && typeof shiftCount === "number" && shiftCount >= 0) {
    const shifted = value * 2 ** shiftCount;
    if (isSafe(shifted)) return shifted;
    if (value === 0) return 0;
  }
  const bitCount = toBigInt(shiftCount);
  return fromBigInt(bitCount < 0n ? toBigInt(value) >> -bitCount : toBigInt(value) << bitCount);
}

/** Shifts right, rounding toward negative infinity. Shifts left when `shiftCount` is negative. */
export function shiftRight(value: Value, shiftCount: Value): Value {
  if (isInt32(value) && typeof shiftCount === "number" && shiftCount >= 0 && shiftCount < 32) {
    return value >> shiftCount;
  }
  return shiftLeft(value, subtract(0, shiftCount));
}

export function bitAnd(left: Value, right: Value): Value {
  if (isInt32(left) && isInt32(right)) return left & right;
  return fromBigInt(toBigInt(left) & toBigInt(right));
}

export function bitOr(left: Value, right: Value): Value {
  if (isInt32(left) && isInt32(right)) return left | right;
  return fromBigInt(toBigInt(left) | toBigInt(right));
}

export function bitXor(left: Value, right: Value): Value {
  if (isInt32(left) && isInt32(right)) return left ^ right;
  return fromBigInt(toBigInt(left) ^ toBigInt(right));
}

function isInt32(value: Value): value is number {
  return typeof value === "number" && (value | 0) === value;
}

export function bitNot(value: Value): Value {
  return subtract(-1, value);
}

/** Counts how many bits differ from the sign bit. */
export function populationCount(value: Value): Value {
  const exact = toBigInt(value);
  const bits = (exact < 0n ? ~exact : exact).toString(2);
  return bits.length - bits.replaceAll("1", "").length;
}

/** Parses decimal digits with an optional sign. Returns `None` for any other text. */
export function parseInteger(text: string): Value {
  return /^[+-]?[0-9]+$/.test(text) ? some(fromBigInt(BigInt(text))) : none;
}
