import type { CommandContext } from "@receipts/command-line/context.ts";
import { formatDrift } from "@receipts/formats/solver/admission-messages.ts";
import { type HuntResult, huntForDrift } from "../admission/hunt/hunt.ts";
import { searchBoundDefault } from "../limits.ts";
import { readSources } from "./sources.ts";
import { reportErrors } from "./task-result.ts";
import { withCompiled } from "./with-compiled.ts";

type HuntOptions = {
  readonly paths: readonly string[];
  readonly runs: number;
  readonly seed: number;
  readonly batch: string | undefined;
};

/**
 * Searches for a batch on which the handlers behave differently from the specification (drift), and returns the exit
 * status.
 */
export function huntDrift(
  { paths, runs, seed, batch }: HuntOptions,
  context: CommandContext,
): number {
  const loaded = readSources(context.files, paths);
  if (!loaded.ok) return reportErrors(context, loaded.error);
  return withCompiled({ sources: loaded.value }, context, (compiled) => {
    const outcome = huntForDrift(compiled, { runs, seed, searchBound: searchBoundDefault });
    for (const line of formatHuntReport(outcome, seed)) context.out(`${line}\n`);
    if (outcome.counterexample === undefined) return 0;
    context.write([{ path: batch, text: outcome.counterexample.batch }]);
    if (batch === undefined) context.out(outcome.counterexample.batch);
    return 1;
  });
}

function formatHuntReport(
  {
    batchesTried: triedCount,
    batchesExecuted: ranHandlerCount,
    skippedHandlers,
    counterexample,
  }: HuntResult,
  seed: number,
): readonly string[] {
  const skippedLines =
    skippedHandlers.length === 0 ? [] : [`Skipped: ${skippedHandlers.join(", ")}.`];
  const summary = `${triedCount} batches tried with seed ${seed}, ${ranHandlerCount} of which ran a handler`;
  if (counterexample === undefined)
    return [...skippedLines, `No drift found in ${summary}. This does not prove there is none.`];
  return [...skippedLines, `${summary}.`, formatDrift(counterexample.drift)];
}
