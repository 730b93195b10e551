import * as z from "zod";
import { toCanonicalJson } from "../json/canonical-json.ts";

const count = z.int().min(0);

/** The event counts of one run of the relay, which delivers events from the outbox to the ledger. */
export const relaySchema = z.strictObject({
  schema: z.literal("evenly.relay/1"),
  /** Rows of the outbox that were read. */
  read: count,
  applied: count,
  /** Events that were skipped because they had already been processed. */
  known: count,
  /** Events that were still awaiting a retry when the run ended. */
  waiting: count,
  // Events that could not be applied and were set aside for manual attention.
  parked: count,
});

export type RelayReport = z.output<typeof relaySchema>;

export function encodeRelay(report: RelayReport): string {
  return toCanonicalJson(z.encode(relaySchema, report));
}
