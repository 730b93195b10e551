import { getFileEntries, hasName, type ImportedFile, needsRow } from "../imported-files.ts";
import type { Matching } from "../row-resolution.ts";
import { presumeScope } from "./infer-rows.ts";
import { isRenamed } from "./name-conflict.ts";
import { relateFiles } from "./related-files.ts";

/** The imports without `--sheet` that a new name takes over. */
type Takeover = {
  /** The sheet's entries are those of these files. */
  readonly versions: readonly ImportedFile[];
  /** Older versions and parts that are still on record. They must not keep the sheet's entries from changing. */
  readonly leftovers: readonly ImportedFile[];
};

/** Finds the last import of a file with this name, or else the version that the rows show beyond doubt. */
export function findTakeover(matching: Matching, name: string): Takeover | undefined {
  const { importedFiles, fileName } = matching;
  const scope = presumeScope(matching);
  const version = relateFiles(importedFiles, scope).find(({ kinship }) => kinship === "version");
  const undeclared = importedFiles.filter(({ isDeclared }) => !isDeclared);
  const namesakes = undeclared.filter((file) => hasName(file, name));
  const isVersion = ({ id }: ImportedFile) => id === version?.id;
  const isCertain = (file: ImportedFile) =>
    file.name === undefined || hasName(file, fileName) || isRenamed(file, scope.unchanged);
  const taken =
    namesakes.find(isVersion) ?? namesakes.at(-1) ?? undeclared.filter(isVersion).find(isCertain);
  if (taken === undefined) return undefined;
  const versions = undeclared.filter((file) => file === taken || file.id === taken.mayReplace);
  const entries = new Set([...versions.flatMap(getFileEntries), ...scope.unchanged]);
  const isLeftover = (file: ImportedFile) => {
    const rows = [...file.listed].filter(needsRow);
    return (
      !versions.includes(file) && 2 * rows.filter((it) => entries.has(it)).length > rows.length
    );
  };
  return { versions, leftovers: undeclared.filter(isLeftover) };
}
