import { hash } from "node:crypto";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { fault } from "./fault.ts";
import { artifactText } from "./products.ts";
import { remembered } from "./remembered.ts";
import { repositoryText } from "./repository.ts";

/**
 * Returns the SHA-256 of a text at once. Astro puts a component's script beside the instance that is ready first,
 * so a page would depend on which of several threads ends first.
 */
export const digestOf = remembered((text) => hash("sha256", text));

/** A file of a run with the digest of the bytes that the site shows and serves. */
export type DigestedFile = {
  readonly name: string;
  readonly text: string;
  readonly sha256: string;
  readonly bytes: number;
};

/** Returns a file that a run was given. Stops the build when it is not one of the run's materials. */
export function materialOf(run: Run, name: string, where?: string): DigestedFile {
  if (!run.materials.some((material) => material.name === name)) {
    return fault(where, `${name} is not among the files that the run "${run.id}" is given`);
  }
  const text = repositoryText(name) ?? fault(where, `there is no file ${name}`);
  return digested(name, text);
}

/** Returns a file that a run wrote. */
export function writtenBy(run: Run, name: string, where?: string): DigestedFile {
  return digested(name, artifactText(run, name, where));
}

/** Returns the two ends of a digest, enough to compare by eye. */
export function shortDigest(sha256: string): string {
  return `${sha256.slice(0, 6)}…${sha256.slice(-4)}`;
}

function digested(name: string, text: string): DigestedFile {
  return { name, text, sha256: digestOf(text), bytes: Buffer.byteLength(text) };
}
