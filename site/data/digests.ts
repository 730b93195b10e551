import { hash } from "node:crypto";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { failBuild } from "./fail-build.ts";
import { memoize } from "./memoize.ts";
import { readArtifactText } from "./outputs.ts";
import { readRepositoryFile } from "./repository.ts";

/**
 * Returns the SHA-256 of a text synchronously. Astro places a component's script beside the instance that is ready
 * first, so with asynchronous hashing a page would depend on which thread finishes first.
 */
export const computeDigest = memoize((text) => hash("sha256", text));

/** A file of a run with the digest of the bytes that the site shows and serves. */
export type DigestedFile = {
  readonly name: string;
  readonly text: string;
  readonly sha256: string;
  readonly bytes: number;
};

/** Returns an input file of a run. Fails the build if the run does not declare it. */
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
