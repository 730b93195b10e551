import type { Run } from "@receipts/formats/engine/manifest.ts";
import { sha256 } from "../../bytes.ts";
import { isUnaccepted } from "../../runs/comparison/compare.ts";
import { getComparableBytes } from "../../runs/inputs/content.ts";
import { listDependencies, type SearchedRun } from "./copy-search.ts";

// Tells new data from an edit, which may change which rows a run writes.

type Input = Run["materials"][number];

/**
 * Returns whether a run differs from its accepted version in more than the download `source`, under any date.
 * `revert` undoes the one edit that is allowed in the other inputs and in the environment.
 */
export function isEdited(
  searched: SearchedRun,
  source: string,
  revert: (text: string) => string = (text) => text,
): boolean {
  const { run, entry, files } = searched;
  const isData = ({ name }: Input) => withoutDigits(name) === withoutDigits(source);
  const data = run.materials.filter(isData);
  if (isUnaccepted(entry) || !entry.materials.some(isData)) return true;
  if (!data.every((input) => isDownload(input, searched))) return true;

  const values = new Map(entry.environment?.map(({ name, value }) => [name, value]));
  const hasSameValues = (run.environment ?? []).every(({ name, value = "" }) =>
    [value, revert(value)].includes(values.get(name) ?? ""),
  );
  const former = new Map(
    entry.materials.filter((it) => !isData(it)).map(({ name, digest }) => [name, digest?.sha256]),
  );
  const isSame = ({ name, digest }: Input) => {
    if (digest?.sha256 === former.get(name)) return true;
    const bytes = getComparableBytes(files.published.get(name) ?? files.withheld.get(name));
    if (bytes === undefined) return false;
    // Latin-1 keeps every byte, whatever the file's encoding is.
    return sha256(Buffer.from(revert(bytes.toString("latin1")), "latin1")) === former.get(name);
  };
  const others = run.materials.filter((input) => !isData(input));
  return !hasSameValues || others.length !== former.size || !others.every(isSame);
}

export function withoutDigits(name: string): string {
  return name.replaceAll(/\d+/g, "0");
}

/** Returns whether an input is withheld, and no run derives it from a private file. An edit of that run could add rows unseen. */
function isDownload({ name, from }: Input, { runs, files }: SearchedRun): boolean {
  const producer = runs.find(({ id }) => id === from);
  const origins = producer === undefined ? [] : listDependencies(producer, runs);
  return files.withheld.has(name) && !origins.some((input) => files.withheld.has(input.name));
}
