import type { Run } from "@receipts/formats/engine/manifest.ts";
import { root } from "../../project.ts";
import type { InputContent } from "./content.ts";
import { MissingWithheldError, readInputs } from "./read-inputs.ts";
import type { RunGraph } from "./run-graph.ts";

/** The result of the inputs stage. */
export type ResolvedRun = {
  /** The run as the manifest has it. */
  readonly entry: Run;
  /** The run with its current inputs, such as new matches of its globs. */
  readonly run: Run;
  /** Reads those inputs, except the `omitted` ones. Throws if one is missing. */
  readonly readInputs: (omitted?: readonly string[]) => ReadonlyMap<string, InputContent>;
  /** Returns the withheld inputs that this machine lacks. */
  readonly listMissingWithheld: () => readonly string[];
};

export function resolveRun(entry: Run, graph: RunGraph): ResolvedRun {
  const run = graph.getCurrent(entry);
  const read = (materials: Run["materials"]) =>
    readInputs({ ...run, materials }, root, graph.readOutput, graph.unsaved);
  const isMissingWithheld = (input: Run["materials"][number]) => {
    try {
      read([input]);
      return false;
    } catch (error) {
      return error instanceof MissingWithheldError;
    }
  };
  return {
    entry,
    run,
    readInputs: (omitted = []) => read(run.materials.filter(({ name }) => !omitted.includes(name))),
    listMissingWithheld: () => run.materials.filter(isMissingWithheld).map(({ name }) => name),
  };
}
