import type { DeepFindings, MismatchedJournal } from "@receipts/formats/ledger/verification.ts";
import { planJournals } from "../delivery/consume.ts";
import { parseEventPayload } from "../delivery/relay.ts";
import { buildPostings } from "../journal/build-postings.ts";
import type { Row, Session } from "../store/database.ts";
import { getText } from "../store/row.ts";

/** The number of journals that are in memory at once. */
const BATCH_SIZE = 500;

/** Selects each journal with its event. Other checks cover reversals, and journals without an event. */
const journalsQuery = `
  select
    j.group_id::text as "group", j.journal_id::text as journal, j.event_id::text as event,
    concat_ws(' ', j.group_id, j.kind, j.event_date, j.idempotency_key) as header,
    (
      select coalesce(string_agg(concat_ws(' ', member_id, posting_kind, currency, amount_minor), ','), '')
      from postings
      where journal_id = j.journal_id
    ) as postings,
    o.payload::text as payload
  from journals as j
  join outbox as o using (event_id, group_id)
  where j.reverses is null
  order by j.group_id, j.sequence, j.journal_id`;

/** Finds the journals that delivering their own event would not produce. Omits the field if there are none. */
export async function findMismatchedJournals(
  session: Session,
): Promise<Pick<DeepFindings, "mismatchedJournals">> {
  const mismatchedJournals: MismatchedJournal[] = [];
  await session.script(`declare evenly_journals no scroll cursor for ${journalsQuery}`);
  for (;;) {
    const rows = await session.query(`fetch ${BATCH_SIZE} from evenly_journals`);
    for (const row of rows) {
      const problem = compareWithEvent(row);
      if (problem === undefined) continue;
      const [group, journal] = [getText(row, "group"), getText(row, "journal")];
      mismatchedJournals.push({ group, journal, event: getText(row, "event"), problem });
    }
    if (rows.length < BATCH_SIZE) break;
  }
  await session.script("close evenly_journals");
  return mismatchedJournals.length === 0 ? {} : { mismatchedJournals };
}

function compareWithEvent(row: Row): MismatchedJournal["problem"] | undefined {
  const event = parseEventPayload(getText(row, "payload"));
  const planned = event && planJournals(event).create;
  const lines = planned && buildPostings(planned.event);
  // This is a finding, or else damaging an event would exempt its journal from the check.
  if (planned === undefined || !lines?.ok) return "invalid_event";
  const expected = lines.value.map((it) => `${it.member} ${it.kind} ${it.currency} ${it.amount}`);
  const stored = getText(row, "postings").split(",");
  if (expected.sort().join() !== stored.sort().join()) return "postings";
  const header = `${planned.event.group} ${planned.kind} ${planned.date} ${planned.key}`;
  return header === getText(row, "header") ? undefined : "header";
}
