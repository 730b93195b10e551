import type { External, Fn, Value } from "../../tree/value.ts";
import { none, some } from "../../tree/value.ts";
import { fromBigInt, toBigInt } from "../int.ts";
import { asFloat, asIntArgument, asString, defineExternals } from "./arguments.ts";
import { floatFromBits, floatFromText, floatToBits, floatToText } from "./float64-text.ts";
import { integralFloatToInt, roundToEven } from "./int64.ts";

/**
 * The native functions of Bosatsu/Num/Float64. Those that IEEE 754 does not specify exactly (sin, exp,
 * pow and the like) may differ between JavaScript engines.
 */
export const float64Externals: ReadonlyMap<string, External> = defineExternals({
  abs: liftUnary(Math.abs),
  acos: liftUnary(Math.acos),
  asin: liftUnary(Math.asin),
  atan: liftUnary(Math.atan),
  atan2: liftBinary(Math.atan2),
  ceil: liftUnary(Math.ceil),
  copy_sign: liftBinary((magnitude, sign) =>
    isNegative(magnitude) === isNegative(sign) || Number.isNaN(magnitude) ? magnitude : -magnitude,
  ),
  cos: liftUnary(Math.cos),
  cosh: liftUnary(Math.cosh),
  exp: liftUnary(Math.exp),
  floor: liftUnary(Math.floor),
  hypot: liftBinary(Math.hypot),
  log: liftUnary(Math.log),
  log10: liftUnary(Math.log10),
  pow: liftBinary((base, exponent) => base ** exponent),
  sin: liftUnary(Math.sin),
  sinh: liftUnary(Math.sinh),
  sqrt: liftUnary(Math.sqrt),
  tan: liftUnary(Math.tan),
  tanh: liftUnary(Math.tanh),
  is_nan: (value) => Number.isNaN(asFloat(value)),
  is_infinite: (value) => Math.abs(asFloat(value)) === Number.POSITIVE_INFINITY,
  float64_to_String: (value) => floatToText(asFloat(value)),
  string_to_Float64: (text) => {
    const parsed = floatFromText(asString(text));
    return parsed === undefined ? none : some(parsed);
  },
  int_to_Float64: (value) => Number(asIntArgument(value)),
  float64_to_Int: (value) => {
    const float = asFloat(value);
    return Number.isFinite(float) ? some(integralFloatToInt(roundToEven(float))) : none;
  },
  float64_bits_to_Int: (value) => fromBigInt(floatToBits(asFloat(value))),
  int_bits_to_Float64: (bits) => floatFromBits(toBigInt(bits)),
  float32_bits_to_Float64: (bits) => {
    const view = new DataView(new ArrayBuffer(4));
    view.setUint32(0, Number(BigInt.asUintN(32, toBigInt(bits))));
    return view.getFloat32(0);
  },
  float64_to_float32_bits: (value) => {
    const float = asFloat(value);
    if (Number.isNaN(float)) return 0x7fc0_0000;
    const view = new DataView(new ArrayBuffer(4));
    view.setFloat32(0, float);
    return view.getUint32(0);
  },
});

function liftUnary(fn: (value: number) => number): Fn {
  return (value: Value) => fn(asFloat(value));
}

function liftBinary(fn: (left: number, right: number) => number): Fn {
  return (left: Value, right: Value) => fn(asFloat(left), asFloat(right));
}

function isNegative(value: number): boolean {
  return value < 0 || Object.is(value, -0);
}
