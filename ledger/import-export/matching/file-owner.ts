import { failure, type Result, success } from "@receipts/formats/result.ts";
import { getFirstDay, hasEntryIds } from "../parsed-export.ts";
import {
  getFileEntries,
  getFirstNumber,
  hasName,
  type ImportedFile,
  needsRow,
} from "./imported-files.ts";
import type { Matching, Unresolved } from "./row-resolution.ts";
import { getFileDay, type StoredEntry } from "./stored-entries.ts";

// A file changes only its own entries, which `--sheet`, `--replaces` or its entry ids declare. What its rows have in
// common with another import can stop it, but never gives it an entry to change.

type Entries = ReadonlySet<StoredEntry>;

/** How a file relates to the earlier imports. */
export type Ownership = {
  readonly files: readonly ImportedFile[];
  /** The entries whose rows the file has unchanged. */
  readonly repeated: Entries;
  readonly own: Entries;
  /** The entries that have left the sheet, and still count. */
  readonly kept: Entries;
  /** The entries for which another file has a row. */
  readonly foreign: Entries;
  /** The earlier imports that the file replaces. */
  readonly versions: readonly ImportedFile[];
  /** The older versions of a rolling file that gets a name. They keep only the rows that the sheet has dropped. */
  readonly takesFrom: readonly ImportedFile[];
  readonly others: readonly ImportedFile[];
};

/** Returns the imports that `--sheet` and `--replaces` name. */
export function findDeclaredFiles(
  { sheetName, replaces }: Matching,
  files: readonly ImportedFile[],
): Result<readonly ImportedFile[], Unresolved> {
  const sheets = files.filter((each) => each.isDeclared && hasName(each, sheetName));
  if (replaces === undefined) return success(sheets);
  const hasEntry = (each: ImportedFile) =>
    [...getFileEntries(each), ...each.kept].some(({ thread }) =>
      thread.some(({ number }) => number === replaces),
    );
  // Once the sheet has the entry, the same command must not take over a further import.
  if (sheets.some(hasEntry)) return success(sheets);
  const taken = files.findLast((each) => !each.isDeclared && hasEntry(each));
  return taken ? success([...sheets, taken]) : failure({ code: "no_import", number: replaces });
}

export function findOwnership(
  matching: Matching,
  { files, declared }: Record<"files" | "declared", readonly ImportedFile[]>,
  repeated: Entries,
): Ownership {
  const { file, sheetName: name } = matching;
  const lacks = (entry: StoredEntry) => needsRow(entry) && !repeated.has(entry);
  // If the file has every row of an unnamed import, it can take its place without changing anything.
  const unnamed = files.filter(({ isDeclared }) => !isDeclared);
  const getRows = (it: ImportedFile) => (name === undefined ? getFileEntries(it) : [...it.listed]);
  const contained = unnamed.filter((it) => overlaps(it, repeated) && !getRows(it).some(lacks));
  const longer = unnamed.filter(({ id }) =>
    contained.some((it) => hasName(it, name) && it.mayReplace === id),
  );
  const versions =
    file.source === "table" ? [] : [...new Set([...declared, ...contained, ...longer])];

  const own = new Set([
    ...declared.flatMap(getFileEntries),
    ...findTableEntries(matching, repeated),
  ]);
  const firstDay = getFirstDay(file);
  const hasRolled = ({ listed }: ImportedFile) => {
    const dropped = [...listed].filter((each) => lacks(each) && !own.has(each));
    return 2 * dropped.length < listed.size && dropped.every((it) => getFileDay(it) < firstDay);
  };
  const takesOver = name !== undefined && versions.some(({ isDeclared }) => !isDeclared);
  const takesFrom = unnamed.filter((it) => takesOver && !versions.includes(it) && hasRolled(it));
  const others = files.filter((it) => !(versions.includes(it) || takesFrom.includes(it)));
  // Without a name, only the entries for rounding pass to the new version.
  for (const each of versions.flatMap(getFileEntries))
    if (name !== undefined || !needsRow(each)) own.add(each);
  const foreign = new Set(hasEntryIds(file) ? [] : others.flatMap(({ listed }) => [...listed]));
  const kept = new Set(declared.flatMap((it) => it.kept).filter((it) => !own.has(it)));
  return { files, repeated, own, kept, foreign, versions, takesFrom, others };
}

export function overlaps({ listed }: ImportedFile, entries: Entries): boolean {
  return [...listed].some((each) => entries.has(each));
}

/** Returns the imported entries that a table must have had: those within its dates that are older than its newest. */
function findTableEntries({ file, stored }: Matching, repeated: Entries): readonly StoredEntry[] {
  if (!hasEntryIds(file)) return [];
  const newest = [...repeated].reduce((max, each) => Math.max(max, getFirstNumber(each)), 0);
  const firstDay = getFirstDay(file);
  return stored.filter(
    (each) => each.isImported && getFirstNumber(each) < newest && getFileDay(each) >= firstDay,
  );
}
