// A dump and a logical replica insert each row again, so its xmin comes from this server's transaction counter, while
// its columns keep the ids of another. pg_upgrade and physical copies keep both the rows and the counter.

export const NEXT_XID_SQL = "pg_snapshot_xmax(pg_current_snapshot())";

/** An id above that of every running transaction. */
const BOUND_SQL = `(${NEXT_XID_SQL}::text::bigint + 1000000000)`;

/** Returns the transaction that stored a row here: its xmin, widened to 64 bits. It is never too low. */
const buildStoredBy = (row: string) =>
  `(${BOUND_SQL} - ((${BOUND_SQL} - ${row}.xmin::text::bigint) & 4294967295))`;

/** Whether the event `o` was copied while the counter was behind it. A savepoint's id is above its transaction's. */
export const IS_COPIED_EVENT_SQL = `o.epoch = (select current_relay_epoch())
  and ${buildStoredBy("o")} < o.inserted_xid::text::bigint`;

/**
 * Returns the newest transaction id of the current epoch in the checkpoint `c`, or null. Only a backup reads a ledger
 * without positions, which migration 0018 adds.
 */
export function buildCheckpointXid(hasPositions: boolean): string {
  const select = (epoch: string, xid: string) =>
    `case when c.${epoch} = (select max(epoch) from relay_epochs) then c.${xid} end`;
  const byTransaction = select("epoch", "inserted_xid");
  return hasPositions
    ? `greatest(${byTransaction}, ${select("position_epoch", "position_xid")})`
    : byTransaction;
}

/**
 * Returns the condition that the checkpoint `c` was copied while the counter was behind it, so that newer events may
 * lie before it. A consumer always saves its checkpoint in a transaction above its position.
 */
export function buildIsCopiedCheckpoint(hasPositions = true): string {
  return `coalesce(${buildStoredBy("c")} <= (${buildCheckpointXid(hasPositions)})::text::bigint, false)`;
}
