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
export type Past = { readonly number: bigint; readonly event: Event };

/** An entry goes by its last journal: a correction makes two. */
const entryQuery = (chosen: string) => `
  with chosen as (${chosen})
  select
    j.sequence, j.event_date as date, o.payload::text as payload,
    (select min(sequence) from journals where reverses = j.journal_id) as undone_by
  from chosen
  join journals as j
    on j.group_id = $1::uuid and j.event_id = chosen.event_id
      and j.sequence between chosen.sequence and chosen.sequence + 1
  left join outbox as o on o.event_id = j.event_id
  order by j.sequence desc
  limit 1`;

const lastQuery = entryQuery(`
  select sequence, event_id from journals where group_id = $1::uuid order by sequence desc limit 1`);

const numberQuery = entryQuery(`
  select sequence, event_id from journals where group_id = $1::uuid and sequence = $2::bigint`);

/** Expenses that stand, the newest first. */
const titlesQuery = `
  select j.sequence, j.event_date as date, coalesce(v.title, o.payload ->> 'title') as title
  from journals as j
  left join expense_versions as v on v.event_id = j.event_id
  left join outbox as o on o.event_id = j.event_id
  where j.group_id = $1::uuid and j.kind = 'EXPENSE'
    and not exists (select from journals as r where r.reverses = j.journal_id)
  order by j.sequence desc`;

/** Finds an entry that stands by its number or title, or the last one where nothing is typed. */
export async function findPast(
  context: WriteContext,
  typed: string | undefined,
): Promise<Result<Past>> {
  const { session, group } = context;
  if (typed === undefined) {
    const [last] = await session.query(lastQuery, [group.id]);
    return last === undefined
      ? failed("no_entry", `${group.name} has no entries yet`)
      : pastOf(last);
  }
  const number = /^\s*#?(\d{1,18})\s*$/.exec(typed)?.[1] ?? (await numberOf(context, typed));
  if (typeof number !== "string") return number;
  const [row] = await session.query(numberQuery, [group.id, number]);
  if (row === undefined) {
    return failed("no_entry", `${group.name} has no entry ${number}: \`evenly log\` lists them`);
  }
  return pastOf(row);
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

function pastOf(row: Row): Result<Past> {
  const number = wholeOf(row, "sequence");
  const undoneBy = wholeOrNull(row, "undone_by");
  if (undoneBy !== null) {
    return failed(
      "undone_already",
      `entry ${number} was already edited or reversed by entry ${undoneBy}`,
    );
  }
  const event = readEvent(textOf(row, "payload"));
  if (event !== undefined) return done({ number, event });
  return failed("unreadable", `entry ${number} was written by a newer version: upgrade evenly`);
}
