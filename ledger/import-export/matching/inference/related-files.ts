import { type ImportedFile, needsRow } from "../imported-files.ts";
import { getFileDay, type StoredEntry } from "../stored-entries.ts";

// A file changes another file's entries only where it repeats most of them. February's sheet with one late receipt
// that January's has too is therefore not a version of January's sheet, and says nothing about its other rows.

/** What the file that is being imported is to an earlier one. */
export type Kinship =
  /** It repeats at least half of the earlier file's rows, and is closer to no other file. */
  | "version"
  /** It repeats more than half of the rows within its own dates, and is a version of no file. */
  | "overlap"
  /** It repeats more than half of the rows, but is closer to another file. */
  | "second version"
  /** It may be a version, but too few rows show it. */
  | "possible version"
  /** Its rows may be corrections, but none is repeated, or the earlier file has only one row. */
  | "similar"
  | "other";

export type RelatedFile = ImportedFile & { readonly kinship: Kinship; readonly lastDay: string };

/** The file that is being imported. */
export type Comparison = {
  readonly firstDay: string;
  readonly lastDay: string;
  readonly rowCount: number;
  readonly isSheet: boolean;
  /** The entries that a row has unchanged, or by id. */
  readonly unchanged: ReadonlySet<StoredEntry>;
  /** The entries that a row corrects, or probably does. */
  readonly edited: ReadonlySet<StoredEntry>;
  /** The entries for which a changed row has the date, and the title or the amount. */
  readonly resembled: ReadonlySet<StoredEntry>;
};

type Overlap = ReturnType<typeof measureOverlap>;

export function relateFiles(
  files: readonly ImportedFile[],
  comparison: Comparison,
): readonly RelatedFile[] {
  const overlaps = files.map((file) => measureOverlap(file, comparison));
  const getCloseness = ({ repeated, size }: Overlap) =>
    repeated / (size + comparison.rowCount - repeated);
  const version = overlaps
    .filter((each) => isVersion(each, comparison))
    .sort((one, other) => getCloseness(one) - getCloseness(other))
    .at(-1);
  return overlaps.map((each) => ({
    ...each.file,
    lastDay: each.lastDay,
    kinship: each === version ? "version" : getKinship(each, comparison, version !== undefined),
  }));
}

function measureOverlap(file: ImportedFile, comparison: Comparison) {
  const { firstDay, lastDay, unchanged, edited, resembled } = comparison;
  const isRepeated = (each: StoredEntry) => unchanged.has(each) || edited.has(each);
  const rows = [...file.listed].filter((each) => needsRow(each) || isRepeated(each));
  const days = rows.map(getFileDay).sort();
  const repeated = rows.filter(isRepeated);
  const isWithin = (day: string) => day >= firstDay && day <= lastDay;
  return {
    file,
    size: rows.length,
    sizeWithin: days.filter(isWithin).length,
    lastDay: days.at(-1) ?? "",
    startsAlike: days[0] === firstDay && repeated.some((each) => getFileDay(each) === firstDay),
    unchanged: rows.filter((each) => unchanged.has(each)).length,
    repeated: repeated.length,
    resembled: rows.filter((each) => isRepeated(each) || resembled.has(each)).length,
  };
}

function isVersion(overlap: Overlap, { rowCount, isSheet }: Comparison): boolean {
  const { size, repeated, unchanged, startsAlike } = overlap;
  if (repeated === 0 || 2 * repeated < size) return false;
  // Two sheets may each have a different taxi on one day, so changed rows alone must be most of both.
  if (unchanged === 0) return 2 * repeated > Math.max(size, rowCount) || (startsAlike && !isSheet);
  // One row of two may be a receipt that has moved from a new sheet to a longer one.
  return repeated > 1 || size === 1 || rowCount <= 2 || startsAlike;
}

function getKinship(overlap: Overlap, { rowCount }: Comparison, hasVersion: boolean): Kinship {
  const { size, sizeWithin, repeated, unchanged, resembled, startsAlike } = overlap;
  if (repeated === size || (unchanged > 0 && 2 * repeated > size)) return "second version";
  if (unchanged > 0 && 2 * repeated === size) return "possible version";
  if (unchanged > 0 && !hasVersion && 2 * repeated > sizeWithin) return "overlap";
  if (unchanged > 0 && !hasVersion && (startsAlike || (repeated > 1 && 2 * repeated > rowCount)))
    return "possible version";
  return size === 1 || 2 * resembled >= Math.max(size, rowCount) ? "similar" : "other";
}
