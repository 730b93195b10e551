import * as z from "zod";
import { toCanonicalJson } from "../json/canonical-json.ts";
import { currencySchema, dateSchema, idSchema } from "./ledger-values.ts";
import { minorSumSchema } from "./minor.ts";

const entryNumberSchema = z.int().min(1);

const memberChangeSchema = z.strictObject({
  member: idSchema,
  name: z.string(),
  currency: currencySchema,
  /** Positive: the member paid for the group. Negative: the member's share. */
  minor: minorSumSchema,
});

/** The log entries of each group, newest first. */
export const logSchema = z.strictObject({
  schema: z.literal("evenly.log/1"),
  groups: z.array(
    z.strictObject({
      group: idSchema,
      name: z.string(),
      entries: z.array(
        z.strictObject({
          /** The entry's number within its group. */
          number: entryNumberSchema,
          date: dateSchema,
          text: z.string(),
          // The amount that each member paid or owes.
          parts: z.array(memberChangeSchema),
          // The number of the entry that this one reverses, if any.
          undoes: entryNumberSchema.nullable(),
          undoneBy: entryNumberSchema.nullable(),
          // Whether the entry is in effect: it is not a reversal, and it has not been reversed.
          stands: z.boolean(),
        }),
      ),
    }),
  ),
});

/** A member's balance in each currency, with the entries that add up to it. */
export const balanceExplanationSchema = z.strictObject({
  schema: z.literal("evenly.why/1"),
  balances: z.array(
    memberChangeSchema.extend({
      group: idSchema,
      groupName: z.string(),
      parts: z.array(
        z.strictObject({
          entry: entryNumberSchema,
          date: dateSchema,
          text: z.string(),
          minor: minorSumSchema,
        }),
      ),
    }),
  ),
});

export function encodeLog(log: z.output<typeof logSchema>): string {
  return toCanonicalJson(z.encode(logSchema, log));
}

export function encodeBalanceExplanation(
  explanation: z.output<typeof balanceExplanationSchema>,
): string {
  return toCanonicalJson(z.encode(balanceExplanationSchema, explanation));
}
