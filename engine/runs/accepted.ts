import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { acceptedFolder, inRoot } from "../project.ts";
import { sha256 } from "./differences.ts";

/** What a run gave: its files by name, relative to its directory, and its two streams. */
export type Outputs = {
  readonly products: ReadonlyMap<string, Buffer>;
  readonly stdout: Buffer;
  readonly stderr: Buffer;
};

/** Returns a run's outputs by file name; standard output becomes `stdout.txt`. */
export function filesOf({ products, stdout, stderr }: Outputs): ReadonlyMap<string, Buffer> {
  return new Map([...products, ["stdout.txt", stdout], ["stderr.txt", stderr]]);
}

/** Returns the path of a run's accepted file, from the top of the repository. */
export function acceptedPath({ id }: Run, file: string): string {
  return path.posix.join(acceptedFolder, id, file);
}

/** Returns the accepted bytes of one file of a run, if there are any. */
export function readAccepted(run: Run, file: string): Promise<Buffer | undefined> {
  return readFile(inRoot(acceptedPath(run, file))).catch(() => undefined);
}

/** Reads a run's accepted files, and lists those that are missing or differ from the row's digests. */
export async function acceptedOf(
  run: Run,
): Promise<{ readonly outputs: Outputs; readonly wrong: readonly string[] }> {
  const wrong: string[] = [];
  const products = new Map<string, Buffer>();
  for (const { name, digest } of run.products) {
    const bytes = await readAccepted(run, name);
    if (bytes === undefined || digest?.sha256 !== sha256(bytes)) wrong.push(name);
    else products.set(name, bytes);
  }
  const streams: Record<"stdout" | "stderr", Buffer> = { stdout: Buffer.of(), stderr: Buffer.of() };
  for (const { name, digest } of run.byproducts) {
    streams[name] = (await readAccepted(run, `${name}.txt`)) ?? Buffer.of();
    if (digest?.sha256 !== sha256(streams[name])) wrong.push(`${name}.txt`);
  }
  return { outputs: { products, ...streams }, wrong };
}

/**
 * Returns a run's accepted outputs, for a machine that cannot execute it. Returns undefined when one is
 * missing or differs from the row's digest.
 */
export async function acceptedOutputs(run: Run): Promise<Outputs | undefined> {
  const { outputs, wrong } = await acceptedOf(run);
  return wrong.length === 0 ? outputs : undefined;
}

/** Takes in what a run gave. A stream that nothing was written to is no file. */
export async function writeAccepted(run: Run, outputs: Outputs): Promise<void> {
  await rm(inRoot(acceptedFolder, run.id), { recursive: true, force: true });
  for (const [file, bytes] of filesOf(outputs)) {
    if (bytes.length === 0 && !outputs.products.has(file)) continue;
    const target = inRoot(acceptedPath(run, file));
    await mkdir(path.dirname(target), { recursive: true });
    await writeFile(target, bytes);
  }
}
