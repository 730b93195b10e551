import { getFirstNumber } from "./imported-files.ts";
import { getFileDay, type OlderEntries } from "./older-entries.ts";
import type { Comparison, RelatedFile } from "./related-files.ts";
import type { StoredEntry } from "./stored-entries.ts";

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

/** What an import does with an entry that has no row. Only a `missing` entry can be reversed. */
export type EntryOutcome =
  | "missing"
  // The import names these entries.
  | "older"
  | "unlisted"
  | "shared"
  | "unrelated"
  // It counts these.
  | "overlapping"
  | "later"
  | "kept";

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

/** Returns a function that decides the outcome of an entry without a row. `older` is what the file's totals show. */
export function createOutcomeRule(
  files: readonly RelatedFile[],
  scope: FileScope,
  older: OlderEntries,
): (entry: StoredEntry, relation: EntryRelation) => EntryOutcome {
  const [stale, disputed] = [new Set(older.stale), new Set([...older.stale, ...older.unexplained])];
  const endsLater = files.some((it) => it.kinship === "version" && it.lastDay < scope.lastDay);
  const [oldest] = [...scope.unchanged, ...scope.edited].sort(
    (one, other) => getFirstNumber(one) - getFirstNumber(other),
  );
  const predatesRows = (entry: StoredEntry) =>
    oldest === undefined ||
    (getFirstNumber(entry) < getFirstNumber(oldest) &&
      entry.thread[0]?.command !== oldest.thread[0]?.command);
  const decideByTotals = (entry: StoredEntry, origin: EntryRelation["origin"]): EntryOutcome => {
    if (origin === "same file" && stale.has(entry) && !predatesRows(entry)) return "missing";
    if (!disputed.has(entry)) return "kept";
    return origin === "other file" || oldest === undefined ? "unrelated" : "older";
  };
  const decideOlder = (entry: StoredEntry, origin: EntryRelation["origin"]): EntryOutcome => {
    if (scope.hasTotals) return decideByTotals(entry, origin);
    // A file that starts and ends later than its last version may be the next period.
    if (origin === "same file" && !endsLater) return "missing";
    if (origin === "same file" || origin === "possibly same file") return "older";
    return scope.isWholeGroup && disputed.has(entry) ? "unrelated" : "kept";
  };
  return (entry, relation) => getOutcome(relation, scope) ?? decideOlder(entry, relation.origin);
}

/** Returns undefined if the entry is before the file's first row, and more than its origin must decide. */
function getOutcome({ origin, period }: EntryRelation, scope: FileScope): EntryOutcome | undefined {
  if (origin === "typed") return scope.isTable ? "unlisted" : "kept";
  if (origin === "lost row") return "missing";
  if (origin === "both files") return "shared";
  if (period === "before") return undefined;
  if (origin === "same file") return period === "later" ? "unlisted" : "missing";
  if (period === "later") return "later";
  if (origin === "possibly same file") return "unlisted";
  return scope.isWholeGroup ? "unrelated" : "overlapping";
}
