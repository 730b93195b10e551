import { getSortedDays, hasEntryIds } from "../parsed-export.ts";
import type { Ownership } from "./file-owner.ts";
import { getFileEntries, hasName, type ImportedFile, needsRow } from "./imported-files.ts";
import type { Matching, Takeover, Unresolved } from "./row-resolution.ts";
import { getFileDay, type StoredEntry } from "./stored-entries.ts";

/**
 * Finds the import whose rows the file repeats only in part. Its other rows were deleted or changed, or else the two
 * are separate files, and only the user can tell.
 */
export function findLackedRows(
  matching: Matching,
  ownership: Ownership,
): Extract<Unresolved, { readonly code: "lacked_rows" }> | undefined {
  const { file, stored, sheetName, dropMissing } = matching;
  const { files, versions, own, repeated } = ownership;
  const lacks = (entry: StoredEntry) => entry.isImported && needsRow(entry) && !repeated.has(entry);
  if (hasEntryIds(file)) {
    const entries = stored.filter((each) => dropMissing && lacks(each) && !own.has(each));
    return entries.length === 0 ? undefined : { code: "lacked_rows", entries };
  }
  const lastFiles = new Map(files.flatMap((it) => [...it.listed].map((entry) => [entry, it])));
  const sources = new Set([...repeated].map((entry) => lastFiles.get(entry)));
  const days = getSortedDays(file);
  const [startDay = "", lastDay = ""] = [days[0], days.at(-1)];
  // An app's export has all of its group's rows within its dates, so `--drop-missing` may be meant for any of them.
  const coversDates = dropMissing && file.sheet === undefined && sheetName === undefined;
  const isCovered = (it: StoredEntry) => getFileDay(it) >= startDay && getFileDay(it) <= lastDay;
  const isRelated = (it: ImportedFile) =>
    sources.has(it) ||
    (own.size === 0 && hasName(it, sheetName)) ||
    (coversDates && !it.isDeclared && !it.isSheet && [...it.listed].filter(lacks).some(isCovered));
  const others = files.filter((it) => !versions.includes(it));
  // Two named sheets are known to be separate.
  const sheets = others.filter(({ isDeclared }) => isDeclared && sheetName !== undefined);
  const inSheets = new Set(sheets.flatMap(({ listed }) => [...listed]));
  // A plain sheet without a name may drop its oldest rows, as the last 90 days of an account do.
  const firstDay = file.sheet !== undefined && sheetName === undefined ? startDay : "";
  const isCutShort = (it: ImportedFile) => {
    const endsLater = [...it.listed].every((each) => getFileDay(each) < lastDay);
    const mayRoll = !it.isDeclared && (endsLater || !dropMissing);
    return getFileEntries(it).some(
      (each) => lacks(each) && !inSheets.has(each) && (!mayRoll || getFileDay(each) >= firstDay),
    );
  };
  const countRepeated = ({ listed }: ImportedFile) =>
    [...listed].filter((each) => repeated.has(each)).length;
  const earlier = others
    .filter((it) => isRelated(it) && isCutShort(it))
    .sort((one, other) => countRepeated(one) - countRepeated(other))
    .at(-1);
  if (earlier === undefined) return undefined;
  const takeover = findTakeover(matching, files, earlier);
  const entries = getFileEntries(earlier).filter(lacks);
  return { code: "lacked_rows", earlier, takeover, entries, repeatsRows: sources.has(earlier) };
}

/** Returns the options with which the file becomes the new version of `earlier` or, without that, a sheet. */
export function findTakeover(
  { file, sheetName, fileName }: Matching,
  files: readonly ImportedFile[],
  earlier: ImportedFile | undefined,
): Takeover | undefined {
  if (file.source === "table") return undefined;
  if (earlier?.isDeclared) return { sheet: earlier.name ?? "", replaces: undefined };
  const isTaken = (name: string) => files.some((it) => it.isDeclared && hasName(it, name));
  let sheet = sheetName ?? fileName;
  for (let count = 2; sheetName === undefined && isTaken(sheet); count += 1)
    sheet = `${fileName}-${count}`;
  if (earlier === undefined) return { sheet, replaces: undefined };
  // `--replaces` selects the last unnamed import that has its entry.
  const later = files.slice(files.indexOf(earlier) + 1).filter(({ isDeclared }) => !isDeclared);
  const inSheet = files.filter((it) => it.isDeclared && hasName(it, sheet));
  const elsewhere = new Set([...later, ...inSheet].flatMap(getFileEntries));
  const entries = getFileEntries(earlier);
  return { sheet, replaces: (entries.find((each) => !elsewhere.has(each)) ?? entries[0])?.number };
}

/** Detects a reused name: the rows are from January 2026, and they correct or reverse a sheet from January 2025. */
export function findReusedName(
  { rows, matches, sheetName, replaces }: Matching,
  { own }: Ownership,
  missing: readonly StoredEntry[],
): Unresolved | undefined {
  if (sheetName === undefined || replaces !== undefined || rows.length === 0) return undefined;
  const sheetDays = new Set([...own].map(getFileDay));
  if (rows.some(({ content }) => sheetDays.has(content.day))) return undefined;
  const corrected = [...matches.values()].filter(({ kind }) => kind === "changed");
  const changed = [...missing, ...corrected.map(({ stored }) => stored)].find((it) => own.has(it));
  if (changed === undefined) return undefined;
  const firstDay = rows.map(({ content }) => content.day).sort()[0];
  const newName = `${sheetName}-${firstDay}`;
  return { code: "other_sheet", name: sheetName, newName, number: changed.number };
}
