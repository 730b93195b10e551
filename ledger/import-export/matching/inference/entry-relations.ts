import { getFileDay, type StoredEntry } from "../stored-entries.ts";
import type { Comparison, RelatedFile } from "./related-files.ts";

/** How an entry relates to the file that is being imported. */
export type EntryRelation = {
  readonly origin:
    | "typed"
    /** The file had the entry, or covers it. */
    | "same file"
    /** An earlier import of the file has already found that its row is gone. */
    | "lost row"
    /** The file had the entry, but another file lists it too. */
    | "both files"
    | "possibly same file"
    | "similar file"
    | "other file";
  /** `later` means that the entry came from a file that began after this file's last row. */
  readonly period: "before" | "within" | "after" | "later";
};

export type FileScope = Comparison & {
  readonly isTable: boolean;
  /** Whether the file is an export of the whole group, which covers every imported entry within its dates. */
  readonly isWholeGroup: boolean;
  readonly hasTotals: boolean;
};

export function relateEntries(
  stored: readonly StoredEntry[],
  files: readonly RelatedFile[],
  scope: FileScope,
): ReadonlyMap<StoredEntry, EntryRelation> {
  const pairs = files.flatMap((file) =>
    [...file.listed, ...file.missing].map((entry) => ({ file, entry })),
  );
  const pairsByEntry = Map.groupBy(pairs, ({ entry }) => entry);
  return new Map(
    stored.map((entry) => {
      const period = getPeriod(entry, scope);
      const itsFiles = (pairsByEntry.get(entry) ?? []).map(({ file }) => file);
      return [entry, { period, origin: getOrigin(entry, itsFiles, { ...scope, period }) }];
    }),
  );
}

export function getPeriod(entry: StoredEntry, scope: FileScope): EntryRelation["period"] {
  const day = getFileDay(entry);
  if (day < scope.firstDay) return "before";
  if (day <= scope.lastDay) return "within";
  // Totals and evenly's own tables describe the whole group, so they have no later period.
  const hasLaterPeriods = !scope.hasTotals && !scope.isTable && scope.lastDay !== "";
  return hasLaterPeriods && (entry.fileFirstDay ?? "") > scope.lastDay ? "later" : "after";
}

function getOrigin(
  entry: StoredEntry,
  files: readonly RelatedFile[],
  { period, isWholeGroup, isTable }: FileScope & Pick<EntryRelation, "period">,
): EntryRelation["origin"] {
  if (!entry.isImported) return "typed";
  const isCovered = isWholeGroup && period === "within";
  const isSame = ({ kinship }: RelatedFile) =>
    kinship === "version" || (kinship === "overlap" && period === "within");
  const others = files
    .filter((file) => file.listed.has(entry) && !isSame(file) && file.kinship !== "second version")
    .filter((file) => !(isCovered && (isTable || !file.isSheet)));
  if (files.some(isSame) || (isCovered && others.length === 0)) {
    if (others.length > 0) return "both files";
    return files.some((file) => isSame(file) && file.missing.has(entry)) ? "lost row" : "same file";
  }
  const mayBeSame = ({ kinship }: RelatedFile) =>
    kinship === "second version" || kinship === "possible version";
  if (files.some(mayBeSame) && others.every(mayBeSame)) return "possibly same file";
  const isSimilar = (file: RelatedFile) => file.kinship === "similar" && file.listed.has(entry);
  return files.some(isSimilar) ? "similar file" : "other file";
}
