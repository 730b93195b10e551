import { posix } from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { sha256 } from "@receipts/formats/text/sync-digest.ts";
import { getUtf8Text } from "receipts/presentation/preview.ts";
import { failBuild } from "./fail-build.ts";
import { memoize } from "./memoize.ts";
import { readArtifactBytes } from "./outputs.ts";
import { loadRepositoryFile } from "./repository.ts";
import { getRun } from "./runs.ts";

/**
 * Returns the SHA-256 of a text. It must be synchronous: Astro places a component's script beside whichever instance
 * finishes rendering first, so asynchronous hashing would make the page's HTML depend on thread timing.
 */
export const computeDigest = memoize((text) => sha256(text));

/** An input or output file of a run, with its SHA-256 digest and its size. */
export type DigestedFile = {
  readonly name: string;
  /** Empty for a binary file. */
  readonly text: string;
  /** Whether the file is anything other than UTF-8 text. */
  readonly isBinary: boolean;
  readonly sha256: string;
  readonly bytes: number;
};

/** Returns an input file of a run. Fails the build if the file is not among the run's declared inputs (`materials`). */
export function loadInputFile(run: Run, name: string, location?: string): DigestedFile {
  const input = run.materials.find((each) => each.name === name);
  if (input === undefined) {
    return failBuild(location, `${name} is not among the files that the run "${run.id}" is given`);
  }
  if (input.from === undefined) return loadSourceFile(name, location);
  // The input is another run's output, which the working tree does not have.
  const { run: producer } = getRun(input.from, location);
  const output = posix.relative(`/${producer.directory}`, `/${name}`);
  return toDigestedFile(name, readArtifactBytes(producer, output, location));
}

/** Returns a file of the repository. Fails the build if it does not exist. */
export function loadSourceFile(name: string, location?: string): DigestedFile {
  const file = loadRepositoryFile(name) ?? failBuild(location, `there is no file ${name}`);
  return toDigestedFile(name, file.bytes);
}

/** Returns a file that a run wrote. */
export function loadOutputFile(run: Run, name: string, location?: string): DigestedFile {
  return toDigestedFile(name, readArtifactBytes(run, name, location));
}

/** Caches by buffer, of which a build has one for each file. */
const digestedFiles = new WeakMap<Buffer, Omit<DigestedFile, "name">>();

function toDigestedFile(name: string, bytes: Buffer): DigestedFile {
  const file = digestedFiles.get(bytes) ?? digest(bytes);
  digestedFiles.set(bytes, file);
  return { name, ...file };
}

function digest(bytes: Buffer): Omit<DigestedFile, "name"> {
  const isBinary = getUtf8Text(bytes) === undefined;
  const text = isBinary ? "" : bytes.toString();
  return { text, isBinary, sha256: sha256(bytes), bytes: bytes.length };
}
