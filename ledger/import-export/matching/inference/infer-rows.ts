import { type Result, success } from "@receipts/formats/result.ts";
import type { NetAmount } from "../../entry-content.ts";
import type { ImportNote } from "../../import-problem.ts";
import {
  getSortedDays,
  hasTotals,
  isTableWithoutIds,
  type ParsedExport,
} from "../../parsed-export.ts";
import type { FileRow } from "../file-rows.ts";
import {
  findResembledEntries,
  matchEditedRows,
  matchNamesakes,
  matchSimilarRows,
  matchSwappedDates,
  type RowMatch,
} from "../match-rows.ts";
import {
  addMatches,
  type EntryOutcome,
  getEntries,
  getNewRows,
  getUnmatched,
  type Matching,
  type ResolvedRows,
  type RowChange,
  resolveChanges,
} from "../row-resolution.ts";
import { getNets, type StoredEntry } from "../stored-entries.ts";
import { createOutcomeRule } from "./entry-outcomes.ts";
import { type EntryRelation, type FileScope, getPeriod, relateEntries } from "./entry-relations.ts";
import { describeFile } from "./file-listing.ts";
import { findNameConflict } from "./name-conflict.ts";
import { classifyOlderEntries, type OlderEntries } from "./older-entries.ts";
import { relateFiles } from "./related-files.ts";

type ClassifiedEntry = EntryRelation & { readonly outcome: EntryOutcome };

/** Infers from its rows which entries belong to a file without `--sheet`, and pairs the rows with them. */
export function inferRows(matching: Matching): Result<ResolvedRows, readonly RowChange[]> {
  const { file, matches } = matching;
  const resolve = (classified: ReadonlyMap<StoredEntry, ClassifiedEntry>) =>
    resolveChanges(matching, (entry) => classified.get(entry)?.outcome === "missing");
  // Until the user has answered, probable edits count as repeated rows. Afterwards, only the confirmed ones do.
  const scope = presumeScope(matching);
  const confirmScope = () => ({
    ...scope,
    edited: new Set([...getEntries(matches)].filter((each) => !scope.unchanged.has(each))),
  });
  const presumed = classifyEntries(matching, scope);
  matchChangedRows(matching, presumed.entries);
  const firstRound = resolve(presumed.entries);
  if (!firstRound.ok) return firstRound;
  const confirmed = classifyEntries(matching, confirmScope());
  const hasRedatedRows = matchRedatedRows(matching, confirmed);
  const corrected = resolve(new Map([...presumed.entries, ...confirmed.entries]));
  if (!corrected.ok) return corrected;
  const { entries, files } = hasRedatedRows ? classifyEntries(matching, confirmScope()) : confirmed;
  const outcomes = new Map([...entries].map(([entry, { outcome }]) => [entry, outcome]));
  const conflict =
    file.sheet && findNameConflict({ ...matching, ...confirmScope(), files, outcomes });
  return success({
    matches,
    corrected: corrected.value,
    outcomes,
    notes: findSwappedDates(matching, outcomes),
    conflict,
    ...describeFile(matching, { files, outcomes, conflict }),
  });
}

/** Describes a file whose unchanged rows have been matched. Its probable edits count as `edited`. */
export function presumeScope(matching: Matching): FileScope {
  const { file, rows, matches } = matching;
  const days = getSortedDays(file);
  const [newRows, unmatched] = [getNewRows(matching), getUnmatched(matching)];
  return {
    firstDay: days[0] ?? "",
    lastDay: days.at(-1) ?? "",
    rowCount: rows.length,
    isSheet: file.sheet !== undefined,
    isTable: file.source === "table",
    isWholeGroup: file.isComplete || file.source === "table",
    hasTotals: hasTotals(file),
    unchanged: getEntries(matches),
    resembled: findResembledEntries(newRows, unmatched),
    edited: getEntries(matchEditedRows(newRows, unmatched)),
  };
}

function findSwappedDates(
  matching: Matching,
  outcomes: ResolvedRows["outcomes"],
): readonly ImportNote[] {
  const { file, dropMissing } = matching;
  if (!file.hasAmbiguousDates) return [];
  const kept = [...outcomes.keys()].filter((it) => !dropMissing || outcomes.get(it) !== "missing");
  return [...matchSwappedDates(getNewRows(matching), kept)].map(([{ row }, { number }]) => ({
    code: "swapped_date",
    row,
    number,
  }));
}

