import * as z from "zod";
import { toCanonicalJson } from "../json/canonical-json.ts";
import { currencySchema, dateSchema, idSchema, instantSchema } from "./ledger-values.ts";
import { minorSumSchema } from "./minor.ts";

export const balancesSchema = z.strictObject({
  schema: z.literal("evenly.balances/1"),
  /** Only entries dated up to this day count. Null means all entries. */
  asOf: dateSchema.nullable(),
  /** Only entries recorded up to this time count. Null means all entries. */
  recordedUntil: instantSchema.nullable(),
  groups: z.array(
    z.strictObject({
      group: idSchema,
      name: z.string().nullable(),
      balances: z.array(
        z.strictObject({
          member: idSchema,
          name: z.string().nullable(),
          currency: currencySchema,
          /** Positive: the group owes the member. Negative: the member owes the group. */
          minor: minorSumSchema,
        }),
      ),
    }),
  ),
});

export type Balances = z.output<typeof balancesSchema>;

export function encodeBalances(balances: Balances): string {
  return toCanonicalJson(z.encode(balancesSchema, balances));
}
