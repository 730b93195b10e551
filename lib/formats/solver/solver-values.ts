import * as z from "zod/mini";

/** An integer of any size, such as an amount, as a decimal string. */
export const integerSchema = z
  .string()
  .check(z.regex(/^(0|-?[1-9]\d*)$/, "an integer as a decimal string"));

export const countSchema = z.int().check(z.nonnegative());

/** A count of any size, as decimal text. */
export const bigCountSchema = z
  .string()
  .check(z.regex(/^(0|[1-9]\d*)$/, "a non-negative integer as a decimal string"));

/** An input file and its digest. */
export const inputFileSchema = z.strictObject({
  path: z.string(),
  sha256: z.string().check(z.regex(/^[0-9a-f]{64}$/, "64 lowercase hex digits")),
});
