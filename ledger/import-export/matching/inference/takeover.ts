import { getFileEntries, hasName, type ImportedFile, needsRow } from "../imported-files.ts";
import type { Matching } from "../row-resolution.ts";
import type { StoredEntry } from "../stored-entries.ts";
import { presumeScope } from "./infer-rows.ts";
import { isRenamed } from "./name-conflict.ts";
import { type Comparison, relateFiles } from "./related-files.ts";

/** The imports without `--sheet` that a new name takes over. */
type Takeover = {
  /** The sheet's entries are those of these files. */
  readonly versions: readonly ImportedFile[];
  /** Older versions and parts that are still on record. They must not keep the sheet's entries from changing. */
  readonly leftovers: readonly ImportedFile[];
};

/** Finds the imports whose entries become those of a sheet that is named for the first time. */
export function findTakeover(matching: Matching, name: string): Takeover | undefined {
  const scope = presumeScope(matching);
  const taken = chooseImport(matching, name, scope);
  if (taken === undefined) return undefined;
  const unnamed = listUnnamedImports(matching);
  const versions = unnamed.filter((file) => file === taken || file.id === taken.mayReplace);
  const entries = new Set([...versions.flatMap(getFileEntries), ...scope.unchanged]);
  const others = unnamed.filter((file) => !versions.includes(file));
  return { versions, leftovers: others.filter((file) => consistsMostlyOf(file, entries)) };
}

/**
 * Chooses the import to take over. For `download.csv --sheet 2026-01`, that is the first of these:
 *
 * 1. The `2026-01.csv` of which the rows are a new version.
 * 2. The last `2026-01.csv`, whatever its rows.
 * 3. Any file of which the rows are a new version. If it is known to have had another name than `download.csv`, two
 *    thirds of its rows must be unchanged.
 */
function chooseImport(
  matching: Matching,
  name: string,
  scope: Comparison,
): ImportedFile | undefined {
  const unnamed = listUnnamedImports(matching);
  const related = relateFiles(matching.importedFiles, scope);
  const versionId = related.find(({ kinship }) => kinship === "version")?.id;
  const version = unnamed.find(({ id }) => id === versionId);
  if (version !== undefined && hasName(version, name)) return version;

  const lastNamesake = unnamed.findLast((file) => hasName(file, name));
  if (lastNamesake !== undefined) return lastNamesake;

  if (version === undefined) return undefined;
  const hadOtherName = version.name !== undefined && !hasName(version, matching.fileName);
  return !hadOtherName || isRenamed(version, scope.unchanged) ? version : undefined;
}

function listUnnamedImports({ importedFiles }: Matching): readonly ImportedFile[] {
  return importedFiles.filter(({ isDeclared }) => !isDeclared);
}

/** Returns whether more than half of a file's rows are among the entries: three of four, but not two. */
function consistsMostlyOf(file: ImportedFile, entries: ReadonlySet<StoredEntry>): boolean {
  const rows = [...file.listed].filter(needsRow);
  return rows.filter((row) => entries.has(row)).length > rows.length / 2;
}
