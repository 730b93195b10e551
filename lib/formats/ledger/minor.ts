import * as z from "zod";
import { markAmounts } from "../json/amount-marks.ts";

/**
 * An amount in minor units of its currency (ISO 4217): cents, yen, fils. It is a signed, exact integer. Both it and
 * its negation fit an int64, so that every journal can be reversed.
 */
export type Minor = bigint & { readonly __brand: "Minor" };

/** The largest amount. The smallest amount is its negation, which is one greater than the minimum of an int64. */
export const MINOR_MAX = 9_223_372_036_854_775_807n;

/** Returns whether a whole number is within the range of an amount. */
export function isMinor(value: bigint): value is Minor {
  return value <= MINOR_MAX && value >= -MINOR_MAX;
}

/** Converts an integer to an amount. Throws if it is out of range, which `isMinor` tests. */
export function toMinor(value: bigint): Minor {
  if (isMinor(value)) return value;
  throw new RangeError(`${value} minor units do not fit an int64 that can be negated`);
}

const integerExpected =
  'a whole number as text, such as "48000" or "-5" (a JSON number loses digits past 2^53)';

/** The canonical text of an integer: no plus sign, no leading zero, no -0, no grouping. */
const integerTextSchema = z
  .string({ error: integerExpected })
  .regex(/^(?:0|-?[1-9][0-9]*)$/, { error: integerExpected });

/** An integer of any size, encoded in JSON as a decimal string. */
export const bigIntSchema = z.codec(integerTextSchema, z.bigint(), {
  decode: (text) => BigInt(text),
  encode: (integer) => integer.toString(),
});

/** A sum of amounts, which can be beyond the range of one. */
export const minorSumSchema = markAmounts(bigIntSchema.clone(), "amount");

/** An amount in minor units, encoded in JSON as a decimal string. */
export const minorSchema = z.codec(
  integerTextSchema,
  z.custom<Minor>((value) => typeof value === "bigint" && isMinor(value), {
    error: `minor units between ${-MINOR_MAX} and ${MINOR_MAX}`,
  }),
  {
    decode: (text, context) => {
      const integer = BigInt(text);
      if (isMinor(integer)) return integer;
      context.issues.push({
        code: "custom",
        input: text,
        message: `minor units between ${-MINOR_MAX} and ${MINOR_MAX}, the range of an int64`,
      });
      return z.NEVER;
    },
    encode: (minor) => minor.toString(),
  },
);
markAmounts(minorSchema, "amount");
