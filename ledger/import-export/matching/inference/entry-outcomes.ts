import { getFirstNumber } from "../imported-files.ts";
import type { EntryOutcome } from "../row-resolution.ts";
import type { StoredEntry } from "../stored-entries.ts";
import type { EntryRelation, FileScope } from "./entry-relations.ts";
import type { OlderEntries } from "./older-entries.ts";
import type { RelatedFile } from "./related-files.ts";

/** An outcome, or `undecided` if the entry is before the file's first row, and more than its origin must decide. */
type OutcomeTable = Record<
  EntryRelation["origin"],
  Record<EntryRelation["period"], EntryOutcome | "undecided">
>;

function createOutcomeTable({ isTable, isWholeGroup }: FileScope): OutcomeTable {
  const typed = isTable ? "unlisted" : "kept";
  const other = isWholeGroup ? "unrelated" : "overlapping";
  // biome-ignore format: a table
  return {
    "typed":              { before: typed,       within: typed,      after: typed,      later: typed },
    "lost row":           { before: "missing",   within: "missing",  after: "missing",  later: "missing" },
    "both files":         { before: "shared",    within: "shared",   after: "shared",   later: "shared" },
    "same file":          { before: "undecided", within: "missing",  after: "missing",  later: "unlisted" },
    "possibly same file": { before: "undecided", within: "unlisted", after: "unlisted", later: "later" },
    "similar file":       { before: "undecided", within: other,      after: other,      later: "later" },
    "other file":         { before: "undecided", within: other,      after: other,      later: "later" },
  };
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
  const table = createOutcomeTable(scope);
  return (entry, { origin, period }) => {
    const outcome = table[origin][period];
    return outcome === "undecided" ? decideOlder(entry, origin) : outcome;
  };
}
