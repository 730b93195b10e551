import * as z from "zod";
import { toCanonicalJson } from "../json/canonical-json.ts";

const count = z.int().min(0);
const milliseconds = z.number().min(0).nullable();

/** How far the relay is behind and what holds it back, at one moment by the server's clock. */
export const statusSchema = z.strictObject({
  schema: z.literal("evenly.status/1"),
  /** The number of undelivered outbox rows, and the age of the oldest. */
  undelivered: count,
  oldestMs: milliseconds,
  /** The numbers of events that await a retry, and of parked events. */
  waiting: count,
  parked: count,
  epoch: z.int().min(1),
  /** The oldest running transaction id, below which rows are delivered, and the next transaction id. */
  oldestRunning: z.string(),
  next: z.string(),
  /** The running transactions that have an id, in any database of the cluster, oldest first. */
  holders: z.array(
    z.strictObject({
      pid: z.int().nullable(),
      /** The name of a prepared transaction, which has no process. */
      prepared: z.string().nullable(),
      database: z.string().nullable(),
      user: z.string().nullable(),
      application: z.string().nullable(),
      state: z.string().nullable(),
      query: z.string().nullable(),
      sinceMs: milliseconds,
    }),
  ),
});

export type RelayStatus = z.output<typeof statusSchema>;

export function encodeStatus(status: RelayStatus): string {
  return toCanonicalJson(z.encode(statusSchema, status));
}
