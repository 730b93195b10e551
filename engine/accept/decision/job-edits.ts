import type { Run } from "@receipts/formats/engine/manifest.ts";
import { sha256 } from "../../bytes.ts";
import { isUnaccepted } from "../../runs/comparison/compare.ts";
import { getComparableBytes } from "../../runs/inputs/content.ts";
import { listDependencies, type SearchedRun } from "./copy-search.ts";

// Tells new data from an edit, which may change which rows a run writes.

/** `committed` has the runs of the last commit. Only they show an edit of the manifest, or one that is accepted already. */
export type Job = SearchedRun & { readonly committed: readonly Run[] };

/** Undoes the one edit that is allowed. */
type Revert = (text: string) => string;

type Inputs = Run["materials"];

/** Returns whether a run, or the one that downloads `source`, has changed in more than that file under any date. */
export function isEdited(job: Job, source: string, revert: Revert = (text) => text): boolean {
  const { run, entry } = job;
  const isData = ({ name }: Inputs[number]) => withoutDigits(name) === withoutDigits(source);
  const listOthers = ({ materials }: Run) => materials.filter((input) => !isData(input));
  const [data, formerData] = [run.materials.filter(isData), entry.materials.filter(isData)];
  if (isUnaccepted(entry) || formerData.length === 0) return true;
  const producers = job.runs.filter(({ id }) => data.some(({ from }) => from === id));
  return !(
    data.every(({ name }) => job.files.withheld.has(name)) &&
    hasSameCommand(run, entry, job, revert) &&
    hasSameInputs(listOthers(run), listOthers(entry), job, revert) &&
    producers.every((producer) => isSameDownloader(producer, formerData, job, revert))
  );
}

export function withoutDigits(name: string): string {
  return name.replaceAll(/\d+/g, "0");
}

/** Compares the command and its environment with those of a former version, and of the committed one. */
function hasSameCommand(run: Run, former: Run, { committed }: Job, revert: Revert): boolean {
  const describe = ({ command, environment = [] }: Run) =>
    JSON.stringify([command, environment.map(({ name, value }) => [name, value])]);
  const allowed = [describe(run), revert(describe(run))];
  const versions = [former, ...committed.filter(({ id }) => id === run.id)];
  return versions.every((version) => allowed.includes(describe(version)));
}

function hasSameInputs(inputs: Inputs, former: Inputs, { files }: Job, revert: Revert): boolean {
  const digests = new Map(former.map(({ name, digest }) => [name, digest?.sha256]));
  const isSame = ({ name, digest }: Inputs[number]) => {
    if (digest?.sha256 === digests.get(name)) return true;
    const bytes = getComparableBytes(files.published.get(name) ?? files.withheld.get(name));
    if (bytes === undefined) return false;
    // Latin-1 keeps every byte, whatever the file's encoding is.
    return sha256(Buffer.from(revert(bytes.toString("latin1")), "latin1")) === digests.get(name);
  };
  return inputs.length === former.length && inputs.every(isSame);
}

/** Returns whether a run reads no private file, and equals a known version of it that wrote the former data. */
function isSameDownloader(run: Run, formerData: Inputs, job: Job, revert: Revert): boolean {
  const digests = new Set(formerData.map(({ digest }) => digest?.sha256));
  const former = [...job.committed, ...job.entries].find(
    ({ id, products }) =>
      id === run.id && products.some(({ digest }) => digests.has(digest?.sha256)),
  );
  return (
    former !== undefined &&
    !listDependencies(run, job.runs).some(({ name }) => job.files.withheld.has(name)) &&
    hasSameCommand(run, former, job, revert) &&
    hasSameInputs(run.materials, former.materials, job, revert)
  );
}
