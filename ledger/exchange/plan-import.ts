import type { Event } from "@receipts/formats/ledger/events.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import { createsPostings, type PostingEvent } from "../journal/build-postings.ts";
import type { GroupHistory } from "../operations/history.ts";
import type { WriteContext } from "../operations/record-entry.ts";
import { copyWithNewIds, getCurrentEvent, isExpense, reviseThread } from "../operations/revise.ts";
import { createSeededIdSource } from "../operations/seeded-ids.ts";
import {
  type EntryContent,
  getContentKeys,
  getEntryContent,
  hasSameAmounts,
  isSameContent,
} from "./entry-content.ts";
import { type FileColumns, type FileRow, toFileRows } from "./file-rows.ts";
import { type FileCoverage, matchRows, type RowMatch } from "./match-rows.ts";
import type { ParsedExport } from "./read-splitwise.ts";
import { buildRoundingEntries, isRoundingEntry } from "./rounding.ts";
import type { StoredEntry } from "./stored-entries.ts";

/** `update` corrects the existing entry, and `add` records the row as an additional entry. */
export type ChangeDecision = "update" | "add";

/** A row that looks like a correction of an entry. */
export type RowChange = {
  /** Identifies the pair of row and entry. */
  readonly key: string;
  readonly row: number;
  /** The number of the entry in the group's log. */
  readonly number: number;
  readonly before: EntryContent;
  readonly after: EntryContent;
};

export type ImportPlanOptions = {
  readonly decide: (change: RowChange) => ChangeDecision | undefined;
  readonly dropMissing: boolean;
};

/** The changes that importing a file makes to a group. */
export type ImportPlan = {
  readonly events: readonly Event[];
  /** Maps each event id to the row that produced the event. */
  readonly rowByEventId: ReadonlyMap<string, number>;
  readonly added: number;
  readonly alreadyImported: number;
  readonly corrected: readonly RowChange[];
  /** Rows whose entries were edited or deleted in evenly. The import skips these rows, so that the edits are kept. */
  readonly overriddenRows: readonly { readonly row: number; readonly stored: StoredEntry }[];
  /** Entries that an earlier import added and that the file no longer has. */
  readonly missing: readonly StoredEntry[];
  /**
   * Entries that no import added and that are absent from the file. They are listed only for a table that evenly
   * exported.
   */
  readonly unlistedEntries: readonly StoredEntry[];
  /** The extra entries that cancel out the errors from rounding fractional amounts. */
  readonly roundingEntries: readonly EntryContent[];
};

type PlanningContext = ImportPlanOptions & {
  readonly context: WriteContext;
  readonly columns: FileColumns;
  readonly history: GroupHistory;
  readonly stored: readonly StoredEntry[];
};

/** Compares a file's rows with a group's entries. Fails with the changes that still need a decision. */
export async function planImport(
  file: ParsedExport,
  rows: readonly FileRow[],
  planning: PlanningContext,
): Promise<Result<ImportPlan, readonly RowChange[]>> {
  const coverage = getCoverage(file);
  const findById = await createIdLookup(rows, planning);
  const matches = new Map(matchRows(rows, planning.stored, { ...coverage, findById }));
  const corrected = resolveChanges(file, matches, { ...planning, ...coverage });
  if (!corrected.ok) return corrected;
  const writer = createEventWriter(planning);
  const recordedContents: EntryContent[] = [];
  for (const row of rows) recordedContents.push(await writer.write(row, matches.get(row)));
  const matched = new Set([...matches.values()].map(({ stored }) => stored));
  const fractionalCurrencies = file.sums
    .filter((it) => it.fractionalRows.length > 0)
    .map((it) => it.currency);
  const isRoundingCorrection = ({ current }: StoredEntry) =>
    current !== undefined &&
    isRoundingEntry(current) &&
    fractionalCurrencies.includes(current.currency);
  const otherEntries = planning.stored.filter(
    (each) => each.current !== undefined && !matched.has(each),
  );
  const unmatched = otherEntries.filter((each) => !isRoundingCorrection(each));
  const missing = unmatched.filter(coverage.isExpected);
  for (const each of planning.dropMissing ? missing : []) await writer.drop(each);
  const firstDay = getFirstDay(file);
  const earlierCorrections = otherEntries
    .filter(isRoundingCorrection)
    .flatMap(({ current }) => (current !== undefined && current.day >= firstDay ? [current] : []));
  const roundingEntries = buildRoundingEntries(
    file,
    [...recordedContents, ...earlierCorrections],
    planning.columns.members,
  );
  const roundingRows = toFileRows(roundingEntries, planning.columns);
  const rounding: EntryContent[] = [];
  for (const row of roundingRows.ok ? roundingRows.value : [])
    rounding.push(await writer.write(row));
  return success({
    events: writer.events,
    rowByEventId: writer.rowByEventId,
    added: rows.length - matches.size,
    alreadyImported: matches.size - corrected.value.length,
    corrected: corrected.value,
    overriddenRows: findOverridden(matches),
    missing,
    unlistedEntries:
      file.source === "table" ? unmatched.filter((it) => !coverage.isExpected(it)) : [],
    roundingEntries: rounding,
  });
}

function getFirstDay({ entries }: ParsedExport): string {
  return entries.map(({ day }) => day).sort()[0] ?? "";
}

function getCoverage(file: ParsedExport): FileCoverage {
  const firstDay = getFirstDay(file);
  const isExpected = ({ isImported, current, versions }: StoredEntry) =>
    isImported && ((versions[0] ?? current)?.day ?? "") >= firstDay;
  const isTableWithoutIds = file.source === "table" && !hasIds(file);
  return {
    isExpected,
    isCovered: (stored) =>
      isTableWithoutIds || isExpected(stored) || (file.isComplete && stored.isImported),
  };
}

