import * as z from "zod";
import { toCanonicalJson } from "../json/canonical-json.ts";
import { currencySchema, dateSchema, idSchema } from "./ledger-values.ts";
import { minorSumSchema } from "./minor.ts";

/** A transfer of an amount from one member to another. */
const transferSchema = z.strictObject({
  from: idSchema,
  fromName: z.string().nullable(),
  to: idSchema,
  toName: z.string().nullable(),
  currency: currencySchema,
  minor: minorSumSchema,
});

/** The payments that members actually made to each other. Reversed settlements and write-offs are not included. */
export const paidSchema = z.strictObject({
  schema: z.literal("evenly.paid/1"),
  asOf: dateSchema.nullable(),
  groups: z.array(
    z.strictObject({
      group: idSchema,
      name: z.string().nullable(),
      paid: z.array(transferSchema),
    }),
  ),
});

/** A plan of payments that would bring every balance to zero. */
export const settleUpSchema = z.strictObject({
  schema: z.literal("evenly.settle-up/1"),
  groups: z.array(
    z.strictObject({
      group: idSchema,
      name: z.string().nullable(),
      plans: z.array(
        z.strictObject({
          currency: currencySchema,
          /**
           * With `exact`, the plan is proven to have the fewest payments. With `greedy`, the group has too many people
           * for an exhaustive search.
           */
          method: z.enum(["exact", "greedy"]),
          /** Subgroups whose balances sum to zero. Each needs one payment fewer than it has members. */
          parts: z.array(
            z.strictObject({ members: z.array(idSchema), payments: z.array(transferSchema) }),
          ),
        }),
      ),
    }),
  ),
});

export type MemberTransfer = z.output<typeof transferSchema>;
export type PaidReport = z.output<typeof paidSchema>;
export type SettleUpReport = z.output<typeof settleUpSchema>;

export function encodePaid(paid: PaidReport): string {
  return toCanonicalJson(z.encode(paidSchema, paid));
}

export function encodeSettleUp(plans: SettleUpReport): string {
  return toCanonicalJson(z.encode(settleUpSchema, plans));
}
