import type { Event } from "@receipts/formats/ledger/events.ts";
import { type FactEvent, isFact } from "../journal/build-postings.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import type { History } from "../verbs/history.ts";
import type { WriteContext } from "../verbs/record-entry.ts";
import { currentOf, isExpense, renewed, revise } from "../verbs/revise.ts";
import { idsFrom } from "../verbs/seeded-ids.ts";
import { type Content, contentOf, isSame, isSameMoney, keysOf } from "./content.ts";
import { type Columns, type FileRow, fileRows } from "./file-rows.ts";
import { type Coverage, type Match, matchRows } from "./match-rows.ts";
import type { Export } from "./read-splitwise.ts";
import { isRounding, roundingEntries } from "./rounding.ts";
import type { Stored } from "./stored-entries.ts";

/** `update` corrects the entry, and `add` records the row beside it. */
export type Decision = "update" | "add";

/** A row that looks like a correction of an entry. */
export type Change = {
  /** Identifies the pair of row and entry. */
  readonly key: string;
  readonly row: number;
  readonly number: number;
  readonly before: Content;
  readonly after: Content;
};

export type PlanOptions = {
  readonly decide: (change: Change) => Decision | undefined;
  readonly dropMissing: boolean;
};

/** What importing a file does to a group. */
export type Plan = {
  readonly events: readonly Event[];
  /** The row behind each event, by the event's id. */
  readonly rowOf: ReadonlyMap<string, number>;
  readonly added: number;
  readonly known: number;
  readonly corrected: readonly Change[];
  /** Rows whose entries were edited or deleted in evenly, and stay so. */
  readonly overridden: readonly { readonly row: number; readonly stored: Stored }[];
  /** Entries that an earlier import added and that the file no longer has. */
  readonly missing: readonly Stored[];
  /** Other entries that an exported table does not have. */
  readonly unlisted: readonly Stored[];
  /** The entries that offset the rounding of fractional amounts. */
  readonly rounding: readonly Content[];
};

type Planning = PlanOptions & {
  readonly context: WriteContext;
  readonly columns: Columns;
  readonly history: History;
  readonly stored: readonly Stored[];
};

/** Compares a file's rows with a group's entries. Refuses with the changes that still need a decision. */
export async function planImport(
  file: Export,
  rows: readonly FileRow[],
  planning: Planning,
): Promise<Outcome<Plan, readonly Change[]>> {
  const coverage = coverageOf(file);
  const byId = await entriesById(rows, planning);
  const matches = new Map(matchRows(rows, planning.stored, { ...coverage, byId }));
  const corrected = decided(file, matches, { ...planning, ...coverage });
  if (!corrected.ok) return corrected;
  const writer = eventWriter(planning);
  const recorded: Content[] = [];
  for (const row of rows) recorded.push(await writer.write(row, matches.get(row)));
  const matched = new Set([...matches.values()].map(({ stored }) => stored));
  const fractional = file.sums.filter((it) => it.fractional.length > 0).map((it) => it.currency);
  const isOffset = ({ current }: Stored) =>
    current !== undefined && isRounding(current) && fractional.includes(current.currency);
  const others = planning.stored.filter((each) => each.current !== undefined && !matched.has(each));
  const unmatched = others.filter((each) => !isOffset(each));
  const missing = unmatched.filter(coverage.isExpected);
  for (const each of planning.dropMissing ? missing : []) await writer.drop(each);
  const first = firstDayOf(file);
  const adjusted = others
    .filter(isOffset)
    .flatMap(({ current }) => (current !== undefined && current.day >= first ? [current] : []));
  const offsets = roundingEntries(file, [...recorded, ...adjusted], planning.columns.members);
  const offsetRows = fileRows(offsets, planning.columns);
  const rounding: Content[] = [];
  for (const row of offsetRows.ok ? offsetRows.value : []) rounding.push(await writer.write(row));
  return done({
    events: writer.events,
    rowOf: writer.rowOf,
    added: rows.length - matches.size,
    known: matches.size - corrected.value.length,
    corrected: corrected.value,
    overridden: overriddenAmong(matches),
    missing,
    unlisted: file.source === "table" ? unmatched.filter((it) => !coverage.isExpected(it)) : [],
    rounding,
  });
}

function firstDayOf({ entries }: Export): string {
  return entries.map(({ day }) => day).sort()[0] ?? "";
}

function coverageOf(file: Export): Coverage {
  const first = firstDayOf(file);
  const isExpected = ({ isImported, current, versions }: Stored) =>
    isImported && ((versions[0] ?? current)?.day ?? "") >= first;
  const isTableWithoutIds = file.source === "table" && !hasIds(file);
  return {
    isExpected,
    isCovered: (stored) =>
      isTableWithoutIds || isExpected(stored) || (file.isComplete && stored.isImported),
  };
}

