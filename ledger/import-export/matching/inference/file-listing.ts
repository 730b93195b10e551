import type { FileListing } from "../../../operations/members/notes.ts";
import { hasListing, type ImportedFile, needsRow, toNumberRanges } from "../imported-files.ts";
import { getEntries, type Matching, type ResolvedRows } from "../row-resolution.ts";
import type { RelatedFile } from "./related-files.ts";

type Inference = Pick<ResolvedRows, "outcomes" | "conflict"> & {
  readonly files: readonly RelatedFile[];
};

/** Returns what an import without `--sheet` records about its file, and the named sheet that it continues, if any. */
export function describeFile(
  { file: { source, sheet }, matches, fileName }: Matching,
  { outcomes, files, conflict }: Inference,
): Pick<ResolvedRows, "buildListing" | "sheet"> {
  const isTable = source === "table";
  const listed = getEntries(matches);
  const missing = new Set([...outcomes.keys()].filter((each) => outcomes.get(each) === "missing"));
  const isKnown =
    isTable || listed.size === 0 || files.some((it) => hasListing(it, { listed, missing }));
  const version = sheet && files.find(({ kinship }) => kinship === "version");
  // A named sheet stays on record, unless this file continues it.
  const isReplaceable = (file: RelatedFile) =>
    file.kinship.endsWith("version") && (!file.isDeclared || file === version);
  const remaining = files.filter((file) => !isReplaceable(file));
  // An earlier version stays on record while it alone accounts for an entry, because it may be another period's file.
  const isReplaced = (file: RelatedFile) =>
    isReplaceable(file) &&
    file.isTable === isTable &&
    [...file.listed, ...file.missing]
      .filter(
        (each) => each.isImported && needsRow(each) && !listed.has(each) && !missing.has(each),
      )
      .every(
        (each) =>
          file.kinship !== "possible version" && remaining.some((it) => it.listed.has(each)),
      );
  const buildListing = (hasEvents: boolean): FileListing | undefined =>
    !hasEvents && isKnown
      ? undefined
      : {
          isSheet: sheet !== undefined,
          ...(sheet && chooseName(fileName, { version, conflict, hasEvents })),
          repeated: toNumberRanges(listed),
          missing: toNumberRanges(missing),
          replaces: files.filter(isReplaced).map(({ id }) => id),
        };
  const name = version?.isDeclared ? version.name : undefined;
  return name === undefined
    ? { buildListing }
    : { buildListing, sheet: { name, origin: "inferred", otherFiles: [], gained: [] } };
}

/** Names a sheet's record so that a later `--sheet`, such as the one that a warning advises, finds the right entries. */
function chooseName(
  fileName: string,
  {
    version,
    conflict,
    hasEvents,
  }: Pick<Inference, "conflict"> & {
    readonly version: ImportedFile | undefined;
    readonly hasEvents: boolean;
  },
): Pick<FileListing, "name" | "isDeclared" | "mayReplace"> {
  if (version?.isDeclared) return { name: version.name, isDeclared: true };
  if (conflict?.kind === "changes" && conflict.earlier === version) return { name: version.name };
  // `undo` skips an import without events, so its record would hide the earlier file of this name.
  if (conflict?.kind === "keeps" && !hasEvents) {
    const { id, isDeclared } = conflict.earlier;
    return { name: fileName, isDeclared, mayReplace: id };
  }
  return { name: fileName };
}
