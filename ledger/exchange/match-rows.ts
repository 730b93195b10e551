import { type Content, isSame, isSameMoney, keysOf, sizeOf } from "./content.ts";
import type { FileRow } from "./file-rows.ts";
import { isRounding } from "./rounding.ts";
import type { Stored } from "./stored-entries.ts";

/** How a row relates to the group's entries. A row without a match is new. */
export type Match =
  /** The entry has the row's content, or had it before it was edited or deleted in evenly. */
  | { readonly is: "known"; readonly stored: Stored; readonly version: Content }
  /** The row has the entry's id, or resembles an entry that no other row accounts for. */
  | { readonly is: "changed"; readonly stored: Stored; readonly isById: boolean };

/** What a file is expected to list. */
export type Coverage = {
  /** Returns whether an earlier import added the entry, and it is not older than the file's first row. */
  readonly isExpected: (stored: Stored) => boolean;
  /** Returns whether the file may list the entry under any date. */
  readonly isCovered: (stored: Stored) => boolean;
};

type Matching = Coverage & {
  /** Returns the entries that a row's id refers to. */
  readonly byId: (row: FileRow) => readonly Stored[];
};

/** Pairs rows with entries, each at most once: by id, then by content, then by resemblance. */
export function matchRows(
  rows: readonly FileRow[],
  stored: readonly Stored[],
  { byId, ...coverage }: Matching,
): ReadonlyMap<FileRow, Match> {
  const matches = new Map<FileRow, Match>();
  const free = new Set(stored);
  const pass = (find: (row: FileRow) => Match | undefined) => {
    for (const row of rows) {
      const match = matches.has(row) ? undefined : find(row);
      if (match === undefined) continue;
      matches.set(row, match);
      free.delete(match.stored);
    }
  };
  const firstKnown = (row: FileRow, among: readonly Stored[]) => {
    const found = among.find((each) => free.has(each) && versionOf(row, each) !== undefined);
    const version = found && versionOf(row, found);
    return found && version && ({ is: "known", stored: found, version } as const);
  };
  pass((row) => firstKnown(row, byId(row)));
  pass((row) => {
    const found = byId(row).find((each) => free.has(each));
    if (found === undefined) return undefined;
    return found.current === undefined
      ? { is: "known", stored: found, version: row.content }
      : { is: "changed", stored: found, isById: true };
  });
  for (const index of indexes(stored)) {
    pass((row) =>
      firstKnown(
        row,
        keysOf(row.content).flatMap((key) => index.get(key) ?? []),
      ),
    );
  }
  for (const resembles of [isClose, isLooselyClose]) {
    pass((row) =>
      closest(row, free, (version, each) =>
        resembles(row.content, version, { stored: each, ...coverage }),
      ),
    );
  }
  return matches;
}

function versionOf({ content }: FileRow, { current, versions }: Stored): Content | undefined {
  return [current, ...versions].find((version) => version && isSame(content, version));
}

/** Indexes entries by content, in order of preference: imported before typed, and unchanged before edited. */
function indexes(stored: readonly Stored[]): readonly ReadonlyMap<string, readonly Stored[]>[] {
  const imported = stored.filter(({ isImported }) => isImported);
  const typed = stored.filter(({ isImported }) => !isImported);
  return [imported, typed].flatMap((entries) => [
    indexBy(entries, ({ current }) => (current === undefined ? [] : [current])),
    indexBy(entries, ({ versions }) => versions),
  ]);
}

function indexBy(
  entries: readonly Stored[],
  contentsOf: (stored: Stored) => readonly Content[],
): ReadonlyMap<string, readonly Stored[]> {
  const index = new Map<string, Stored[]>();
  for (const entry of entries) {
    for (const key of contentsOf(entry).flatMap(keysOf)) {
      const same = index.get(key) ?? [];
      same.push(entry);
      index.set(key, same);
    }
  }
  return index;
}

/** Finds the resembling entry whose date is nearest to the row's. */
function closest(
  { content }: FileRow,
  free: ReadonlySet<Stored>,
  resembles: (version: Content, stored: Stored) => boolean,
): Match | undefined {
  let best: { readonly stored: Stored; readonly days: number } | undefined;
  for (const stored of free) {
    const { current, versions } = stored;
    if (current === undefined || isRounding(current)) continue;
    if (!resembles(current, stored) && !versions.some((each) => resembles(each, stored))) continue;
    const days = daysBetween(content, current);
    if (best === undefined || days < best.days) best = { stored, days };
  }
  return best && { is: "changed", stored: best.stored, isById: false };
}

type Candidate = Coverage & { readonly stored: Stored };

/** Further apart than this, equal entries are taken for a recurring expense, unless the file covers both dates. */
const nearDays = 7;

/** Returns whether two of the date, the title and the amount agree. */
function isClose(row: Content, entry: Content, { stored, isCovered }: Candidate): boolean {
  if (row.kind !== entry.kind) return row.day === entry.day && isSameMoney(row, entry);
  if (row.day === entry.day) return isSameCost(row, entry) || isSameSubject(row, entry);
  if (!isSameCost(row, entry) || !isSameSubject(row, entry)) return false;
  return isCovered(stored) || daysBetween(row, entry) <= nearDays;
}

/** An entry that disappeared from the file needs less evidence: the same payers, and one field in common. */
function isLooselyClose(row: Content, entry: Content, { stored, isExpected }: Candidate): boolean {
  if (row.kind !== entry.kind || row.payers !== entry.payers || !isExpected(stored)) return false;
  return row.day === entry.day || isSameCost(row, entry) || isSameSubject(row, entry);
}

function isSameCost(one: Content, other: Content): boolean {
  return one.currency === other.currency && sizeOf(one.cost) === sizeOf(other.cost);
}

/** "Rent" and "Rent October" have the same subject. */
function isSameSubject({ subject: one }: Content, { subject: other }: Content): boolean {
  return one.includes(other) || other.includes(one);
}

function daysBetween(one: Content, other: Content): number {
  return Math.abs(Date.parse(one.day) - Date.parse(other.day)) / 86_400_000;
}
