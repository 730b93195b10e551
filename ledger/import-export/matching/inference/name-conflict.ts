import type { EntryContent } from "../../entry-content.ts";
import { getFileEntries, hasName, type ImportedFile, needsRow } from "../imported-files.ts";
import type { Matching, NameConflict, ResolvedRows } from "../row-resolution.ts";
import { getFileDay, type StoredEntry } from "../stored-entries.ts";
import type { Comparison, RelatedFile } from "./related-files.ts";

// People reuse and change file names, so a file's name decides nothing. It only causes a warning if it contradicts
// what the rows suggest.

/** A finished comparison, in which `edited` has the entries that the import corrects. */
type Evidence = Comparison &
  Pick<Matching, "fileName" | "rows"> &
  Pick<ResolvedRows, "outcomes"> & { readonly files: readonly RelatedFile[] };

/** Returns a path without its folder, its extension, and the number that a browser adds to a repeated download. */
export function getFileName(path: string): string {
  const base = path.replace(/^.*[\\/]/s, "");
  return base.replace(/(?: ?\(\d{1,3}\))?\.(?:csv|tsv|txt)$/i, "").trim() || base;
}

export function findNameConflict(evidence: Evidence): NameConflict | undefined {
  const version = evidence.files.find(({ kinship }) => kinship === "version");
  return findKeptEntries(evidence, version) ?? findChangedEntries(evidence, version);
}

/** Returns whether two thirds of a file's rows recur unchanged, which outweighs a different name. */
export function isRenamed(file: ImportedFile, unchanged: ReadonlySet<StoredEntry>): boolean {
  return isTwoThirds(getFileEntries(file).filter(needsRow), (entry) => unchanged.has(entry));
}

/** Finds the entries that the last file of this name keeps, although the new file seems to have lost or redated them. */
function findKeptEntries(evidence: Evidence, version?: RelatedFile): NameConflict | undefined {
  const { files, fileName, rows, outcomes } = evidence;
  const earlier = files.findLast((file) => hasName(file, fileName));
  if (earlier === undefined || (version && hasName(version, fileName))) return undefined;
  const entries = [...earlier.listed].filter(
    (entry) =>
      entry.isImported && needsRow(entry) && (outcomes.get(entry) ?? "missing") !== "missing",
  );
  const omitYear = ({ day, subject, cost }: EntryContent) => `${day.slice(5)} ${subject} ${cost}`;
  const keys = new Set(rows.map(({ content }) => omitYear(content)));
  const isRedated = ({ versions }: StoredEntry) => versions.some((it) => keys.has(omitYear(it)));
  // The next period's file repeats at most the last rows of the earlier one.
  const firstDay = findFirstRepeatedDay(earlier, evidence);
  const isShortened =
    firstDay !== undefined &&
    entries.some((entry) => getFileDay(entry) > firstDay) &&
    !isRolling(earlier, evidence);
  return entries.length > 0 && (isShortened || isTwoThirds(entries, isRedated))
    ? { kind: "keeps", earlier, entries, sheetName: fileName }
    : undefined;
}

/** Finds the entries that the import corrects or misses in a file of another name. */
function findChangedEntries(evidence: Evidence, version?: RelatedFile): NameConflict | undefined {
  const { files, fileName, firstDay, unchanged, edited, outcomes } = evidence;
  const isChanged = (entry: StoredEntry) => edited.has(entry) || outcomes.get(entry) === "missing";
  // An entry of this file's own version may be listed by other files too.
  const findChanged = (file: RelatedFile) =>
    getFileEntries(file).filter(
      (entry) => isChanged(entry) && (file === version || !version?.listed.has(entry)),
    );
  const earlier = files
    .filter((file) => file.name !== undefined && !hasName(file, fileName))
    .filter((file) => !isRenamed(file, unchanged) && !isRolling(file, evidence))
    .findLast((file) => findChanged(file).length > 0);
  if (earlier === undefined) return undefined;
  const isTaken = files.some((file) => hasName(file, fileName));
  const newName = isTaken ? `${fileName}-${firstDay}` : fileName;
  const sheetName = version === earlier ? newName : (version?.name ?? newName);
  return { kind: "changes", earlier, entries: findChanged(earlier), sheetName };
}

/** Returns whether the new file has dropped the first rows of an earlier one, and ends later. `--sheet` would reverse those rows. */
function isRolling(file: RelatedFile, evidence: Evidence): boolean {
  const firstDay = findFirstRepeatedDay(file, evidence);
  const isDropped = (entry: StoredEntry) =>
    !evidence.unchanged.has(entry) &&
    !evidence.edited.has(entry) &&
    getFileDay(entry) <= (firstDay ?? "");
  return file.lastDay < evidence.lastDay && [...file.listed].filter(needsRow).some(isDropped);
}

function findFirstRepeatedDay({ listed }: ImportedFile, { unchanged }: Evidence) {
  return [...listed]
    .filter((entry) => unchanged.has(entry))
    .map(getFileDay)
    .sort()[0];
}

function isTwoThirds(
  entries: readonly StoredEntry[],
  test: (entry: StoredEntry) => boolean,
): boolean {
  return 3 * entries.filter(test).length >= 2 * entries.length;
}
