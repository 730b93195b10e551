import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import type { Row, Session, SqlParameter } from "../store/database.ts";
import { countOf, textOf, truthOf } from "../store/row.ts";
import type { Appended, AppendProblem } from "./append.ts";
import { append, conflict, inRange } from "./append.ts";
import { imbalance } from "./build-postings.ts";
import type { JournalDraft } from "./draft.ts";
import type { Stamps } from "./stamps.ts";

const appendJournals = `
  select place, journal::text as journal, same
  from append_journals(
    $1::uuid[], $2::uuid[], $3::uuid[], $4::text[], $5::text[], $6::text[], $7::timestamptz[],
    $8::uuid[], $9::integer[],
    $10::integer[], $11::integer[], $12::uuid[], $13::text[], $14::text[], $15::bigint[]
  )
  order by place`;

/**
 * Appends journals of any groups in the caller's transaction: all or none, in order, with one statement per
 * table. Returns what `append` would for each, or the first problem. Holds the locks of all their groups until
 * the transaction ends.
 */
export async function appendAll(
  session: Session,
  drafts: readonly JournalDraft[],
  stamps: Stamps,
): Promise<Outcome<readonly Appended[], AppendProblem>> {
  for (const { lines } of drafts) {
    const problem = imbalance(lines);
    if (problem !== undefined) return refused(problem);
  }
  const answers = new Map<JournalDraft, Appended>();
  // A key that occurs twice goes into a later pass, which finds it stored.
  for (let rest = drafts; rest.length > 0; ) {
    const { first, again } = splitRepeatedKeys(rest);
    const problem = await appendDistinct(session, first, { stamps, answers });
    if (problem !== undefined) return refused(problem);
    rest = again;
  }
  return done(drafts.map((draft) => answers.get(draft) ?? unanswered(draft)));
}

type Answering = { readonly stamps: Stamps; readonly answers: Map<JournalDraft, Appended> };

/** A draft with its journal id and recording time. */
export type Stamped = {
  readonly draft: JournalDraft;
  readonly journal: string;
  readonly now: string;
};

/**
 * Appends stamped journals whose keys the caller found unused: all, or none if another group took a key
 * meanwhile. A single journal takes the cheaper `append`.
 */
export async function appendStamped(
  session: Session,
  stamped: readonly Stamped[],
): Promise<Outcome<undefined, AppendProblem>> {
  const [first, ...others] = stamped;
  if (first === undefined) return done(undefined);
  if (others.length === 0) {
    const { draft, journal, now } = first;
    const appended = await append(session, draft, { newId: () => journal, now: () => now });
    return appended.ok ? done(undefined) : appended;
  }
  const asked = await inRange(session.query(appendJournals, parametersOf(stamped)));
  if (!asked.ok) return asked;
  const [known] = asked.value;
  const taken = known && stamped[countOf(known, "place") - 1];
  return taken === undefined ? done(undefined) : refused(await conflict(session, taken.draft));
}

/**
 * Appends drafts with distinct keys. `append_journals` writes nothing if it knows a key, so the new drafts are
 * then sent again.
 */
async function appendDistinct(
  session: Session,
  drafts: readonly JournalDraft[],
  { stamps, answers }: Answering,
): Promise<AppendProblem | undefined> {
  if (drafts.length === 0) return undefined;
  const stamped = drafts.map((draft) => ({ draft, journal: stamps.newId(), now: stamps.now() }));
  const asked = await inRange(session.query(appendJournals, parametersOf(stamped)));
  if (!asked.ok) return asked.problem;
  const known = new Map(asked.value.map((row) => [countOf(row, "place") - 1, row]));
  const fresh: JournalDraft[] = [];
  for (const [index, { draft, journal }] of stamped.entries()) {
    const row = known.get(index);
    if (row === undefined) {
      fresh.push(draft);
      answers.set(draft, { journal, key: draft.key, replayed: false });
      continue;
    }
    if (!truthOf(row, "same")) return conflict(session, draft);
    answers.set(draft, replayed(draft, row));
  }
  return known.size === 0 ? undefined : appendDistinct(session, fresh, { stamps, answers });
}

function replayed({ key }: JournalDraft, row: Row): Appended {
  return { journal: textOf(row, "journal"), key, replayed: true };
}

function splitRepeatedKeys(drafts: readonly JournalDraft[]): {
  readonly first: readonly JournalDraft[];
  readonly again: readonly JournalDraft[];
} {
  const told = new Map(drafts.toReversed().map((draft) => [draft.key, draft]));
  return {
    first: drafts.filter((draft) => told.get(draft.key) === draft),
    again: drafts.filter((draft) => told.get(draft.key) !== draft),
  };
}

function parametersOf(stamped: readonly Stamped[]): readonly SqlParameter[] {
  const drafts = stamped.map(({ draft }) => draft);
  const lines = drafts.flatMap(({ lines: own }, index) =>
    own.map((line, at) => ({ ...line, journal: `${index + 1}`, at: `${at + 1}` })),
  );
  return [
    stamped.map(({ journal }) => journal),
    drafts.map(({ event }) => event),
    drafts.map(({ group }) => group),
    drafts.map(({ kind }) => kind),
    drafts.map(({ key }) => key),
    drafts.map(({ date }) => date),
    stamped.map(({ now }) => now),
    drafts.map(({ reverses }) => reverses),
    drafts.map(({ lines: own }) => `${own.length}`),
    lines.map(({ journal }) => journal),
    lines.map(({ at }) => at),
    lines.map(({ member }) => member),
    lines.map(({ kind }) => kind),
    lines.map(({ currency }) => currency),
    lines.map(({ amount }) => amount.toString()),
  ];
}

function unanswered({ key }: JournalDraft): never {
  throw new Error(`append_journals returned no result for ${key}`);
}
