import { randomUUID } from "node:crypto";
import type { Client } from "../../types.ts";
import {
  type Internals,
  markAsSilent,
  type TransactionEnds,
  watchTransactions,
} from "./transaction-ends.ts";

/**
 * Identifies a connection's transaction by its start, in microseconds. No savepoint or setting changes that, and unlike
 * a transaction id, it holds back no consumer.
 */
export const IDENTITY_SQL = "extract(epoch from pg_catalog.transaction_timestamp())::text";

/** A setting that ends with its transaction. It stands in for the identity until a ledger's first call reads that. */
export const MARK_SETTING = "evenly.mark";

/** A transaction as `join` saw it. */
export type MarkedTransaction = {
  /** The marks that any `join` has set in this transaction. Empty if it had failed, or none was open. */
  readonly marks: ReadonlySet<string>;
  readonly ends: TransactionEnds | undefined;
};

const marksByClient = new WeakMap<Client, Set<string>>();

/**
 * Marks the transaction that is open after the queries that the client has been given so far. It never rejects. A
 * `select` would take the transaction's snapshot before the application has set its level or taken its locks.
 */
export async function markTransaction(client: Client & Internals): Promise<MarkedTransaction> {
  const mark = randomUUID();
  const liveEnds = watchTransactions(client);
  let ends: TransactionEnds | undefined;
  // In a pipeline, the replies to later queries can be counted before this query's promise settles.
  const copyEnds = ({ fields }: { readonly fields: readonly unknown[] }) => {
    if (fields[0] === mark) ends = liveEnds && { ...liveEnds };
  };
  client.connection?.prependListener?.("dataRow", copyEnds);
  try {
    // `show` fails for a setting that the session has never set.
    const replies: unknown = await client.query({
      text: `savepoint evenly_mark; set local ${MARK_SETTING} = ''; rollback to evenly_mark; release evenly_mark;
        show ${MARK_SETTING}; set local ${MARK_SETTING} = '${mark}'; show ${MARK_SETTING}`,
    });
    if (ends === undefined) markAsSilent(client);
    const [previous] = Object.values<string>(Object(replies).at(-3).rows[0]);
    const known = marksByClient.get(client);
    const marks = known?.has(previous ?? "") ? known : new Set<string>();
    marksByClient.set(client, marks.add(mark));
    return { marks, ends };
  } catch {
    // The ledger's first call meets the same error, or is closed.
    return { marks: new Set(), ends: liveEnds && { ...liveEnds } };
  } finally {
    client.connection?.removeListener?.("dataRow", copyEnds);
  }
}
