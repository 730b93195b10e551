import * as z from "zod";
import { canonicalText } from "../json/canonical-json.ts";
import { currencySchema, dateSchema, idSchema } from "./ledger-values.ts";
import { wholeSchema } from "./minor.ts";

const numberSchema = z.int().min(1);

const partSchema = z.strictObject({
  member: idSchema,
  name: z.string(),
  currency: currencySchema,
  /** Positive: the member gave to the group. Negative: the member used. */
  minor: wholeSchema,
});

/** What happened in each group, the newest first. */
export const logSchema = z.strictObject({
  schema: z.literal("evenly.log/1"),
  groups: z.array(
    z.strictObject({
      group: idSchema,
      name: z.string(),
      entries: z.array(
        z.strictObject({
          /** Counts within the group. */
          number: numberSchema,
          date: dateSchema,
          text: z.string(),
          parts: z.array(partSchema),
          undoes: numberSchema.nullable(),
          undoneBy: numberSchema.nullable(),
          stands: z.boolean(),
        }),
      ),
    }),
  ),
});

/** What a member's balances are made of: in each currency entries that add up to it. */
export const whySchema = z.strictObject({
  schema: z.literal("evenly.why/1"),
  balances: z.array(
    partSchema.extend({
      group: idSchema,
      groupName: z.string(),
      parts: z.array(
        z.strictObject({
          entry: numberSchema,
          date: dateSchema,
          text: z.string(),
          minor: wholeSchema,
        }),
      ),
    }),
  ),
});

export function encodeLog(log: z.output<typeof logSchema>): string {
  return canonicalText(z.encode(logSchema, log));
}

export function encodeWhy(why: z.output<typeof whySchema>): string {
  return canonicalText(z.encode(whySchema, why));
}
