import path from "node:path";
import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { sha256 } from "../../bytes.ts";
import { changeFiles } from "../../ownership/owned-directory.ts";
import { createOwnershipTest, getAcceptedStore } from "../../ownership/run-files.ts";
import { listWithheldNames } from "../../paths/outputs.ts";
import { acceptedDirectory, readProjectFile } from "../../project.ts";
import { getOutputFiles, type RunOutputs } from "../execution/execution.ts";

/** Returns the path of a run's accepted file, from the top of the repository. */
export function getAcceptedPath({ id }: Run, file: string): string {
  return path.posix.join(acceptedDirectory, id, file);
}

/** Returns the accepted bytes of one file of a run, if there are any. */
export function readAccepted(run: Run, file: string): Buffer | undefined {
  return readProjectFile(getAcceptedPath(run, file));
}

/** Reads a run's accepted files, and lists those that are missing or differ from the manifest's digests. A withheld output has none. */
export function readAcceptedFiles(run: Run): {
  readonly outputs: RunOutputs;
  readonly wrong: readonly string[];
} {
  const wrong: string[] = [];
  const products = new Map<string, Buffer>();
  for (const { name, digest } of run.products.filter((output) => !isWithheld(output))) {
    const bytes = readAccepted(run, name);
    if (bytes === undefined || digest?.sha256 !== sha256(bytes)) wrong.push(name);
    else products.set(name, bytes);
  }
  const streams: Record<"stdout" | "stderr", Buffer> = { stdout: Buffer.of(), stderr: Buffer.of() };
  for (const { name, digest } of run.byproducts.filter((stream) => !isWithheld(stream))) {
    streams[name] = readAccepted(run, `${name}.txt`) ?? Buffer.of();
    if (digest?.sha256 !== sha256(streams[name])) wrong.push(`${name}.txt`);
  }
  return { outputs: { products, ...streams }, wrong };
}

/** Returns a run's accepted outputs, or undefined if one is missing or differs from the manifest's digest. */
export function readAcceptedOutputs(run: Run): RunOutputs | undefined {
  const { outputs, wrong } = readAcceptedFiles(run);
  return wrong.length === 0 ? outputs : undefined;
}

/** Returns the files that a result puts into `accepted/`. An empty stream and a withheld output get none. */
export function listAcceptedFiles(run: Run, outputs: RunOutputs): ReadonlyMap<string, Buffer> {
  const withheld = new Set(listWithheldNames(run));
  return new Map(
    [...getOutputFiles(outputs)]
      .filter(
        ([file, bytes]) => !withheld.has(file) && (outputs.products.has(file) || bytes.length > 0),
      )
      .map(([file, bytes]) => [`${run.id}/${file}`, bytes]),
  );
}

/**
 * Replaces the accepted files of some runs. `before` are all runs of the manifest as it
 * was. Throws `UnusableFileError`, and changes nothing, if a file of the user's is in the way.
 */
export function writeAccepted(
  results: readonly (readonly [Run, RunOutputs])[],
  before: readonly Run[],
): void {
  const write = new Map(results.flatMap((result) => [...listAcceptedFiles(...result)]));
  const absent = results
    .flatMap(([{ id }, outputs]) =>
      [...getOutputFiles(outputs).keys()].map((file) => `${id}/${file}`),
    )
    .filter((name) => !write.has(name));
  const tests = results.map(([run]) => createOwnershipTest(run, before));
  const remove = (name: string) => tests.some((belongs) => belongs(name));
  changeFiles(getAcceptedStore(before), { write, remove, absent });
}
