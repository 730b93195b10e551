import { idSchema } from "@receipts/formats/ledger/ledger-values.ts";
import type { Row, Session } from "../../store/database.ts";
import { getBigInt, getBigIntOrNull, getBoolean, getOnlyRow, getText } from "../../store/row.ts";
import { deriveRestoredId, getIdPrefix } from "../base/seeded-ids.ts";

// Finds the journals of single entries without reading their group's history. A journal's subject is the start of its
// key, such as `expense:<id>`. A restored entry or an edited payment continues under a new subject, whose id is derived
// from the event that reversed the previous one. `history.ts` links subjects by the same rule.
//
// OFFSET 0 makes each lookup a subquery of its own, so that the planner does not scan a table to join it.

type ThreadJournal = {
  readonly id: string;
  readonly sequence: number;
  readonly subject: string;
  readonly event: string;
  readonly isReversal: boolean;
};

/** The journals of one expense, payment, write-off or exchange, oldest first. */
export type Thread = readonly [ThreadJournal, ...ThreadJournal[]];

const subjectKinds = ["expense", "settlement", "write_off", "exchange"];

const journalColumns = `
  journal_id::text as id, sequence, idempotency_key as key, event_id::text as event,
  reverses is not null as is_reversal`;

/** Selects the first journal of each subject, with the condition of the index `journals_first`. */
const firstJournalsQuery = `
  select ${journalColumns} from journals
  where group_id = $1::uuid and sequence >= $2::bigint and sequence < $3::bigint
    and reverses is null and (kind <> 'EXPENSE' or idempotency_key like '%:v1')
  order by sequence desc limit $4::integer`;

/** The first 12 digits of `deriveRestoredId`, as in the index `journals_by_restored_id`. */
const restoredDigits = `left(encode(sha256((event_id::text || chr(10) || 'again')::bytea), 'hex'), 12)`;

const reversalsQuery = `
  select ${journalColumns} from journals
  where group_id = $1::uuid and kind like '%REVERSAL' and ${restoredDigits} = any($2::text[])`;

const selectNextKey = (condition: string) => `
  select * from journals where ${condition} and idempotency_key < prefix || '~' order by idempotency_key limit 1`;

/**
 * Steps from key to key. For a whole range, the planner would expect a fixed share of the table, and in a large ledger
 * spend far longer on compiling the query than on running it.
 */
const keyPrefixQuery = `
  with recursive found as (
    select prefix, j.* from (select distinct unnest($2::text[]) as prefix) as prefixes
    cross join lateral (${selectNextKey("idempotency_key >= prefix")}) as j
    union all
    select prefix, j.* from found
    cross join lateral (${selectNextKey("idempotency_key > found.idempotency_key")}) as j
  )
  select ${journalColumns}, prefix from found where group_id = $1::uuid order by sequence`;

const sequenceQuery = `
  select ${journalColumns} from unnest($2::bigint[]) as number
  cross join lateral (select * from journals where group_id = $1::uuid and sequence = number offset 0) as found`;

/** Returns an entry's id, which is that of its first subject. */
export function getThreadId([first]: Thread): string {
  return getSubjectId(first);
}

/** Returns the threads that began last, or last before the given one, newest first. */
export async function listThreads(
  session: Session,
  group: string,
  { before, limit }: { readonly before: Thread | undefined; readonly limit: number },
): Promise<readonly Thread[]> {
  const starts: ThreadJournal[] = [];
  let end = before?.[0].sequence ?? (await readLastSequence(session, group)) + 1;
  // The range of sequence numbers bounds the cost of any plan, also without the index.
  for (let count = limit; end > 1 && starts.length < limit; count *= 2) {
    const start = end - 4 * count;
    const rows = await session.query(firstJournalsQuery, [group, start, end, count]);
    const firsts = rows.map(toThreadJournal);
    const continued = await findContinuedReversals(session, group, firsts);
    starts.push(...firsts.filter((_, index) => continued[index] === undefined));
    end = firsts[count - 1]?.sequence ?? start;
  }
  return readThreads(session, group, starts.slice(0, limit));
}

/**
 * Returns the threads that each log number or subject id selects. There are several only if an application gave one id
 * to entries of different kinds.
 */
export async function findThreads(
  session: Session,
  group: string,
  selectors: readonly string[],
): Promise<readonly (readonly Thread[])[]> {
  const isNumber = (selector: string) => /^\d{1,18}$/.test(selector);
  const numbers = selectors.filter(isNumber);
  const rows = numbers.length === 0 ? [] : await session.query(sequenceQuery, [group, numbers]);
  const numbered = rows.map(toThreadJournal);
  const prefixes = selectors.map((selector) => {
    if (idSchema.safeParse(selector).success) return getKeyPrefixes(selector);
    return numbered
      .filter(({ sequence }) => isNumber(selector) && sequence === Number(selector))
      .map(({ subject }) => subject);
  });
  const selected = (await readByKeyPrefixes(session, group, prefixes)).map(getFirstOfEachSubject);
  const starts = await findStarts(session, group, selected.flat());
  const threads = [...(await readThreads(session, group, starts))];
  return selected.map(({ length }) => threads.splice(0, length));
}

