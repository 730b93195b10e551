import { sha256Hex } from "@receipts/formats/text/digest.ts";
import type { RerunOptions } from "../rerun/rerun.ts";
import { runInWorker } from "../rerun/run-in-worker.ts";
import { type DemoDrafts, getDraftText, type InterleavingDemo } from "./demo.ts";

/** The model checker's result for the drafts, which are the demo's files with the reader's edits. */
export type DraftsResult = {
  /** The JSON text of the result, or undefined if nothing could be run. */
  readonly result: string | undefined;
  /** Whether the result is byte-identical to the published one. */
  readonly matchesPublished: boolean;
  /** The errors or, if there are none, the lint warnings, each with its location. */
  readonly problems: string;
};

/** Runs the plan's command on the drafts. Rejects with `WorkerCallError`. */
export async function runDrafts(
  { args, inputs, outputs }: InterleavingDemo["plan"],
  drafts: DemoDrafts,
  options: RerunOptions,
): Promise<DraftsResult> {
  // If the reader has edited the sources, report lints such as an unused import as warnings instead of errors.
  const warnFlag = drafts.edited.size > 0 ? ["--warn"] : [];
  const files = inputs.map(({ name }) => ({ name, text: getDraftText(drafts, name) }));
  const request = { args: [...args, ...warnFlag], files };
  const { stderr, files: outputFiles } = await runInWorker("solver", request, options);
  const output = outputs.find(({ name }) => outputFiles.some((file) => file.name === name));
  const result = outputFiles.find(({ name }) => name === output?.name)?.text;
  const matchesPublished = result !== undefined && (await sha256Hex(result)) === output?.sha256;
  return { result, matchesPublished, problems: stderr };
}
