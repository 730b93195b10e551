import type { Run } from "@receipts/formats/engine/manifest.ts";
import { findCopies, type SearchedFiles } from "../../disclosure/find-copies.ts";
import { decodedBytesMax } from "../../disclosure/packed-files.ts";
import { getFamily, type ListedOutput, listRunOutputs } from "../../paths/outputs.ts";
import { findGitIgnored } from "../../privacy/git-ignored.ts";
import { hasPublishSetting } from "../../privacy/withheld-inputs.ts";
import { root } from "../../project.ts";
import { readAccepted } from "../../runs/comparison/accepted-files.ts";
import { isUnaccepted } from "../../runs/comparison/compare.ts";
import { listDependencies } from "./copy-search.ts";

// A job can name its extracts of an ignored download after the data, with one file for each region or year. If those are
// public without a flag, so is the next one. `--publish` is consent for the named file only, so it ends this rule.

/** A run that is being accepted. */
export type SearchedRun = {
  readonly run: Run;
  readonly runs: readonly Run[];
  /** The versions in the manifest. */
  readonly entry: Run;
  readonly entries: readonly Run[];
  /** The new content of its outputs, by name. */
  readonly outputs: ReadonlyMap<string, Buffer>;
  readonly files: SearchedFiles;
};

/** A new output that is a certain copy of the withheld `source`. */
export type NewCopy = { readonly output: ListedOutput; readonly source: string };

type Input = Run["materials"][number];

/** One public file with private rows is no series. */
const extractsMin = 2;

/** Returns the new copies that continue the public extracts of their run. */
export function listContinuedExtracts(
  copies: readonly NewCopy[],
  searched: SearchedRun,
): readonly NewCopy[] {
  const sources = copies.map(({ source }) => source);
  const ignored = findGitIgnored(sources, root);
  const extracts = copies.filter(({ source }) => ignored.has(source));
  if (extracts.length === 0) return [];
  const redated = listRedated(extracts, searched);
  const others = extracts.filter((copy) => !redated.includes(copy));
  return [
    ...redated,
    ...(isEdited(searched, sources, getDigest) ? [] : listAdded(others, redated, searched)),
  ];
}

/** Lists the copies that replace an extract whose name has other digits. */
function listRedated(copies: readonly NewCopy[], searched: SearchedRun): readonly NewCopy[] {
  const { entry, outputs, files } = searched;
  const series = groupUnflagged(searched, ({ file }) => withoutDigits(file));
  return copies.filter(({ output, source }) => {
    const dated = series.get(withoutDigits(output.file)) ?? [];
    const replaced = dated.filter(({ file }) => !outputs.has(file));
    if (replaced.length === 0) return false;
    const contents = replaced.flatMap(({ file }) => readAccepted(entry, file) ?? []);
    const matches = findCopies(contents, files);
    if (matches.some((match) => match?.isCertain && match.name === source)) return true;
    // The rows of last year's extract may have left the download. A new year in a script does not change its size.
    if (isEdited(searched, [source], getSize)) return false;
    const copy = outputs.get(output.file) ?? Buffer.of();
    return hasNewData(source, searched) && contents.some((former) => resembles(former, copy));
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

/** Lists the copies that have several public extracts of their type beside them. */
function listAdded(
  copies: readonly NewCopy[],
  redated: readonly NewCopy[],
  searched: SearchedRun,
): readonly NewCopy[] {
  const families = groupUnflagged(searched, getFamily);
  return [...Map.groupBy(copies, ({ output }) => getFamily(output))].flatMap(([family, added]) => {
    const accepted = families.get(family);
    if (accepted === undefined) return [];
    const contents = accepted.flatMap(({ file }) => searched.outputs.get(file) ?? []);
    const kept = findCopies(contents, searched.files).filter((match) => match?.isCertain);
    const renamed = redated.filter(({ output }) => getFamily(output) === family);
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

/** Returns whether the author may have changed what the run writes. Only the copies' sources, under any date, count as data. */
function isEdited(
  { run, entry, files }: SearchedRun,
  sources: readonly string[],
  measure: (input: Input) => unknown,
): boolean {
  const former = new Map(entry.materials.map((input) => [input.name, measure(input)]));
  const series = new Set(sources.map(withoutDigits));
  const isData = (name: string) => files.withheld.has(name) && series.has(withoutDigits(name));
  const others = run.materials.filter(({ name, from }) => !from && !isData(name));
  return isUnaccepted(entry) || others.some((input) => measure(input) !== former.get(input.name));
}

function getDigest({ digest }: Input): string | undefined {
  return digest?.sha256;
}

/** A withheld input has no size, so its digest stands in. */
function getSize(input: Input): number | string | undefined {
  return input.bytes ?? getDigest(input);
}

function withoutDigits(name: string): string {
  return name.replaceAll(/\d+/g, "0");
}
