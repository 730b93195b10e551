import * as z from "zod";
import { toCanonicalJson } from "../json/canonical-json.ts";
import { currencySchema, idSchema } from "./ledger-values.ts";
import { minorSumSchema } from "./minor.ts";

/**
 * A row of the balances table that disagreed with its postings. `before` is null if the row was missing, and `after`
 * is null if the row should not exist. If the two amounts are equal, only the row's reference to its last journal was
 * wrong.
 */
const changedBalanceSchema = z.strictObject({
  group: idSchema,
  member: idSchema,
  currency: currencySchema,
  before: minorSumSchema.nullable(),
  after: minorSumSchema.nullable(),
  lastJournal: z.strictObject({ before: idSchema.nullable(), after: idSchema.nullable() }),
});

export const rebuildSchema = z.strictObject({
  schema: z.literal("evenly.rebuild/1"),
  /** The number of groups whose balances were recomputed. */
  groups: z.int().min(0),
  /** The number of balance rows that those groups have after the rebuild. */
  rows: z.int().min(0),
  changed: z.array(changedBalanceSchema),
});

export type ChangedBalance = z.output<typeof changedBalanceSchema>;
export type RebuildReport = z.output<typeof rebuildSchema>;

export function encodeRebuild(rebuild: RebuildReport): string {
  return toCanonicalJson(z.encode(rebuildSchema, rebuild));
}