function hasIds({ entries }: Export): boolean {
  return entries.some(({ id }) => id !== undefined);
}

/** Derives the id of the nth entry that imports made from one row id or content. */
function derivedId(group: string, name: string, count: number): Promise<string> {
  return idsFrom(`import into ${group}`)(`${name} ${count}`);
}

/** A table's id refers to an entry of this group, or to the entries that earlier imports made from its row. */
async function entriesById(
  rows: readonly FileRow[],
  { history, stored, columns }: Planning,
): Promise<(row: FileRow) => readonly Stored[]> {
  const byThread = new Map(stored.map((each) => [each.thread, each]));
  const found = new Map<string | undefined, readonly Stored[]>();
  for (const id of new Set(rows.flatMap((row) => row.id ?? []))) {
    const threads = [history.threadOf(id) ?? []];
    for (let count = 1; ; count += 1) {
      const thread = history.threadOf(await derivedId(columns.group, id, count));
      if (thread === undefined) break;
      threads.push(thread);
    }
    found.set(
      id,
      threads.flatMap((thread) => byThread.get(thread) ?? []),
    );
  }
  return ({ id }) => found.get(id) ?? [];
}

/** Returns the changes to apply, and removes from `matches` the rows that are to be added instead. */
function decided(
  file: Export,
  matches: Map<FileRow, Match>,
  { decide, dropMissing, isExpected }: PlanOptions & Coverage,
): Outcome<readonly Change[], readonly Change[]> {
  const isTableWithoutIds = file.source === "table" && !hasIds(file);
  // Dropping the entry and adding the row has the same effect as correcting the entry.
  const byDefault = ({ stored, isById }: Extract<Match, { readonly is: "changed" }>) =>
    dropMissing && (isById || isTableWithoutIds || isExpected(stored)) ? "update" : undefined;
  const updates: Change[] = [];
  const undecided: Change[] = [];
  for (const [fileRow, match] of matches) {
    const { current: before, number } = match.stored;
    if (match.is !== "changed" || before === undefined) continue;
    const { row, content: after } = fileRow;
    const change = { key: `${row} ${number}`, row, number, before, after };
    const decision = decide(change) ?? byDefault(match);
    if (decision === "add") matches.delete(fileRow);
    else if (decision === "update") updates.push(change);
    else undecided.push(change);
  }
  const byRow = (one: Change, other: Change) => one.row - other.row;
  return undecided.length > 0 ? refused(undecided.sort(byRow)) : done(updates.sort(byRow));
}

function overriddenAmong(matches: ReadonlyMap<FileRow, Match>): Plan["overridden"] {
  return [...matches]
    .filter(([{ content }, { is, stored }]) => {
      return is === "known" && (stored.current === undefined || !isSame(content, stored.current));
    })
    .map(([{ row }, { stored }]) => ({ row, stored }))
    .sort((one, other) => one.row - other.row);
}

/** Collects the events of an import. `write` returns the content that the ledger has for a row. */
function eventWriter({ context, history, columns }: Planning) {
  const events: Event[] = [];
  const rowOf = new Map<string, number>();
  const counts = new Map<string, number>();
  const unusedId = async (name: string) => {
    for (let count = (counts.get(name) ?? 0) + 1; ; count += 1) {
      counts.set(name, count);
      const id = await derivedId(columns.group, name, count);
      if (history.threadOf(id) === undefined) return id;
    }
  };
  const created = async ({ id, event, content }: FileRow) => {
    const subject = await unusedId(id ?? keysOf(content)[0] ?? "");
    return renewed(event, await context.fact(`import ${subject}`), subject);
  };
  const write = async (row: FileRow, match?: Match): Promise<Content> => {
    if (match?.is === "known") return match.version;
    const own =
      match === undefined
        ? [await created(row)]
        : await revise(match.stored.thread, correctionOf(row, match.stored), context);
    for (const event of own) {
      events.push(event);
      rowOf.set(event.id, row.row);
    }
    return contentOf(own.findLast(isFact) ?? row.event);
  };
  const drop = async ({ thread }: Stored) => {
    events.push(...(await revise(thread, undefined, context)));
  };
  return { events, rowOf, write, drop };
}

/** Returns the corrected entry. If only the title or date changed, an expense keeps its kind of split. */
function correctionOf({ event, content }: FileRow, { thread, current }: Stored): FactEvent {
  const before = currentOf(thread);
  if (before === undefined || current === undefined) return event;
  if (!isExpense(before) || !isExpense(event)) return event;
  return isSameMoney(content, current)
    ? { ...before, date: event.date, title: event.title }
    : { ...event, expense: before.expense };
}