/** Relates the file to the earlier ones, and classifies each entry that has no row so far. */
function classifyEntries(matching: Matching, scope: FileScope) {
  const { file, matches, columns, importedFiles } = matching;
  const files = relateFiles(importedFiles, scope);
  const unmatched = getUnmatched(matching);
  const isOlder = (each: StoredEntry) => each.isImported && getPeriod(each, scope) === "before";
  const isExtra = (each: StoredEntry) => !each.isImported || getPeriod(each, scope) === "later";
  const older = reconcile(file, matches.size > 0, {
    older: unmatched.filter(isOlder),
    extra: [...unmatched.filter(isExtra).flatMap(getNets), ...getOwnEdits(matches)],
    members: columns.members,
  });
  const decide = createOutcomeRule(files, scope, older);
  const entries: ReadonlyMap<StoredEntry, ClassifiedEntry> = new Map(
    [...relateEntries(unmatched, files, scope)].map(([entry, relation]) => [
      entry,
      { ...relation, outcome: decide(entry, relation) },
    ]),
  );
  return { files, entries, stale: new Set(older.stale) };
}

/** Pairs the remaining rows with the entries that they may correct. The closer its file, the more a row may differ. */
function matchChangedRows(
  matching: Matching,
  entries: ReadonlyMap<StoredEntry, ClassifiedEntry>,
): void {
  const { file, dropMissing } = matching;
  const test = (check: (entry: ClassifiedEntry) => boolean) => (stored: StoredEntry) => {
    const entry = entries.get(stored);
    return entry !== undefined && check(entry);
  };
  // A file's totals decide about the entries outside its dates, once the other rows are settled.
  const isCandidate = test(({ origin, period, outcome }) => {
    if (origin === "both files" || origin === "other file") return false;
    if (origin === "typed" || !hasTotals(file) || period === "within") return true;
    return period !== "before" && outcome === "missing";
  });
  const isExpected = test(
    ({ origin, period, outcome }) =>
      outcome === "missing" || (origin !== "typed" && period === "within"),
  );
  const isInHistory = test(({ origin, period }) => origin !== "typed" && period !== "later");
  const isCovered = (stored: StoredEntry) =>
    isTableWithoutIds(file) ||
    isExpected(stored) ||
    (file.isComplete && !dropMissing && isInHistory(stored));
  const add = (pairs: ReadonlyMap<FileRow, RowMatch>) => addMatches(matching, pairs);
  const getCandidates = () => getUnmatched(matching).filter(isCandidate);
  if (file.sheet !== undefined) add(matchNamesakes(getNewRows(matching), getCandidates()));
  add(matchSimilarRows(getNewRows(matching), getCandidates(), { isExpected, isCovered }));
  add(
    matchEditedRows(
      getNewRows(matching),
      getUnmatched(matching).filter((it) => !isCandidate(it)),
    ),
  );
}

/**
 * Pairs rows with the entries outside the file's dates that they may have redated, and returns whether there are any.
 * A row that resembles another period's entry is a recurring expense, unless that entry was its file's only one.
 */
function matchRedatedRows(
  matching: Matching,
  { entries, stale }: ReturnType<typeof classifyEntries>,
): boolean {
  const { matches, dropMissing } = matching;
  const absent = [...entries].filter(
    ([entry, { period }]) =>
      stale.has(entry) || (entry.isImported && (period === "within" || period === "after")),
  );
  const isSole = absent.length === 1 && matches.size === 0 && !dropMissing;
  const redated = absent
    .filter(([entry, { origin, period }]) =>
      origin === "similar file"
        ? isSole && period !== "within"
        : stale.has(entry) && origin !== "other file" && origin !== "both files",
    )
    .map(([entry]) => entry);
  const coverage = { isExpected: () => true, isCovered: () => true };
  const pairs = matchSimilarRows(getNewRows(matching), redated, coverage);
  addMatches(matching, pairs);
  return pairs.size > 0;
}

/**
 * Classifies the older entries. Without stated totals, none is stale, and they are reported only if the file is
 * complete or repeats an earlier row, because any other file covers a new period.
 */
function reconcile(
  file: ParsedExport,
  repeatsRows: boolean,
  surplus: Parameters<typeof classifyOlderEntries>[1],
): OlderEntries {
  if (!hasTotals(file) && !file.isComplete && !repeatsRows) return { stale: [], unexplained: [] };
  const { stale, unexplained } = classifyOlderEntries(file.sums, surplus);
  return hasTotals(file)
    ? { stale, unexplained }
    : { stale: [], unexplained: [...stale, ...unexplained] };
}

/** Returns the amounts by which edits and deletions in evenly have moved the matched entries away from their rows. */
function getOwnEdits(matches: ReadonlyMap<FileRow, RowMatch>): readonly NetAmount[] {
  return [...matches.values()].flatMap((match) =>
    match.kind === "unchanged" && match.version !== match.stored.current
      ? [
          ...getNets(match.stored),
          ...match.version.nets.map((net) => ({ ...net, minor: -net.minor })),
        ]
      : [],
  );
}
