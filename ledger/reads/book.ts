import type { Book, BookGroup, BookJournal } from "@receipts/formats/ledger/book.ts";
import { bookVersion } from "@receipts/formats/ledger/book.ts";
import { journalKindSchema, postingKindSchema } from "@receipts/formats/ledger/ledger-values.ts";
import { toMinor } from "@receipts/formats/ledger/minor.ts";
import { exponentOf } from "../money/currency.ts";
import type { Database, Row, Session } from "../store/database.ts";
import { countOf, textOf, textOrNull, wholeOf } from "../store/row.ts";

/** What of a ledger is read: all of it, a group, or some journals of a group. */
export type Extent = { readonly group?: string | undefined; readonly journals?: readonly string[] };

const groupsQuery = `
  select known.group_id::text as "group", g.name
  from (select group_id from groups union select group_id from journals
        union select group_id from balances) as known
  left join groups as g using (group_id)
  order by known.group_id`;

const oneGroupQuery = `
  select group_id::text as "group", name from groups where group_id = $1::uuid`;

const membersQuery = (where: string) => `
  select group_id::text as "group", member_id::text as member, name
  from members ${where}
  order by group_id, member_id`;

/**
 * The title comes from the version of the expense that the event of the journal made, or from the event itself
 * where an application wrote nothing else.
 */
const journalsQuery = (where: string) => `
  select
    j.group_id::text as "group", j.journal_id::text as journal, j.sequence, j.kind,
    j.idempotency_key as key, j.event_date as date, j.reverses::text as reverses,
    to_char(j.recorded_at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"') as recorded_at,
    encode(j.chain_digest, 'hex') as chain,
    coalesce(v.title, (
      select payload ->> 'title' from outbox
      where event_id = coalesce(undone.event_id, j.event_id) and event_type like 'expense.%'
    )) as title
  from journals as j
  left join journals as undone on undone.journal_id = j.reverses
  left join expense_versions as v
    on v.event_id = coalesce(undone.event_id, j.event_id) and not v.deleted
  ${where}
  order by j.group_id, j.sequence, j.journal_id`;

const postingsQuery = (where: string) => `
  select
    journal_id::text as journal, line, member_id::text as member, posting_kind as kind, currency,
    amount_minor as amount
  from postings ${where}
  order by journal_id, line`;

const balancesQuery = (where: string) => `
  select
    group_id::text as "group", member_id::text as member, currency, amount_minor as amount,
    last_journal_id::text as last_journal
  from balances ${where}
  order by group_id, member_id, currency collate "C"`;

/** Reads journals and stored balances in one snapshot. */
export function readBook(database: Database, extent: Extent = {}): Promise<Book> {
  return database.transaction("snapshot", async (session) => {
    const groups = await groupsOf(session, extent);
    const used = groups.flatMap(({ journals, balances }) => [
      ...journals.flatMap(({ postings }) => postings.map(({ currency }) => currency)),
      ...balances.map(({ currency }) => currency),
    ]);
    return {
      schema: bookVersion(groups.flatMap(({ journals }) => journals)),
      currencies: [...new Set(used)].sort().map((currency) => ({
        currency,
        exponent: Number(exponentOf(currency) ?? 0n),
      })),
      groups,
    };
  });
}

async function groupsOf(session: Session, extent: Extent): Promise<BookGroup[]> {
  const { rows, ...read } = await rowsOf(session, extent);
  const members = Map.groupBy(read.members, (row) => textOf(row, "group"));
  const journals = Map.groupBy(read.journals, (row) => textOf(row, "group"));
  const postings = Map.groupBy(read.postings, (row) => textOf(row, "journal"));
  const balances = Map.groupBy(read.balances, (row) => textOf(row, "group"));
  return rows.map((row): BookGroup => {
    const group = textOf(row, "group");
    return {
      group,
      name: textOrNull(row, "name"),
      members: (members.get(group) ?? []).map((member) => ({
        member: textOf(member, "member"),
        name: textOf(member, "name"),
      })),
      journals: (journals.get(group) ?? []).map((journal) =>
        journalOf(journal, postings.get(textOf(journal, "journal")) ?? []),
      ),
      balances: (balances.get(group) ?? []).map((balance) => ({
        member: textOf(balance, "member"),
        currency: textOf(balance, "currency"),
        minor: toMinor(wholeOf(balance, "amount")),
        lastJournal: textOf(balance, "last_journal"),
      })),
    };
  });
}

/** Reads the rows of an extent. A partial extent adds a WHERE clause. */
async function rowsOf(session: Session, { group, journals: some }: Extent) {
  const ofGroup = group === undefined ? [] : [group];
  const where = group === undefined ? "" : "where group_id = $1::uuid";
  const asked = some === undefined ? ofGroup : [some];
  const which = (column: string, otherwise: string) =>
    some === undefined ? otherwise : `where ${column} = any($1::uuid[])`;
  return {
    rows: await session.query(group === undefined ? groupsQuery : oneGroupQuery, ofGroup),
    members: await session.query(membersQuery(where), ofGroup),
    journals: await session.query(
      journalsQuery(which("j.journal_id", where.replace("group_id", "j.group_id"))),
      asked,
    ),
    postings: await session.query(postingsQuery(which("journal_id", where)), asked),
    balances: await session.query(balancesQuery(where), ofGroup),
  };
}

function journalOf(row: Row, postings: readonly Row[]): BookJournal {
  return {
    journal: textOf(row, "journal"),
    sequence: Number(wholeOf(row, "sequence")),
    kind: journalKindSchema.parse(textOf(row, "kind")),
    key: textOf(row, "key"),
    date: textOf(row, "date"),
    recordedAt: textOf(row, "recorded_at"),
    reverses: textOrNull(row, "reverses"),
    title: textOrNull(row, "title"),
    chain: textOf(row, "chain"),
    postings: postings.map((posting) => ({
      line: countOf(posting, "line"),
      member: textOf(posting, "member"),
      kind: postingKindSchema.parse(textOf(posting, "kind")),
      currency: textOf(posting, "currency"),
      minor: toMinor(wholeOf(posting, "amount")),
    })),
  };
}
