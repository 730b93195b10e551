import type { Run } from "@receipts/formats/engine/manifest.ts";
import { type ListedOutput, listRunOutputs } from "../../paths/outputs.ts";
import { getOutputFiles } from "../../runs/execution/execution.ts";
import type { Decision } from "../decision/decide.ts";

export type OutputContent = {
  readonly run: Run;
  readonly output: ListedOutput;
  readonly bytes: Buffer;
};

/** Lists the outputs to be saved that are new, or whose digests differ from those in the manifest. */
export function listChangedOutputs({ accepted, changes }: Decision): readonly OutputContent[] {
  return changes.flatMap(({ run }) => {
    const entries = accepted.before.runs.filter(({ id }) => id === run.id);
    const former = new Map(entries.flatMap(listRunOutputs).map((it) => [it.path, it.digest]));
    const execution = accepted.executions.get(run.id);
    const files = execution && getOutputFiles(execution);
    return listRunOutputs(run).flatMap((output) => {
      const bytes = files?.get(output.file);
      const isSame = former.get(output.path)?.sha256 === output.digest?.sha256;
      return bytes === undefined || isSame ? [] : { run, output, bytes };
    });
  });
}
