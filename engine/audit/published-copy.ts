import { mkdir, writeFile } from "node:fs/promises";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { sha256Hex } from "@receipts/formats/text/digest.ts";
import { type Problem, type PublishedCopy, withoutCarriageReturns } from "./standalone/index.ts";

type Bytes = Uint8Array<ArrayBuffer>;

/** Reads a published file, and undoes CRLF line endings if that restores its digest. Undefined if it is unreadable. */
export async function readPublished(
  copy: PublishedCopy,
  name: string,
  digest: { readonly sha256: string } | undefined,
): Promise<Bytes | undefined> {
  const bytes = await copy.read(name).catch(() => undefined);
  if (bytes === undefined || digest === undefined) return bytes;
  if ((await sha256Hex(bytes)) === digest.sha256) return bytes;
  const original = withoutCarriageReturns(bytes);
  return (await sha256Hex(original)) === digest.sha256 ? original : bytes;
}

/** Returns the path of a run's result in a published copy. */
export function getArtifactName({ id }: Run, name: string): string {
  return `artifacts/${id}/${name}`;
}

export async function writeInto(directory: string, name: string, bytes: Bytes): Promise<void> {
  const target = path.join(directory, name);
  await mkdir(path.dirname(target), { recursive: true });
  await writeFile(target, bytes);
}

export function createProblem(kind: Problem["kind"], name: string, message: string): Problem {
  return { kind, name, sentence: message };
}
