import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { acceptedFolder, artifactsFolder, inRoot } from "../../project.ts";
import { type Content, readContent } from "./content.ts";
import { kindOnDisk, outputPath } from "./project-view.ts";

/** Returns the output of a run by its path in the project. Throws if there is none. */
export type OutputReader = (id: string, name: string) => Content;

/**
 * Reads a run's inputs from a directory, by name. With `outputOf`, an input that another run writes is taken from that
 * run instead. Throws if an input does not exist.
 */
export function readInputs(
  { materials }: Run,
  directory: string,
  outputOf?: OutputReader,
): ReadonlyMap<string, Content> {
  return new Map(
    materials.map(({ name, from }) => [
      name,
      from === undefined || outputOf === undefined
        ? readContent(path.join(directory, name))
        : outputOf(from, name),
    ]),
  );
}

/** Returns a reader of the accepted outputs. For a run that has none yet, it reads the latest ones. */
export function storedOutputs(runs: readonly Run[]): OutputReader {
  return (id, name) => {
    const run = runs.find((each) => each.id === id);
    const product = run?.products.find((each) => outputPath(run, each) === name);
    const stored = [acceptedFolder, artifactsFolder]
      .map((folder) => `${folder}/${id}/${product?.name}`)
      .find((file) => product !== undefined && kindOnDisk(file) === "file");
    if (stored === undefined) throw new Error(`needs ${name}, which ${id} has not written`);
    return readContent(inRoot(stored));
  };
}
