import { findCopies } from "../../disclosure/find-copies.ts";
import { decodedBytesMax } from "../../disclosure/packed-files.ts";
import { getFamily, type ListedOutput, listRunOutputs } from "../../paths/outputs.ts";
import { findGitIgnored } from "../../privacy/git-ignored.ts";
import { hasPublishSetting } from "../../privacy/withheld-inputs.ts";
import { root } from "../../project.ts";
import { readAccepted } from "../../runs/comparison/accepted-files.ts";
import { readPublishedResults } from "../correction/published-results.ts";
import { listDependencies, type SearchedRun } from "./copy-search.ts";
import { isEdited, type Job, withoutDigits } from "./job-edits.ts";

// A job can name its extracts of an ignored download after the data, with one file for each region or year. If those are
// public without a flag, so is the next one. `--publish` is consent for the named file only, so it ends this rule.

/** A new output that is a certain copy of the withheld `source`. */
export type NewCopy = { readonly output: ListedOutput; readonly source: string };

/** One public file with private rows is no series. */
const extractsMin = 2;

const yearPattern = /(?<!\d)(?:19|20)\d\d(?!\d)/g;

/** Returns the new copies that continue the public extracts of their run. */
export function listContinuedExtracts(
  copies: readonly NewCopy[],
  searched: SearchedRun,
): readonly NewCopy[] {
  const ignored = findGitIgnored(
    copies.map(({ source }) => source),
    root,
  );
  const extracts = copies.filter(({ source }) => ignored.has(source));
  if (extracts.length === 0) return [];
  const job = { ...searched, committed: readPublishedResults("HEAD").runs };
  const redated = listRedated(extracts, job);
  const others = extracts.filter((copy) => !redated.includes(copy) && hasNewData(copy.source, job));
  return [...redated, ...listAdded(others, redated, job)];
}

/** Lists the copies that replace last year's extract. Another number in a name may select other rows, as an account's does. */
function listRedated(copies: readonly NewCopy[], job: Job): readonly NewCopy[] {
  const { entry, outputs, files } = job;
  const series = groupUnflagged(job, ({ file }) => withoutDigits(file));
  return copies.filter(({ output: { file }, source }) => {
    const years = new Set(file.match(yearPattern));
    const toLastYear = (text: string) =>
      text.replaceAll(yearPattern, (year) => (years.has(year) ? `${Number(year) - 1}` : year));
    const replaced = toLastYear(file);
    const isInSeries = series.get(withoutDigits(file))?.some((it) => it.file === replaced);
    if (!isInSeries || outputs.has(replaced) || isEdited(job, source, toLastYear)) return false;
    const former = readAccepted(entry, replaced) ?? Buffer.of();
    const [match] = findCopies([former], files);
    if (match?.isCertain && match.name === source) return true;
    // The rows of last year's extract may have left the download.
    return hasNewData(source, job) && resembles(former, outputs.get(file) ?? Buffer.of());
  });
}

/** Returns whether a copy has only words that a public file has, and at most twice its size. */
function resembles(former: Buffer, copy: Buffer): boolean {
  if (copy.length > former.length * 2 || Math.max(copy.length, former.length) > decodedBytesMax)
    return false;
  const [known, words] = [listWords(former), listWords(copy)];
  return words.size > 0 && [...words].every((word) => known.has(word));
}

function listWords(bytes: Buffer): ReadonlySet<string> {
  const words = new Set<string>();
  for (const [word] of bytes.toString().matchAll(/\p{L}+/gu)) words.add(word);
  return words;
}

/** Lists the copies that new data has added beside several public extracts of the same download and type. */
function listAdded(
  copies: readonly NewCopy[],
  redated: readonly NewCopy[],
  job: Job,
): readonly NewCopy[] {
  const families = groupUnflagged(job, getFamily);
  const getKey = ({ output, source }: NewCopy) => `${getFamily(output)}\0${withoutDigits(source)}`;
  return [...Map.groupBy(copies, getKey)].flatMap(([key, added]) => {
    const [first] = added;
    if (first === undefined || isEdited(job, first.source)) return [];
    const accepted = families.get(getFamily(first.output));
    if (accepted === undefined) return [];
    const contents = accepted.flatMap(({ file }) => job.outputs.get(file) ?? []);
    const kept = findCopies(contents, job.files).filter(
      (match) => match?.isCertain && withoutDigits(match.name) === withoutDigits(first.source),
    );
    const renamed = redated.filter((copy) => getKey(copy) === key);
    return kept.length + renamed.length >= extractsMin ? added : [];
  });
}

/** Groups the accepted outputs, and leaves out each group in which a file has a `publish` setting. */
function groupUnflagged(
  { run, runs, entry, entries }: SearchedRun,
  getKey: (output: ListedOutput) => string,
): ReadonlyMap<string, readonly ListedOutput[]> {
  const all = [...runs, ...entries];
  const flagged = [run, entry]
    .flatMap(listRunOutputs)
    .filter(({ path, publish }) => publish !== undefined || hasPublishSetting(path, all));
  const keys = new Set(flagged.map(getKey));
  const accepted = listRunOutputs(entry).filter((it) => it.digest && !keys.has(getKey(it)));
  return Map.groupBy(accepted, getKey);
}

/** Returns whether a download has replaced one that the run was accepted with, perhaps under another date. */
function hasNewData(source: string, { run, runs, entry, entries }: SearchedRun): boolean {
  const digest = listDependencies(run, runs).find(({ name }) => name === source)?.digest;
  const former = listDependencies(entry, entries).filter(
    (input) => input.digest && withoutDigits(input.name) === withoutDigits(source),
  );
  return former.length > 0 && former.every((input) => input.digest?.sha256 !== digest?.sha256);
}
