import type { GroupHistory } from "../operations/history.ts";
import type { EntryContent } from "./entry-content.ts";
import type { FileRow } from "./file-rows.ts";
import type { RowMatch } from "./match-rows.ts";
import { getFileDay } from "./older-entries.ts";
import { getImportNotes, type StoredEntry } from "./stored-entries.ts";

// Two files that share a row are versions of one export. Files that share none may cover different periods, so neither
// says anything about the entries outside its own dates.

export type FileRelations = {
  /** Returns whether an imported entry is outside the file's dates, and came from a file that shares no row with it. */
  readonly isProtected: (stored: StoredEntry) => boolean;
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
};

/** Relates a file to the files that were imported before. `days` has the file's dates in order. */
export function relateFiles(days: readonly string[], comparison: Comparison): FileRelations {
  const [firstDay = "", lastDay = ""] = [days[0], days.at(-1)];
  const matched = [...comparison.matches.values()].map(({ stored }) => stored);
  const files = readImportedFiles(comparison);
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
  const commands = new Set(related.map(({ command }) => command));
  return {
    isProtected: (stored) =>
      stored.isImported &&
      !commands.has(getFirstCommand(stored)) &&
      (getFileDay(stored) < firstDay || getFileDay(stored) > lastDay),
    wasListed: (stored) => similar.some(({ lists }) => lists(stored)),
    isCorrectable: (stored) => !stored.isImported || correctable.some(({ lists }) => lists(stored)),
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

type ImportedFile = {
  /** The command that imported the file. */
  readonly command: string;
  readonly firstAddedDay: string;
  readonly hasOneRow: boolean;
  /** Returns whether the file had a row for an entry. */
  readonly lists: (stored: StoredEntry) => boolean;
};

/** Returns the files that added entries. */
function readImportedFiles({ history, stored }: Comparison): readonly ImportedFile[] {
  const notes = getImportNotes(history);
  const imported = stored.filter(({ isImported }) => isImported);
  return [...Map.groupBy(imported, getFirstCommand)].map(([command, added]) => {
    const { firstDay, repeatedDays } = notes.get(command) ?? {};
    const [firstAddedDay = ""] = added.map(getFileDay).sort();
    const firstNumber = added[0]?.thread[0]?.number ?? 0;
    // Without `repeatedDays`, only the rows before the first added one are known to be repeated.
    const isRepeated = (day: string) =>
      repeatedDays === undefined
        ? day >= (firstDay ?? firstAddedDay) && day < firstAddedDay
        : day >= (repeatedDays[0] ?? "") && day <= (repeatedDays[1] ?? "");
    const lists = (each: StoredEntry) =>
      getFirstCommand(each) === command ||
      ((each.thread[0]?.number ?? 0) < firstNumber && isRepeated(getFileDay(each)));
    const repeatsRows =
      repeatedDays === undefined ? isRepeated(firstDay ?? "") : repeatedDays.length > 0;
    return { command, firstAddedDay, hasOneRow: added.length === 1 && !repeatsRows, lists };
  });
}

function getFirstCommand({ thread }: StoredEntry): string {
  return thread[0]?.command ?? "";
}
