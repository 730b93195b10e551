import type { GroupHistory } from "../../operations/history.ts";
import type { EntryContent } from "../entry-content.ts";
import type { FileRow } from "./file-rows.ts";
import { readImportedFiles } from "./imported-files.ts";
import type { RowMatch } from "./match-rows.ts";
import { getFileDay } from "./older-entries.ts";
import type { StoredEntry } from "./stored-entries.ts";

// Two files that share a row are versions of one export. Files that share none may cover different periods, so neither
// says anything about the other's entries. Only an export of the whole group covers every entry within its dates.

export type FileRelations = {
  /** Returns whether an imported entry belongs to another file, so that its absence from this one means nothing. */
  readonly isProtected: (stored: StoredEntry) => boolean;
  /**
   * Returns whether `--drop-missing` may reverse or overwrite the entry. A sheet must share an unchanged row, or all
   * of its dates, with the entry's file, because one row with the same date and title may be someone else's late receipt.
   */
  readonly isDroppable: (stored: StoredEntry) => boolean;
  /**
   * Returns whether the entry was in a version of this file that reached its last date. A file that ends later may
   * instead be the next period, which repeats the last rows of the previous one.
   */
  readonly isOfSamePeriod: (stored: StoredEntry) => boolean;
  /** Returns whether any file that may share a row with this one added or repeated the entry. */
  readonly wasListed: (stored: StoredEntry) => boolean;
  /**
   * Returns whether a row that resembles the entry may correct it. A row that resembles the entry of an unrelated file
   * is a recurring expense, such as the next month's rent.
   */
  readonly isCorrectable: (stored: StoredEntry) => boolean;
};

type Comparison = {
  readonly history: GroupHistory;
  readonly stored: readonly StoredEntry[];
  readonly rows: readonly FileRow[];
  /** The rows that match an entry by id or by content. */
  readonly matches: ReadonlyMap<FileRow, RowMatch>;
  /** Whether the file is an export of the whole group. */
  readonly isWholeGroup: boolean;
  readonly isSheet: boolean;
};

/** Relates a file to the files that were imported before. `days` has the file's dates in order. */
export function relateFiles(days: readonly string[], comparison: Comparison): FileRelations {
  const [firstDay = "", lastDay = ""] = [days[0], days.at(-1)];
  const matched = [...comparison.matches.values()].map(({ stored }) => stored);
  const files = readImportedFiles(comparison.history, comparison.stored);
  const edited = findEditedEntries(comparison, ({ subject, amountKeys }) => [
    subject,
    ...amountKeys,
  ]);
  const similar = files.filter(({ lists }) => matched.some(lists) || edited.some(lists));
  const sameCost = findEditedEntries(comparison, ({ cost, currency }) => [`${cost} ${currency}`]);
  // A file of one row has no other row that a later version could share.
  const correctable = [
    ...similar,
    ...files.filter(({ hasOneRow, lists }) => hasOneRow || sameCost.some(lists)),
  ];
  // Where two periods meet, different rows can look like an edit. Two periods do not start on the same day.
  const related = similar.filter(
    ({ lists, firstAddedDay }) => firstAddedDay === firstDay || matched.some(lists),
  );
  const ownEntries = new Set(related.flatMap(({ added }) => added));
  const isCorrectable = (stored: StoredEntry) =>
    !stored.isImported || correctable.some(({ lists }) => lists(stored));
  const isCoveredByDate = (stored: StoredEntry) =>
    (comparison.isWholeGroup || isCorrectable(stored)) &&
    getFileDay(stored) >= firstDay &&
    getFileDay(stored) <= lastDay;
  const samePeriod = related.filter((file) => file.lastDay >= lastDay);
  const isProtected = (stored: StoredEntry) =>
    stored.isImported && !ownEntries.has(stored) && !isCoveredByDate(stored);
  const hasSameDates = (entries: readonly StoredEntry[]) =>
    entries.map(getFileDay).sort().join() === days.join();
  const versions = similar.filter(
    ({ lists }) => matched.some(lists) || hasSameDates(comparison.stored.filter(lists)),
  );
  return {
    isProtected,
    isDroppable: (stored) =>
      !isProtected(stored) && (!comparison.isSheet || versions.some(({ lists }) => lists(stored))),
    isOfSamePeriod: (stored) =>
      ownEntries.has(stored) && samePeriod.some(({ lists }) => lists(stored)),
    wasListed: (stored) => similar.some(({ lists }) => lists(stored)),
    isCorrectable,
  };
}

/** Returns the entries for which an unmatched row has the same date, and one of the same fields. */
function findEditedEntries(
  { stored, rows, matches }: Comparison,
  getFields: (content: EntryContent) => readonly string[],
): readonly StoredEntry[] {
  const getKeys = (content: EntryContent) =>
    getFields(content).map((field) => `${content.day} ${field}`);
  const keys = new Set(rows.flatMap((row) => (matches.has(row) ? [] : getKeys(row.content))));
  return stored.filter(({ versions }) => versions.flatMap(getKeys).some((key) => keys.has(key)));
}
