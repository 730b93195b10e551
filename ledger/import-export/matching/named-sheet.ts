import { type Result, success } from "@receipts/formats/result.ts";
import type { FileListing } from "../../operations/members/notes.ts";
import {
  getFileEntries,
  hasListing,
  hasName,
  type ImportedFile,
  toNumberRanges,
} from "./imported-files.ts";
import { findTakeover } from "./inference/takeover.ts";
import { matchKnownRows, matchNamesakes, matchSimilarRows } from "./match-rows.ts";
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
} from "./row-resolution.ts";
import { getFileDay, type StoredEntry } from "./stored-entries.ts";

/** Compares a file with the sheet that `--sheet` names. Only that sheet's entries, and those added by hand, can change. */
export function resolveNamedSheet(
  unnamed: Matching,
  name: string,
): Result<ResolvedRows, readonly RowChange[]> {
  const { importedFiles } = unnamed;
  const declared = importedFiles.filter((file) => file.isDeclared && hasName(file, name));
  const takeover = declared.length === 0 ? findTakeover(unnamed, name) : undefined;
  const { versions = declared, leftovers = [] } = takeover ?? {};
  const others = importedFiles.filter((file) => ![...versions, ...leftovers].includes(file));
  const own = new Set(versions.flatMap(getFileEntries));
  const foreign = new Set(others.flatMap(({ listed }) => [...listed]));
  const getOutcome = (entry: StoredEntry): EntryOutcome => {
    if (!own.has(entry)) return "kept";
    if (foreign.has(entry)) return "shared";
    return entry.isImported ? "missing" : "unlisted";
  };
  const isMissing = (entry: StoredEntry) => getOutcome(entry) === "missing";

  const matching = matchUnchangedRows(unnamed, own);
  const getCandidates = () =>
    getUnmatched(matching).filter((it) => isMissing(it) || !(it.isImported || foreign.has(it)));
  const hasCommonDay = unnamed.file.sheet?.hasDateColumn === false;
  const coverage = { isExpected: isMissing, isCovered: isMissing, hasCommonDay };
  addMatches(matching, matchNamesakes(getNewRows(matching), getCandidates()));
  addMatches(matching, matchSimilarRows(getNewRows(matching), getCandidates(), coverage));
  const corrected = resolveChanges(matching, isMissing);
  if (!corrected.ok) return corrected;

  const listed = getEntries(matching.matches);
  const unmatched = getUnmatched(matching);
  const rows = { listed, missing: new Set(unmatched.filter(isMissing)) };
  const isRecorded =
    versions.length === 0
      ? listed.size === 0
      : declared.length === 1 && declared.every((file) => hasListing(file, rows));
  const listing: FileListing = {
    isSheet: true,
    name,
    isDeclared: true,
    repeated: toNumberRanges(listed),
    missing: toNumberRanges(rows.missing),
    replaces: getIds(versions),
    takesFrom: getIds(leftovers),
  };
  const gained = [...listed].filter((entry) => foreign.has(entry) && !own.has(entry));
  const origin = declared.length > 0 ? "known" : (versions[0] ?? "new");
  return success({
    matches: matching.matches,
    corrected: corrected.value,
    outcomes: new Map(unmatched.map((entry) => [entry, getOutcome(entry)])),
    notes: [],
    buildListing: (hasEvents) => (hasEvents || !isRecorded ? listing : undefined),
    sheet: {
      name,
      origin,
      otherFiles: others,
      gained,
      isReplaced: isReplaced(matching, own, rows.missing),
    },
  });
}

/** Matches the sheet's own entries first, so that an equal entry of another sheet cannot displace one of them. */
function matchUnchangedRows(unnamed: Matching, own: ReadonlySet<StoredEntry>): Matching {
  const matching = { ...unnamed, matches: new Map() };
  for (const isOwn of [true, false]) {
    const entries = unnamed.stored.filter((entry) => own.has(entry) === isOwn);
    addMatches(matching, matchKnownRows(getNewRows(matching), entries, new Map()));
  }
  return matching;
}

/** Detects a reused name: the rows are from January 2026, and they correct or reverse a sheet from January 2025. */
function isReplaced(
  { rows, matches, dropMissing }: Matching,
  own: ReadonlySet<StoredEntry>,
  missing: ReadonlySet<StoredEntry>,
): boolean {
  const sheetDays = new Set([...own].map(getFileDay));
  if (rows.length === 0 || rows.some(({ content }) => sheetDays.has(content.day))) return false;
  const corrects = [...matches.values()].some(
    ({ kind, stored }) => kind === "changed" && own.has(stored),
  );
  return corrects || (dropMissing && missing.size > 0);
}

function getIds(files: readonly ImportedFile[]): string[] {
  return files.map(({ id }) => id);
}
