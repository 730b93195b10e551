import { journalKindSchema, postingKindSchema } from "@receipts/formats/ledger/ledger-values.ts";
import { toMinor } from "@receipts/formats/ledger/minor.ts";
import type { Row, Session } from "../store/database.ts";
import { getBigInt, getText, getTextOrNull } from "../store/row.ts";
import type { JournalDraft, JournalLine, StoredJournal } from "./draft.ts";

const journalsByKeyQuery = `
  select
    j.journal_id::text as journal, j.group_id::text as "group", j.kind, j.idempotency_key as key,
    j.event_id::text as event, j.event_date as date, j.reverses::text as reverses,
    p.member_id::text as member, p.posting_kind, p.currency, p.amount_minor as amount
  from journals as j
  join postings as p using (journal_id)
  where j.idempotency_key = any($1::text[])
  order by j.idempotency_key, p.line`;

/** Reads the journal with this idempotency key, with its lines in order. Returns undefined if there is none. */
export async function readJournalByKey(
  session: Session,
  key: string,
): Promise<StoredJournal | undefined> {
  return (await readJournalsByKeys(session, [key])).get(key);
}

/** Reads the stored journals with these keys. */
export async function readJournalsByKeys(
  session: Session,
  keys: readonly string[],
): Promise<ReadonlyMap<string, StoredJournal>> {
  const rows = await session.query(journalsByKeyQuery, [keys]);
  const lines = Map.groupBy(rows, (row) => getText(row, "key"));
  return new Map([...lines].map(([key, journalRows]) => [key, toStoredJournal(journalRows)]));
}

function toStoredJournal(rows: readonly Row[]): StoredJournal {
  const [first = {}] = rows;
  return {
    journal: getText(first, "journal"),
    group: getText(first, "group"),
    kind: journalKindSchema.parse(getText(first, "kind")),
    key: getText(first, "key"),
    event: getText(first, "event"),
    date: getText(first, "date"),
    reverses: getTextOrNull(first, "reverses"),
    lines: rows.map(toJournalLine),
  };
}

function toJournalLine(row: Row): JournalLine {
  return {
    member: getText(row, "member"),
    kind: postingKindSchema.parse(getText(row, "posting_kind")),
    currency: getText(row, "currency"),
    amount: toMinor(getBigInt(row, "amount")),
  };
}

/** A field in which a draft differs from the stored journal, formatted for a message. `offered` is the draft's value. */
export type JournalDifference = {
  readonly field: string;
  readonly stored: string;
  readonly offered: string;
};

/**
 * Returns the first field in which a draft differs from the stored journal, if any. Ignores the event id: a
 * retry may have a new one.
 */
export function findFirstDifference(
  stored: JournalDraft,
  offered: JournalDraft,
): JournalDifference | undefined {
  const storedFields = listFields(stored);
  const offeredFields = listFields(offered);
  for (const [index, [field, value]] of storedFields.entries()) {
    const offeredValue = offeredFields[index]?.[1] ?? "nothing";
    if (value !== offeredValue) return { field, stored: value, offered: offeredValue };
  }
  return undefined;
}

function listFields(journal: JournalDraft): readonly (readonly [string, string])[] {
  const { group, kind, date, reverses, lines } = journal;
  return [
    ["group", group],
    ["kind", kind],
    ["date", date],
    ["reverses", reverses ?? "nothing"],
    ["lines", String(lines.length)],
    ...lines.flatMap((line, index): (readonly [string, string])[] => [
      [`lines[${index}].member`, line.member],
      [`lines[${index}].kind`, line.kind],
      [`lines[${index}].currency`, line.currency],
      [`lines[${index}].amount`, line.amount.toString()],
    ]),
  ];
}
