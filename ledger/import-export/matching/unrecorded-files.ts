import { getFileDay, type StoredEntry } from "./stored-entries.ts";

// Up to release 0.8.0, an import recorded only the dates of the rows that it repeated. Suppose that these ran from
// 20 January to 3 February. If only one earlier file has rows on both days, the import repeated that file's rows between
// them. If several have, nothing is assumed, so the import counts as a file of its own.

type EarlierFile = { readonly id: string; readonly listed: ReadonlySet<StoredEntry> };
type OlderNote = {
  readonly firstDay?: string | undefined;
  readonly repeatedDays?: readonly string[] | undefined;
};

/** Returns the entries that an import repeated besides those that it wrote, and the files that it repeated whole. */
export function inferRepeatedEntries(
  { firstDay, repeatedDays }: OlderNote,
  written: readonly StoredEntry[],
  files: readonly EarlierFile[],
): { readonly repeated: readonly StoredEntry[]; readonly replaces: readonly string[] } {
  const none = { repeated: [], replaces: [] };
  const [firstWrittenDay = ""] = written.map(getFileDay).sort();
  // Without `repeatedDays`, only the rows before the first written one are known to be repeated.
  const ends = repeatedDays ?? (firstDay && firstDay < firstWrittenDay ? [firstDay] : []);
  const [first, last] = ends;
  if (first === undefined) return none;
  const findOn = ({ listed }: EarlierFile, day: string) =>
    [...listed].filter((each) => getFileDay(each) === day);
  const candidates = files.filter((file) => ends.every((day) => findOn(file, day).length > 0));
  const latest = candidates.at(-1);
  if (latest === undefined) return none;
  const isSameFile = (file: EarlierFile) => findOn(file, first).some((it) => latest.listed.has(it));
  if (!candidates.every(isSameFile)) return none;
  const isRepeated = (day: string) =>
    day >= first && (last === undefined ? day < firstWrittenDay : day <= last);
  const repeated = [...latest.listed].filter((each) => isRepeated(getFileDay(each)));
  return { repeated, replaces: repeated.length === latest.listed.size ? [latest.id] : [] };
}