async function readLastSequence(session: Session, group: string): Promise<number> {
  const rows = await session.query(
    "select max(sequence)::bigint as last from journals where group_id = $1::uuid",
    [group],
  );
  return Number(getBigIntOrNull(getOnlyRow(rows), "last") ?? 0n);
}

/** Returns the start of the thread of each subject, given the subject's first journal. */
async function findStarts(
  session: Session,
  group: string,
  firsts: readonly ThreadJournal[],
): Promise<readonly ThreadJournal[]> {
  const reversals = await findContinuedReversals(session, group, firsts);
  if (reversals.every((reversal) => reversal === undefined)) return firsts;
  const prefixes = reversals.map((reversal) => (reversal === undefined ? [] : [reversal.subject]));
  const earlier = await readByKeyPrefixes(session, group, prefixes);
  return findStarts(
    session,
    group,
    firsts.map((first, index) => earlier[index]?.[0] ?? first),
  );
}

/** Returns the reversal that each subject continues, if any, given the subject's first journal. */
async function findContinuedReversals(
  session: Session,
  group: string,
  firsts: readonly ThreadJournal[],
): Promise<readonly (ThreadJournal | undefined)[]> {
  if (firsts.length === 0) return [];
  const digits = firsts.map((first) => getSubjectId(first).replaceAll("-", "").slice(0, 12));
  const byPrefix = new Map<string, ThreadJournal>();
  for (const reversal of (await session.query(reversalsQuery, [group, digits])).map(
    toThreadJournal,
  ))
    byPrefix.set(await getRestoredPrefix(reversal), reversal);
  return firsts.map((first) => {
    const reversal = byPrefix.get(getIdPrefix(getSubjectId(first)));
    return reversal !== undefined && reversal.sequence < first.sequence ? reversal : undefined;
  });
}

/** Reads the journals of each start's subject, and of the subjects that continue it. */
async function readThreads(
  session: Session,
  group: string,
  starts: readonly ThreadJournal[],
): Promise<readonly Thread[]> {
  const threads = starts.map((start): [ThreadJournal, ...ThreadJournal[]] => [start]);
  let prefixes: readonly (readonly string[])[] = starts.map(({ subject }) => [subject]);
  while (prefixes.some(({ length }) => length > 0)) {
    const found = await readByKeyPrefixes(session, group, prefixes);
    prefixes = await Promise.all(
      threads.map(async (thread, index) => {
        const end = thread.at(-1)?.sequence ?? 0;
        const later = found[index]?.filter(({ sequence }) => sequence > end) ?? [];
        thread.push(...later);
        const last = later.at(-1);
        // An import can restore an entry as another kind, such as an expense as a payment.
        return last?.isReversal ? getKeyPrefixes(await getRestoredPrefix(last)) : [];
      }),
    );
  }
  return threads;
}

/** Reads the journals whose keys start with one of each list's prefixes, oldest first. */
async function readByKeyPrefixes(
  session: Session,
  group: string,
  lists: readonly (readonly string[])[],
): Promise<readonly (readonly ThreadJournal[])[]> {
  const prefixes = lists.flat();
  const rows = prefixes.length === 0 ? [] : await session.query(keyPrefixQuery, [group, prefixes]);
  const byPrefix = Map.groupBy(rows, (row) => getText(row, "prefix"));
  return lists.map((list) =>
    [...new Set(list)]
      .flatMap((prefix) => byPrefix.get(prefix) ?? [])
      .map(toThreadJournal)
      .sort((a, b) => a.sequence - b.sequence),
  );
}

function getKeyPrefixes(idOrPrefix: string): readonly string[] {
  return subjectKinds.map((kind) => `${kind}:${idOrPrefix}`);
}

async function getRestoredPrefix({ event }: ThreadJournal): Promise<string> {
  return getIdPrefix(await deriveRestoredId(event));
}

function getFirstOfEachSubject(journals: readonly ThreadJournal[]): readonly ThreadJournal[] {
  const bySubject = Map.groupBy(journals, ({ subject }) => subject);
  return [...bySubject.values()].flatMap((own) => own.slice(0, 1));
}

function getSubjectId({ subject }: ThreadJournal): string {
  return subject.slice(subject.indexOf(":") + 1);
}

function toThreadJournal(row: Row): ThreadJournal {
  return {
    id: getText(row, "id"),
    sequence: Number(getBigInt(row, "sequence")),
    subject: getText(row, "key").split(":", 2).join(":"),
    event: getText(row, "event"),
    isReversal: getBoolean(row, "is_reversal"),
  };
}
