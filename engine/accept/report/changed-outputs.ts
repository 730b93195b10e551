import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { type ListedOutput, listRunOutputs } from "../../paths/outputs.ts";
import { getOutputFiles } from "../../runs/execution/execution.ts";
import type { Decision } from "../decision/decide.ts";

export type OutputContent = {
  readonly run: Run;
  readonly output: ListedOutput;
  readonly bytes: Buffer;
};

/** Lists the outputs to be saved that are new, have another digest than in the manifest, or are no longer withheld. */
export function listChangedOutputs({ accepted }: Decision): readonly OutputContent[] {
  return accepted.after.runs.flatMap((run) => {
    const entries = accepted.before.runs.filter(({ id }) => id === run.id);
    const former = new Map(entries.flatMap(listRunOutputs).map((it) => [it.path, it]));
    const execution = accepted.executions.get(run.id);
    const files = execution && getOutputFiles(execution);
    return listRunOutputs(run).flatMap((output) => {
      const bytes = files?.get(output.file);
      const isSame = isUnchanged(output, former.get(output.path));
      return bytes === undefined || isSame ? [] : { run, output, bytes };
    });
  });
}

function isUnchanged(output: ListedOutput, former: ListedOutput | undefined): boolean {
  if (former === undefined || (isWithheld(former) && !isWithheld(output))) return false;
  return former.digest?.sha256 === output.digest?.sha256;
}
