import * as z from "zod/mini";
import { markAmounts } from "../json/amount-marks.ts";

const integerText = z.regex(/^(0|-?[1-9]\d*)$/, "an integer as a decimal string");

/** An integer of any size, as a decimal string. */
export const integerSchema = z.string().check(integerText);

/** An amount as such an integer. It leaves out as many decimals as the document's `scale` says. */
export const amountSchema = markAmounts(z.string().check(integerText), "amount");

/** The input of an operation. */
export const operationInputSchema = markAmounts(z.json(), "input");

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
