import type { Client } from "../../types.ts";
import { type TransactionEnds, watchTransactions } from "./transaction-ends.ts";

/**
 * Identifies a connection's transaction by its start, in microseconds. No savepoint or setting changes that, and unlike
 * a transaction id, it holds back no consumer.
 */
export const IDENTITY_SQL = "extract(epoch from pg_catalog.transaction_timestamp())::text";

/** A transaction as it was last seen. `id` is undefined if it had failed. */
export type SeenTransaction = {
  readonly id: string | undefined;
  readonly ends: TransactionEnds | undefined;
};

/** Identifies the transaction that is open after the queries that the client has been given so far. It never rejects. */
export async function identifyTransaction(client: Client): Promise<SeenTransaction> {
  const ends = watchTransactions(client);
  let id: string | undefined;
  try {
    id = Object(await client.query({ text: `select ${IDENTITY_SQL} as id` })).rows[0].id;
  } catch {
    // The ledger's first call meets the same error, and reports it.
  }
  return { id, ends: ends && { ...ends } };
}
