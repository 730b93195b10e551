import type { Run } from "@receipts/formats/engine/manifest.ts";
import { root } from "../../project.ts";
import type { InputContent } from "./content.ts";
import { readInputs } from "./read-inputs.ts";
import type { RunGraph } from "./run-graph.ts";

/** The result of the inputs stage. */
export type ResolvedRun = {
  /** The run as the manifest has it. */
  readonly entry: Run;
  /** The run with its current inputs, such as new matches of its globs. */
  readonly run: Run;
  /** Reads those inputs. Throws if one is missing. */
  readonly readInputs: () => ReadonlyMap<string, InputContent>;
};

export function resolveRun(entry: Run, graph: RunGraph): ResolvedRun {
  const run = graph.getCurrent(entry);
  return { entry, run, readInputs: () => readInputs(run, root, graph.readOutput) };
}
