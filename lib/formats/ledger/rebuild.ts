import * as z from "zod";
import { toCanonicalJson } from "../json/canonical-json.ts";
import { currencySchema, idSchema } from "./ledger-values.ts";
import { bigIntSchema } from "./minor.ts";

/**
 * A row of the balances table that disagreed with its postings. Null means that there was no row before, or must be
 * none after. Equal amounts mean that only the row's last journal was wrong.
 */
const changedBalanceSchema = z.strictObject({
  group: idSchema,
  member: idSchema,
  currency: currencySchema,
  before: bigIntSchema.nullable(),
  after: bigIntSchema.nullable(),
  lastJournal: z.strictObject({ before: idSchema.nullable(), after: idSchema.nullable() }),
});

export const rebuildSchema = z.strictObject({
  schema: z.literal("evenly.rebuild/1"),
  /** The number of groups whose balances were recomputed. */
  groups: z.int().min(0),
  /** The number of rows that the table now holds for them. */
  rows: z.int().min(0),
  changed: z.array(changedBalanceSchema),
});

export type ChangedBalance = z.output<typeof changedBalanceSchema>;
export type RebuildReport = z.output<typeof rebuildSchema>;

export function encodeRebuild(rebuild: RebuildReport): string {
  return toCanonicalJson(z.encode(rebuildSchema, rebuild));
}
