import type { Row, Session } from "./database.ts";
import { getBoolean, getOnlyRow } from "./row.ts";

// A primary shows a commit that its synchronous standbys lack, if the wait for them was interrupted. A write that finds
// its work done must therefore wait too, but PostgreSQL waits only at the commit of a transaction that has written.

/** A column that says whether commits wait for standbys. Add it to an existing statement, to save a round trip. */
export const HAS_STANDBYS_COLUMN =
  "current_setting('synchronous_standby_names') <> '' and current_setting('in_hot_standby') = 'off' as has_standbys";

/** Reads `HAS_STANDBYS_COLUMN`. */
export function getHasStandbys(row: Row): boolean {
  return getBoolean(row, "has_standbys");
}

const writeAndUndoSql = `
  savepoint evenly_standbys;
  insert into deliveries values (gen_random_uuid(), gen_random_uuid(), now());
  rollback to evenly_standbys; release evenly_standbys`;

/** A read-only transaction can still write a message to the WAL. Others do not, because logical decoding can show it. */
const writeMessageSql = "select pg_logical_emit_message(true, 'evenly', '')";

/** Makes the transaction's commit wait until the standbys have every earlier commit, by a write that changes no data. */
export async function makeCommitWait(session: Session): Promise<void> {
  const rows = await session.query(
    "select current_setting('transaction_read_only') = 'on' as is_read_only",
  );
  const isReadOnly = getBoolean(getOnlyRow(rows), "is_read_only");
  await session.script(isReadOnly ? writeMessageSql : writeAndUndoSql);
}
