import { existsSync } from "node:fs";
import path from "node:path";
import { tryParseJson } from "@receipts/formats/json/try-parse-json.ts";
import { z } from "zod";
import { sha256 } from "../bytes.ts";
import { UnusableFileError } from "../unusable-file.ts";
import { readInside } from "./files.ts";
import {
  changeFiles,
  checkWritable,
  deleteRecord,
  formatPath,
  type OwnedDirectory,
} from "./owned-directory.ts";
import { readRecord } from "./record.ts";

// A finished copy has no record of its own: hosts drop hidden files, and the audit rejects unlisted ones. Its
// `execution.json` and `SHA256SUMS` serve as the record, as they do in the copies of earlier releases.

/** The record that exists only while a publish is unfinished. */
export const publishRecord = ".receipts-publishing";

/** The files in `execution.json` that receipts writes. The others there are the user's pages. */
const metadata = [
  "SHA256SUMS",
  "builders.json",
  "diff.json",
  "history.json",
  "ro-crate-metadata.json",
];

const executionSchema = z.object({
  schema: z.string().startsWith("receipts.execution/"),
  files: z.array(z.object({ name: z.string(), digest: z.object({ sha256: z.string() }) })),
});

/** Throws `UnusableFileError` if the files that every copy has cannot be written into a directory. */
export function checkTarget(directory: string): void {
  const names = ["deploy-manifest.json", "audit.mjs", "audit.js", "execution.json", ...metadata];
  checkWritable(getPublishTarget(directory), names);
}

/**
 * Replaces the previous copy in a directory with these files, or throws `UnusableFileError` and changes nothing.
 * `finishPublishing` must follow.
 */
export function replacePublished(base: string, write: ReadonlyMap<string, Buffer>): void {
  const directory = getPublishTarget(base);
  // The old `execution.json` is deleted too, so an unfinished copy fails its audit.
  const remove = () => true;
  // Left in place, an output or input that was withdrawn would stay public as if it were a page.
  const [edited] = checkWritable(directory, [...write.keys(), "execution.json"], remove);
  if (edited !== undefined) {
    throw new UnusableFileError(
      `${formatPath(base, edited)} is no longer published, but was changed since receipts wrote it. Move or delete it, then try again.`,
    );
  }
  checkCompressedLeftovers(base, write);
  changeFiles(directory, { write, remove });
}

/** Writes `execution.json`, which then takes over from the temporary record. */
export function finishPublishing(directory: string, execution: Buffer): void {
  changeFiles(getPublishTarget(directory), { write: new Map([["execution.json", execution]]) });
  deleteRecord(getPublishTarget(directory));
}

/** Returns the paths of the files that the previous publish wrote into a directory, even if it was interrupted. */
export function listReplacedFiles(base: string): ReadonlySet<string> {
  if (!existsSync(base)) return new Set();
  const files = [
    ...listPublishedFiles(base),
    ...(readRecord(path.join(base, publishRecord)) ?? []),
  ];
  return new Set(files.map(([name]) => path.join(base, name)));
}

/** Throws if a precompressed version of a withdrawn file would stay public. */
function checkCompressedLeftovers(base: string, write: ReadonlyMap<string, Buffer>): void {
  const previous = listReplacedFiles(base);
  const leftover = [...previous]
    .filter(
      (file) => !write.has(path.relative(base, file)) && file !== path.join(base, "execution.json"),
    )
    .flatMap((file) => [`${file}.gz`, `${file}.br`, `${file}.zst`])
    .find((file) => !previous.has(file) && existsSync(file));
  if (leftover === undefined) return;
  throw new UnusableFileError(
    `${formatPath(leftover)} is the compressed version of a file that is no longer published. Move or delete it, then try again.`,
  );
}

function getPublishTarget(base: string): OwnedDirectory {
  return {
    base,
    record: path.join(base, publishRecord),
    listed: () => listPublishedFiles(base),
    advice:
      "Move what is in the way, or publish to another directory. If a build step such as a minifier changed these files, build again and publish after that step, or exclude them from it.",
  };
}

/** Returns the names and digests of the files that the previous publish wrote. */
function listPublishedFiles(base: string): readonly (readonly [string, string])[] {
  const bytes = readInside(base, "execution.json");
  const execution = bytes && executionSchema.safeParse(tryParseJson(bytes.toString())).data;
  if (bytes === undefined || execution === undefined) return [];
  const listed = new Map(
    execution.files
      .filter(({ name }) => metadata.includes(name))
      .map(({ name, digest }) => [name, digest.sha256]),
  );
  const sums = String(readInside(base, "SHA256SUMS")).replaceAll("\r\n", "\n");
  const isOurs = sha256(Buffer.from(sums)) === listed.get("SHA256SUMS");
  const summed = (isOurs ? sums.split("\n") : []).map(
    (line) => [line.slice(66), line.slice(0, 64)] as const,
  );
  return [["execution.json", sha256(bytes)], ...listed, ...summed];
}
