import type { Row, Session } from "./database.ts";
import { getBoolean } from "./row.ts";

// A primary shows a commit that its synchronous standbys lack, if the wait for them was interrupted. A write that finds
// its work done must therefore wait too, but PostgreSQL waits only at the commit of a transaction that has written.

/** A column that says whether commits wait for standbys. Add it to an existing statement, to save a round trip. */
export const HAS_STANDBYS_COLUMN =
  "current_setting('synchronous_standby_names') <> '' and not pg_is_in_recovery() as has_standbys";

/** Reads `HAS_STANDBYS_COLUMN`. */
export function getHasStandbys(row: Row): boolean {
  return getBoolean(row, "has_standbys");
}

/** Makes the transaction's commit wait until the standbys have every earlier commit, by writing a row and undoing that. */
export function makeCommitWait(session: Session): Promise<void> {
  return session.script(`
    savepoint evenly_standbys;
    insert into deliveries values (gen_random_uuid(), gen_random_uuid(), now());
    rollback to evenly_standbys; release evenly_standbys`);
}
