import {
  absAmount,
  type EntryContent,
  getContentKeys,
  hasSameAmounts,
  isSameContent,
} from "./entry-content.ts";
import type { FileRow } from "./file-rows.ts";
import { isRoundingEntry } from "./rounding.ts";
import type { StoredEntry } from "./stored-entries.ts";

/** How a row of an imported file relates to the group's existing entries. A row without a match is new. */
export type RowMatch =
  /** The entry has the row's content, or had it before it was edited or deleted in evenly. */
  | { readonly kind: "unchanged"; readonly stored: StoredEntry; readonly version: EntryContent }
  /**
   * The row differs from the entry, but it has the entry's id, or it resembles the entry and no other row matches that
   * entry.
   */
  | { readonly kind: "changed"; readonly stored: StoredEntry; readonly isMatchedById: boolean };

/** Determines which existing entries an imported file is expected to contain. */
export type FileCoverage = {
  /**
   * Returns whether the file should contain the entry: an earlier import added it, and it is not older than the file's
   * first row.
   */
  readonly isExpected: (stored: StoredEntry) => boolean;
  /**
   * Returns whether the entry is within the file's scope, so that a similar row with any date can be a correction of
   * it.
   */
  readonly isCovered: (stored: StoredEntry) => boolean;
};

type MatchOptions = FileCoverage & {
  /** Returns the entries that a row's id refers to. */
  readonly findById: (row: FileRow) => readonly StoredEntry[];
};

/** Pairs rows with entries, each at most once: by id, then by content, then by resemblance. */
export function matchRows(
  rows: readonly FileRow[],
  stored: readonly StoredEntry[],
  { findById, ...coverage }: MatchOptions,
): ReadonlyMap<FileRow, RowMatch> {
  const matches = new Map<FileRow, RowMatch>();
  const unmatched = new Set(stored);
  const runPass = (find: (row: FileRow) => RowMatch | undefined) => {
    for (const row of rows) {
      const match = matches.has(row) ? undefined : find(row);
      if (match === undefined) continue;
      matches.set(row, match);
      unmatched.delete(match.stored);
    }
  };
  const findUnchangedMatch = (row: FileRow, candidates: readonly StoredEntry[]) => {
    const entry = candidates.find(
      (each) => unmatched.has(each) && findMatchingVersion(row, each) !== undefined,
    );
    const version = entry && findMatchingVersion(row, entry);
    return entry && version && ({ kind: "unchanged", stored: entry, version } as const);
  };
  runPass((row) => findUnchangedMatch(row, findById(row)));
  runPass((row) => {
    const entry = findById(row).find((each) => unmatched.has(each));
    if (entry === undefined) return undefined;
    return entry.current === undefined
      ? { kind: "unchanged", stored: entry, version: row.content }
      : { kind: "changed", stored: entry, isMatchedById: true };
  });
  for (const index of buildIndexes(stored)) {
    runPass((row) =>
      findUnchangedMatch(
        row,
        getContentKeys(row.content).flatMap((key) => index.get(key) ?? []),
      ),
    );
  }
  for (const resembles of [isSimilar, isLooselySimilar]) {
    runPass((row) =>
      findClosest(row, unmatched, (version, each) =>
        resembles(row.content, version, { stored: each, ...coverage }),
      ),
    );
  }
  return matches;
}

function findMatchingVersion(
  { content }: FileRow,
  { current, versions }: StoredEntry,
): EntryContent | undefined {
  return [current, ...versions].find((version) => version && isSameContent(content, version));
}

/**
 * Indexes entries by content, in order of preference: imported entries before manually added ones, and current
 * contents before earlier versions.
 */
function buildIndexes(
  stored: readonly StoredEntry[],
): readonly ReadonlyMap<string, readonly StoredEntry[]>[] {
  const importedEntries = stored.filter(({ isImported }) => isImported);
  const manualEntries = stored.filter(({ isImported }) => !isImported);
  return [importedEntries, manualEntries].flatMap((entries) => [
    indexBy(entries, ({ current }) => (current === undefined ? [] : [current])),
    indexBy(entries, ({ versions }) => versions),
  ]);
}

function indexBy(
  entries: readonly StoredEntry[],
  getContents: (stored: StoredEntry) => readonly EntryContent[],
): ReadonlyMap<string, readonly StoredEntry[]> {
  const index = new Map<string, StoredEntry[]>();
  for (const entry of entries) {
    for (const key of getContents(entry).flatMap(getContentKeys)) {
      const bucket = index.get(key) ?? [];
      bucket.push(entry);
      index.set(key, bucket);
    }
  }
  return index;
}

/** Among the unmatched entries that resemble the row, finds the one whose date is nearest to the row's. */
function findClosest(
  { content }: FileRow,
  unmatched: ReadonlySet<StoredEntry>,
  resembles: (version: EntryContent, stored: StoredEntry) => boolean,
): RowMatch | undefined {
  let best: { readonly stored: StoredEntry; readonly days: number } | undefined;
  for (const stored of unmatched) {
    const { current, versions } = stored;
    if (current === undefined || isRoundingEntry(current)) continue;
    if (!resembles(current, stored) && !versions.some((each) => resembles(each, stored))) continue;
    const days = daysBetween(content, current);
    if (best === undefined || days < best.days) best = { stored, days };
  }
  return best && { kind: "changed", stored: best.stored, isMatchedById: false };
}

type CandidateContext = FileCoverage & { readonly stored: StoredEntry };

/**
 * If a row and an entry with the same subject and cost are more than this many days apart, they are treated as two
 * occurrences of a recurring expense, unless the entry is within the file's scope.
 */
const maxDaysApart = 7;

/** Returns whether a row and an entry agree in at least two of these: the date, the title and the amount. */
function isSimilar(
  row: EntryContent,
  entry: EntryContent,
  { stored, isCovered }: CandidateContext,
): boolean {
  if (row.kind !== entry.kind) return row.day === entry.day && hasSameAmounts(row, entry);
  if (row.day === entry.day) return isSameCost(row, entry) || isSameSubject(row, entry);
  if (!isSameCost(row, entry) || !isSameSubject(row, entry)) return false;
  return isCovered(stored) || daysBetween(row, entry) <= maxDaysApart;
}

/**
 * Applies a looser test to an imported entry that has disappeared from the file. The row must have the same payers,
 * and also the same date, the same cost or the same subject.
 */
function isLooselySimilar(
  row: EntryContent,
  entry: EntryContent,
  { stored, isExpected }: CandidateContext,
): boolean {
  if (row.kind !== entry.kind || row.payers !== entry.payers || !isExpected(stored)) return false;
  return row.day === entry.day || isSameCost(row, entry) || isSameSubject(row, entry);
}

function isSameCost(one: EntryContent, other: EntryContent): boolean {
  return one.currency === other.currency && absAmount(one.cost) === absAmount(other.cost);
}

/** Returns whether one subject contains the other, as with "Rent" and "Rent October". */
function isSameSubject({ subject: one }: EntryContent, { subject: other }: EntryContent): boolean {
  return one.includes(other) || other.includes(one);
}

function daysBetween(one: EntryContent, other: EntryContent): number {
  return Math.abs(Date.parse(one.day) - Date.parse(other.day)) / 86_400_000;
}
