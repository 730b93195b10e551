import { CannotRunError } from "@receipts/command-line/context.ts";
import { sha256Hex } from "@receipts/formats/text/digest.ts";
import { attestations } from "../standalone/check-files.ts";
import { folderPlace, type PublishedCopy } from "../standalone/copy.ts";
import { isHtml } from "../standalone/find-figures.ts";
import { manifestRows } from "../standalone/manifest.ts";
import {
  executionName,
  isFinderFile,
  isGeneratorDotfile,
  isHostConfiguration,
  manifestName,
} from "../standalone/names.ts";
import { openSite } from "../standalone/site.ts";
import { type BuildRecord, readBuildRecord } from "./build-record.ts";

/** The records of one build that `publish` itself writes beside the manifest. No page or script belongs here. */
const publishedRecords: readonly string[] = [
  executionName,
  "builders.json",
  "diff.json",
  "history.json",
  "ro-crate-metadata.json",
];

/** A site that the reviewer built from the sources. Unlike the published copy, it is trusted. */
export type Rebuild = {
  readonly address: string;
  readonly copy: PublishedCopy;
  /** Every file except the records, by its audited name, such as `audit.mjs` or `/index.html`. */
  readonly digests: ReadonlyMap<string, string>;
  readonly executionDigest: string;
  readonly record: BuildRecord;
  /** The number of runs that the rebuild executed. */
  readonly executedRuns: number;
  /** The IDs of the recorded runs, which no build executes. */
  readonly recordedRuns: ReadonlySet<string>;
  /** The IDs of the runs with a withheld input. */
  readonly withheldRuns: ReadonlySet<string>;
};

/** Reads a built site. Throws `CannotRunError` if the directory is not one. */
export async function openRebuild(directory: string): Promise<Rebuild> {
  const copy = await openSite(await folderPlace(directory));
  const [manifest, execution] = [await copy.read(manifestName), await copy.read(executionName)];
  if (manifest === undefined || execution === undefined) {
    throw new CannotRunError(
      `${directory} has no ${manifest ? executionName : manifestName}. Pass --against a directory in which you built and published the site.`,
    );
  }
  const record = await readBuildRecord(copy);
  if (record.sitePath !== copy.site?.path) {
    throw new CannotRunError(
      `${directory} is only a part of a built site. Pass --against the whole site.`,
    );
  }
  const digests = new Map<string, string>();
  for (const name of (await copy.list?.()) ?? []) {
    if (publishedRecords.includes(name) || record.records.includes(name)) continue;
    if (isFinderFile(name) && !record.files.some((file) => file.name === name)) continue;
    const bytes = await copy.read(name);
    if (bytes === undefined) {
      throw new CannotRunError(
        `${name} in ${directory} is a symbolic link to a directory or to nothing. Replace it with a copy.`,
      );
    }
    digests.set(name, await sha256Hex(bytes));
  }
  const runs = manifestRows(manifest);
  return {
    address: copy.address,
    copy,
    digests,
    executionDigest: await sha256Hex(execution),
    record,
    executedRuns: runs.filter((run) => !run.recorded && !record.notRun.includes(run.id)).length,
    recordedRuns: new Set(runs.flatMap((run) => (run.recorded ? run.id : []))),
    withheldRuns: new Set(runs.flatMap((run) => (run.withheld.length > 0 ? run.id : []))),
  };
}

/** Returns whether a file describes one build, and so is not compared. Signatures are made after a build. */
export function isBuildRecord(name: string, { digests, record }: Rebuild): boolean {
  if (digests.has(name)) return false;
  return (
    publishedRecords.includes(name) || record.records.includes(name) || attestations.test(name)
  );
}

/** Returns the path from the top of the site for an audited name. */
export function toPath(name: string, { copy: { site } }: Rebuild): string {
  if (site === undefined) return name;
  return name.startsWith("/") ? name.slice(1) : `${site.path}/${name}`;
}

/** Returns whether a file of the rebuild is one that uploads or hosts leave out, such as `_headers`. */
export function isHostFile(name: string, isFromHost: boolean, rebuild: Rebuild): boolean {
  if (rebuild.record.unserved.has(name)) return true;
  if (isHtml(name)) return false;
  if (isGeneratorDotfile(name)) return true;
  return isFromHost && isHostConfiguration(name);
}
