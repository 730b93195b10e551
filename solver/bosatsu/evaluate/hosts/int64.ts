import type { External, Fn, Value } from "../../tree/value.ts";
import { none, some } from "../../tree/value.ts";
import * as int from "../int.ts";
import { asFloat, asIntArgument, defineExternals } from "./arguments.ts";

/**
 * The native functions of Bosatsu/Num/Int64. An Int64 is represented like the Int of the same value, so
 * conversion is free and small values stay JavaScript numbers.
 */
export const int64Externals: ReadonlyMap<string, External> = defineExternals({
  min_i64: -(2n ** 63n),
  max_i64: 2n ** 63n - 1n,
  int_to_Int64: (value) => (wrapToInt64(value) === value ? some(value) : none),
  int_low_bits_to_Int64: (value) => wrapToInt64(value),
  int64_to_Int: (value) => value,
  int64_to_Float64: (value) => Number(value),
  float64_to_Int64: (value) => roundToInt64(asFloat(value)),
  add_Int64: withWrapping(int.add),
  sub_Int64: withWrapping(int.subtract),
  mul_Int64: withWrapping(int.multiply),
  div_Int64: withWrapping(int.divide),
  mod_Int64: int.modulo,
  and_Int64: int.bitAnd,
  or_Int64: int.bitOr,
  xor_Int64: int.bitXor,
  not_Int64: int.bitNot,
  shift_left_Int64: (value, shiftCount) => shift(value, asIntArgument(shiftCount), int.shiftRight),
  shift_right_Int64: (value, shiftCount) =>
    shift(value, -asIntArgument(shiftCount), int.shiftRight),
  shift_right_unsigned_Int64: (value, shiftCount) =>
    shift(value, -asIntArgument(shiftCount), (bits, bitCount) =>
      int.shiftRight(toUnsigned(bits), bitCount),
    ),
  popcount_Int64: (value) => int.populationCount(toUnsigned(value)),
  cmp_Int64: int.compare,
  eq_Int64: int.equalInt,
});

/** Wraps an Int to 64 bits, in two's complement. */
function wrapToInt64(value: Value): Value {
  return typeof value === "bigint" ? int.fromBigInt(BigInt.asIntN(64, value)) : value;
}

function withWrapping(fn: (left: Value, right: Value) => Value): Fn {
  return (left: Value, right: Value) => wrapToInt64(fn(left, right));
}

/** Returns the low 64 bits as a number that is not negative. */
function toUnsigned(value: Value): Value {
  return typeof value === "number" && value >= 0
    ? value
    : int.fromBigInt(BigInt.asUintN(64, int.toBigInt(value)));
}

/** Shifts left when `shiftCount` is positive, and otherwise shifts right with `shiftRight`. */
function shift(
  value: Value,
  shiftCount: number | bigint,
  shiftRight: (value: Value, bitCount: number) => Value,
): Value {
  if (shiftCount >= 64) return 0;
  if (shiftCount > 0) return wrapToInt64(int.shiftLeft(value, Number(shiftCount)));
  // Shifting right by more than 64 bits leaves only the sign.
  return shiftCount === 0
    ? value
    : wrapToInt64(shiftRight(value, shiftCount < -64 ? 64 : -Number(shiftCount)));
}

/** Rounds half to even, and returns `None` if the result needs more than 64 bits. */
function roundToInt64(value: number): Value {
  const rounded = roundToEven(value);
  return rounded >= -(2 ** 63) && rounded < 2 ** 63 ? some(integralFloatToInt(rounded)) : none;
}

/** Rounds to the nearest integer, with ties to even, as IEEE 754 does. */
export function roundToEven(value: number): number {
  const below = Math.floor(value);
  const fraction = value - below;
  if (fraction < 0.5) return below;
  return fraction > 0.5 || below % 2 !== 0 ? below + 1 : below;
}

/** Converts an integral Float64 to an Int. */
export function integralFloatToInt(value: number): Value {
  return Number.isSafeInteger(value) ? value + 0 : int.fromBigInt(BigInt(value));
}
