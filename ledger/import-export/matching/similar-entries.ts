import { absAmount, type EntryContent } from "../entry-content.ts";
import { isRoundingEntry } from "../rounding.ts";
import { createNearestLookup, createSubstringFinder, type DatedEntry } from "./entry-index.ts";
import type { StoredEntry } from "./stored-entries.ts";

// Each way in which a row can resemble an entry is expressed as a key that both have, so that no row is compared with
// every entry.

/** Determines which existing entries an imported file is expected to contain. */
export type FileCoverage = {
  /** Returns whether the file should contain the entry, which an earlier import added. */
  readonly isExpected: (stored: StoredEntry) => boolean;
  /**
   * Returns whether the entry is within the file's scope, so that a similar row with any date can be a correction of
   * it.
   */
  readonly isCovered: (stored: StoredEntry) => boolean;
  /** Whether all rows have the date of `--date`. Ann's "Boat, 80" then does not resemble her "Hotel, 100". */
  readonly hasCommonDay?: boolean;
};

/** Finds the unmatched entry that resembles a row and is nearest to it in date. */
export type SimilarEntryFinder = (row: EntryContent) => StoredEntry | undefined;

/** A way in which a row can resemble an entry. */
type Resemblance = {
  /** `subjects` has keys for the subject. Two contents share one of them if one subject contains the other. */
  readonly getKeys: (content: EntryContent, subjects: readonly string[]) => readonly string[];
  /** Restricts the entries to which the resemblance applies. */
  readonly only?: "isExpected" | "isCovered";
  readonly daysApart?: number;
};

/**
 * If a row and an entry with the same subject and cost are more days apart than this, they are two occurrences of a
 * recurring expense, unless the entry is within the file's scope. The value keeps a weekly expense from matching.
 */
const correctionDaysMax = 6;

const getCostAndSubjectKeys: Resemblance["getKeys"] = (content, subjects) =>
  subjects.map((subject) => `${content.kind} ${formatCost(content)} ${subject}`);

/** Two of these agree: the date, the title and the cost. Entries of different kinds need the same date and amounts. */
const closeResemblances: readonly Resemblance[] = [
  { getKeys: ({ day, amountKeys }) => amountKeys.map((amounts) => `${day} ${amounts}`) },
  {
    getKeys: (content, subjects) =>
      [formatCost(content), ...subjects].map((key) => `${content.kind} ${content.day} ${key}`),
  },
  { getKeys: getCostAndSubjectKeys, only: "isCovered" },
  { getKeys: getCostAndSubjectKeys, daysApart: correctionDaysMax },
];

/** For an imported entry that has disappeared from the file, the same payers and the title or the cost are enough. */
const looseResemblances: readonly Resemblance[] = [
  {
    getKeys: (content, subjects) =>
      [formatCost(content), ...subjects].map((key) => `${content.kind} ${content.payers} ${key}`),
    only: "isExpected",
  },
  // An expense has been marked as a repayment, or the reverse.
  {
    getKeys: (content) => [`${content.payers} ${content.day} ${formatCost(content)}`],
    only: "isExpected",
  },
];

/** The same payers and date are a loose resemblance too, if the rows have dates of their own. */
const samePayersAndDay: Resemblance = {
  getKeys: ({ kind, payers, day }) => [`${kind} ${payers} ${day}`],
  only: "isExpected",
};

/** Returns a finder for close resemblances, and then one for loose resemblances. */
export function createSimilarEntryFinders(
  rows: readonly EntryContent[],
  unmatched: ReadonlySet<StoredEntry>,
  coverage: FileCoverage,
): readonly SimilarEntryFinder[] {
  const versions = [...unmatched].flatMap((stored) =>
    stored.current === undefined || isRoundingEntry(stored.current)
      ? []
      : [...new Set([stored.current, ...stored.versions])].map((content) => ({ stored, content })),
  );
  if (rows.length === 0 || versions.length === 0) return [];
  const findRowSubjects = createSubstringFinder(new Set(rows.map(({ subject }) => subject)));
  const findEntrySubjects = createSubstringFinder(
    new Set(versions.map(({ content }) => content.subject)),
  );
  const createLookup = ({ getKeys, only, daysApart = Number.POSITIVE_INFINITY }: Resemblance) => {
    const entries = versions.flatMap(({ stored, content }): readonly DatedEntry[] => {
      if (only !== undefined && !coverage[only](stored)) return [];
      const subjects = [
        `entry:${content.subject}`,
        ...findRowSubjects(content.subject).map((subject) => `row:${subject}`),
      ];
      const day = toDayNumber(content);
      return getKeys(content, subjects).map((key) => ({ key, day, stored }));
    });
    const findNearest = createNearestLookup(entries, (stored) => unmatched.has(stored));
    return (row: EntryContent, subjects: readonly string[]) =>
      getKeys(row, subjects)
        .flatMap((key) => findNearest(key, toDayNumber(row)))
        .filter(({ days }) => days <= daysApart);
  };
  const loose = coverage.hasCommonDay
    ? looseResemblances
    : [...looseResemblances, samePayersAndDay];
  return [closeResemblances, loose].map((resemblances) => {
    const lookups = resemblances.map(createLookup);
    return (row) => {
      const subjects = [
        `row:${row.subject}`,
        ...findEntrySubjects(row.subject).map((subject) => `entry:${subject}`),
      ];
      return lookups
        .flatMap((lookup) => lookup(row, subjects))
        .sort((one, other) => one.days - other.days || one.stored.number - other.stored.number)[0]
        ?.stored;
    };
  });
}

function formatCost({ currency, cost }: EntryContent): string {
  return `${currency} ${absAmount(cost)}`;
}

function toDayNumber({ day }: EntryContent): number {
  return Date.parse(day) / 86_400_000;
}
