import type { Session } from "../store/database.ts";
import { getText } from "../store/row.ts";
import { CALL_RECORD_TYPE, NO_GROUP } from "./relay.ts";

// `evenly apply` writes a file in several transactions. Each stores a record with the command's id, so that one `undo`
// reverses them all, even if the command was interrupted. As a call record, it reaches no consumer.

/** Derives the id of a transaction's record from SQL for its epoch and its id, with a space between them. */
const buildRecordId = (transaction: string) =>
  `encode(substr(sha256(convert_to('apply ' || ${transaction}, 'UTF8')), 1, 16), 'hex')::uuid`;

/** Records that the session's transaction is a part of this command. */
export async function writeApplyRecord(session: Session, command: string): Promise<void> {
  await session.query(
    `with stored as (
       insert into outbox (event_id, group_id, event_type, payload)
       values (
         ${buildRecordId("current_relay_epoch() || ' ' || pg_current_xact_id()")},
         $1::uuid, $2, jsonb_build_object('apply', $3::text))
       on conflict (event_id) do nothing
       returning event_id, group_id, written_at
     )
     insert into deliveries select * from stored`,
    [NO_GROUP, CALL_RECORD_TYPE, command],
  );
}

/** Returns the command of each of these transactions that an `apply` ran. */
export async function readApplyCommands(
  session: Session,
  transactions: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const rows = await session.query(
    `select listed.transaction, o.payload ->> 'apply' as command
     from unnest($1::text[]) as listed (transaction)
     cross join lateral (
       select payload from outbox where event_id = ${buildRecordId("listed.transaction")} offset 0
     ) as o`,
    [transactions],
  );
  return new Map(rows.map((row) => [getText(row, "transaction"), getText(row, "command")]));
}