function hasIds({ entries }: ParsedExport): boolean {
  return entries.some(({ id }) => id !== undefined);
}

/**
 * Derives a deterministic id for an imported entry. `name` is the row's id or its content key, and `count` numbers the
 * entries that imports have created from that same name.
 */
function deriveEntryId(group: string, name: string, count: number): Promise<string> {
  return createSeededIdSource(`import into ${group}`)(`${name} ${count}`);
}

/**
 * Returns a function that finds the entries for a row's id. The id either belongs to an entry of this group, or was
 * used by earlier imports to derive the ids of the entries that they created.
 */
async function createIdLookup(
  rows: readonly FileRow[],
  { history, stored, columns }: PlanningContext,
): Promise<(row: FileRow) => readonly StoredEntry[]> {
  const byThread = new Map(stored.map((each) => [each.thread, each]));
  const entriesByRowId = new Map<string | undefined, readonly StoredEntry[]>();
  for (const id of new Set(rows.flatMap((row) => row.id ?? []))) {
    const threads = [history.findThread(id) ?? []];
    for (let count = 1; ; count += 1) {
      const thread = history.findThread(await deriveEntryId(columns.group, id, count));
      if (thread === undefined) break;
      threads.push(thread);
    }
    entriesByRowId.set(
      id,
      threads.flatMap((thread) => byThread.get(thread) ?? []),
    );
  }
  return ({ id }) => entriesByRowId.get(id) ?? [];
}

/** Returns the changes to apply, and removes from `matches` the rows that are to be added instead. */
function resolveChanges(
  file: ParsedExport,
  matches: Map<FileRow, RowMatch>,
  { decide, dropMissing, isExpected }: ImportPlanOptions & FileCoverage,
): Result<readonly RowChange[], readonly RowChange[]> {
  const isTableWithoutIds = file.source === "table" && !hasIds(file);
  // Dropping the entry and adding the row has the same effect as correcting the entry.
  const getDefaultDecision = ({
    stored,
    isMatchedById,
  }: Extract<RowMatch, { readonly kind: "changed" }>) =>
    dropMissing && (isMatchedById || isTableWithoutIds || isExpected(stored))
      ? "update"
      : undefined;
  const updates: RowChange[] = [];
  const undecided: RowChange[] = [];
  for (const [fileRow, match] of matches) {
    const { current: before, number } = match.stored;
    if (match.kind !== "changed" || before === undefined) continue;
    const { row, content: after } = fileRow;
    const change = { key: `${row} ${number}`, row, number, before, after };
    const decision = decide(change) ?? getDefaultDecision(match);
    if (decision === "add") matches.delete(fileRow);
    else if (decision === "update") updates.push(change);
    else undecided.push(change);
  }
  const byRow = (one: RowChange, other: RowChange) => one.row - other.row;
  return undecided.length > 0 ? failure(undecided.sort(byRow)) : success(updates.sort(byRow));
}

function findOverridden(matches: ReadonlyMap<FileRow, RowMatch>): ImportPlan["overriddenRows"] {
  return [...matches]
    .filter(([{ content }, { kind, stored }]) => {
      return (
        kind === "unchanged" &&
        (stored.current === undefined || !isSameContent(content, stored.current))
      );
    })
    .map(([{ row }, { stored }]) => ({ row, stored }))
    .sort((one, other) => one.row - other.row);
}

/**
 * Creates a collector for the events of an import. Its `write` method adds the events for a row, and returns the row's
 * content as the ledger will store it.
 */
function createEventWriter({ context, history, columns }: PlanningContext) {
  const events: Event[] = [];
  const rowByEventId = new Map<string, number>();
  const counts = new Map<string, number>();
  const nextUnusedId = async (name: string) => {
    for (let count = (counts.get(name) ?? 0) + 1; ; count += 1) {
      counts.set(name, count);
      const id = await deriveEntryId(columns.group, name, count);
      if (history.findThread(id) === undefined) return id;
    }
  };
  const createEntryEvent = async ({ id, event, content }: FileRow) => {
    const subject = await nextUnusedId(id ?? getContentKeys(content)[0] ?? "");
    return copyWithNewIds(event, await context.createEventHeader(`import ${subject}`), subject);
  };
  const write = async (row: FileRow, match?: RowMatch): Promise<EntryContent> => {
    if (match?.kind === "unchanged") return match.version;
    const rowEvents =
      match === undefined
        ? [await createEntryEvent(row)]
        : await reviseThread(match.stored.thread, buildCorrection(row, match.stored), context);
    for (const event of rowEvents) {
      events.push(event);
      rowByEventId.set(event.id, row.row);
    }
    return getEntryContent(rowEvents.findLast(createsPostings) ?? row.event);
  };
  const drop = async ({ thread }: StoredEntry) => {
    events.push(...(await reviseThread(thread, undefined, context)));
  };
  return { events, rowByEventId, write, drop };
}

/** Returns the corrected entry. If only the title or date changed, an expense keeps its kind of split. */
function buildCorrection(
  { event, content }: FileRow,
  { thread, current }: StoredEntry,
): PostingEvent {
  const before = getCurrentEvent(thread);
  if (before === undefined || current === undefined) return event;
  if (!isExpense(before) || !isExpense(event)) return event;
  return hasSameAmounts(content, current)
    ? { ...before, date: event.date, title: event.title }
    : { ...event, expense: before.expense };
}
