import * as z from "zod/mini";

/** A domain integer of any size. */
export const integer = z
  .string()
  .check(z.regex(/^(0|-?[1-9]\d*)$/, "an integer as a decimal string"));

export const count = z.int().check(z.nonnegative());

/** A count of any size, as decimal text. */
export const bigCount = z
  .string()
  .check(z.regex(/^(0|[1-9]\d*)$/, "a non-negative integer as a decimal string"));

/** An input file and its digest. */
export const file = z.strictObject({
  path: z.string(),
  sha256: z.string().check(z.regex(/^[0-9a-f]{64}$/, "64 lowercase hex digits")),
});
