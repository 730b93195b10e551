import { hash } from "node:crypto";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { failBuild } from "./fail-build.ts";
import { memoize } from "./memoize.ts";
import { readArtifactText } from "./outputs.ts";
import { readRepositoryFile } from "./repository.ts";

/**
 * Returns the SHA-256 of a text. It must be synchronous: Astro places a component's script beside whichever instance
 * finishes rendering first, so asynchronous hashing would make the page's HTML depend on thread timing.
 */
export const computeDigest = memoize((text) => hash("sha256", text));

/** An input or output file of a run, with its SHA-256 digest and its size. */
export type DigestedFile = {
  readonly name: string;
  readonly text: string;
  readonly sha256: string;
  readonly bytes: number;
};

/** Returns an input file of a run. Fails the build if the file is not among the run's declared inputs (`materials`). */
export function loadInputFile(run: Run, name: string, location?: string): DigestedFile {
  if (!run.materials.some((input) => input.name === name)) {
    return failBuild(location, `${name} is not among the files that the run "${run.id}" is given`);
  }
  const text = readRepositoryFile(name) ?? failBuild(location, `there is no file ${name}`);
  return toDigestedFile(name, text);
}

/** Returns a file that a run wrote. */
export function loadOutputFile(run: Run, name: string, location?: string): DigestedFile {
  return toDigestedFile(name, readArtifactText(run, name, location));
}

/** Abbreviates a digest to its first and last characters, which is enough to compare by eye. */
export function abbreviateSha256(sha256: string): string {
  return `${sha256.slice(0, 6)}…${sha256.slice(-4)}`;
}

function toDigestedFile(name: string, text: string): DigestedFile {
  return { name, text, sha256: computeDigest(text), bytes: Buffer.byteLength(text) };
}
