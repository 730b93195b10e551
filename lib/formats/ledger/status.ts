import * as z from "zod";
import { toCanonicalJson } from "../json/canonical-json.ts";

const count = z.int().min(0);
const milliseconds = z.number().min(0).nullable();

const consumerSchema = z.strictObject({
  /** The name that was passed to `consume`, or `ledger` for the relay. */
  name: z.string(),
  /** The number of events that the consumer has yet to receive. With a copied checkpoint, it will receive all again. */
  lag: count,
  /** The age of the oldest of these events. */
  oldestMs: milliseconds,
  /** Whether the checkpoint was copied from another server, which stops the consumer until `relay rebase`. */
  isCopied: z.boolean(),
});

export type ConsumerStatus = z.output<typeof consumerSchema>;

/**
 * A snapshot of how far the relay (which delivers outbox events) is behind, and of the transactions that delay it.
 * Times are measured with the server's clock.
 */
export const statusSchema = z.strictObject({
  schema: z.literal("evenly.status/1"),
  /** The number of undelivered outbox rows, and the age of the oldest. */
  undelivered: count,
  oldestMs: milliseconds,
  /**
   * The number of events that await a retry, and the number that were parked (set aside because they could not be
   * applied).
   */
  waiting: count,
  parked: count,
  epoch: z.int().min(1),
  /**
   * The id of the oldest running transaction, and the next id to be assigned. Only rows written by transactions older
   * than `oldestRunning` can be delivered.
   */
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
  /** The consumers that have saved a checkpoint, by name. Absent before 0.15.0. */
  consumers: z.array(consumerSchema).optional(),
});

export type RelayStatus = z.output<typeof statusSchema>;

export function encodeStatus(status: RelayStatus): string {
  return toCanonicalJson(z.encode(statusSchema, status));
}
