import type { Event } from "@receipts/formats/ledger/events.ts";
import { inMessage } from "@receipts/formats/text/message-text.ts";
import { failed } from "../api/result.ts";
import { readEvent } from "../delivery/relay.ts";
import { done } from "../outcome.ts";
import type { Row } from "../store/database.ts";
import { textOf, textOrNull, wholeOf, wholeOrNull } from "../store/row.ts";
import type { Result } from "../types.ts";
import { findName, type Named } from "./find-name.ts";
import type { WriteContext } from "./record-entry.ts";

/** A log entry and its event. */
export type Past = { readonly number: bigint; readonly event: Event; readonly isByTitle: boolean };

/** An edit makes two journals, and the log shows the number of the second: both numbers here are the log's. */
const entryQuery = `
  select
    j.sequence, o.payload::text as payload,
    (select max(same.sequence)
     from journals as r
     join journals as same
       on same.group_id = r.group_id and same.event_id = r.event_id
         and same.sequence between r.sequence and r.sequence + 1
     where r.reverses = j.journal_id) as undone_by
  from journals as chosen
  join journals as j
    on j.group_id = chosen.group_id and j.event_id = chosen.event_id
      and j.sequence between chosen.sequence and chosen.sequence + 1
  left join outbox as o on o.event_id = j.event_id
  where chosen.group_id = $1::uuid and chosen.sequence = $2::bigint
  order by j.sequence desc
  limit 1`;

/** Expenses that stand, the newest first. */
const titlesQuery = `
  select j.sequence, j.event_date as date, coalesce(v.title, o.payload ->> 'title') as title
  from journals as j
  left join expense_versions as v on v.event_id = j.event_id
  left join outbox as o on o.event_id = j.event_id
  where j.group_id = $1::uuid and j.kind = 'EXPENSE'
    and not exists (select from journals as r where r.reverses = j.journal_id)
  order by j.sequence desc`;

/** Finds an entry by its number or title. Refuses an entry that was edited or reversed. */
export async function findPast(context: WriteContext, typed: string): Promise<Result<Past>> {
  const { session, group } = context;
  const digits = /^\s*#?(\d{1,18})\s*$/.exec(typed)?.[1];
  const number = digits ?? (await numberOf(context, typed));
  if (typeof number !== "string") return number;
  const [row] = await session.query(entryQuery, [group.id, number]);
  if (row === undefined) {
    return failed("no_entry", `${group.name} has no entry ${number}: \`evenly log\` lists them`);
  }
  return pastOf(row, digits === undefined);
}

async function numberOf(
  { session, group }: WriteContext,
  typed: string,
): Promise<string | Result<never>> {
  const rows = await session.query(titlesQuery, [group.id]);
  const among: readonly Named[] = rows.map((row) => ({
    id: String(wholeOf(row, "sequence")),
    name: textOrNull(row, "title") ?? "",
  }));
  const found = findName(typed, { among, within: group.name });
  if (found.ok) return found.value.id;
  if (found.problem.code !== "ambiguous") return found;
  const advice = "use the entry number from `evenly log`";
  return failed("ambiguous", `several entries are called ${inMessage(typed)}: ${advice}`, typed);
}

function pastOf(row: Row, isByTitle: boolean): Result<Past> {
  const number = wholeOf(row, "sequence");
  const undoneBy = wholeOrNull(row, "undone_by");
  if (undoneBy !== null) {
    return failed(
      "undone_already",
      `entry ${number} was already edited or reversed by entry ${undoneBy}`,
    );
  }
  const event = readEvent(textOf(row, "payload"));
  return event === undefined ? unreadable(number) : done({ number, event, isByTitle });
}

/** Refuses an entry whose event this version cannot parse. */
export function unreadable(number: bigint | number): Result<never> {
  return failed("unreadable", `entry ${number} was written by a newer version: upgrade evenly`);
}
