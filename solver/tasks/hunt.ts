import type { CommandContext } from "@receipts/command-line/context.ts";
import { formatDrift } from "@receipts/formats/solver/admission-messages.ts";
import { type HuntResult, huntForDrift } from "../admission/hunt/hunt.ts";
import { searchBoundDefault } from "../limits.ts";
import { reportErrors } from "./failure.ts";
import { readSources } from "./sources.ts";
import { withCompiled } from "./with-compiled.ts";

type HuntOptions = {
  readonly paths: readonly string[];
  readonly runs: number;
  readonly seed: number;
  readonly batch: string | undefined;
};

/** Searches for a batch on which handlers drift from the specification, and returns the exit status. */
export function huntDrift(
  { paths, runs, seed, batch }: HuntOptions,
  context: CommandContext,
): number {
  const loaded = readSources(context.files, paths);
  if (!loaded.ok) return reportErrors(context, loaded.error);
  return withCompiled({ sources: loaded.value }, context, (compiled) => {
    const outcome = huntForDrift(compiled, { runs, seed, searchBound: searchBoundDefault });
    for (const line of formatHuntReport(outcome, seed)) context.out(`${line}\n`);
    if (outcome.found === undefined) return 0;
    context.write([{ path: batch, text: outcome.found.batch }]);
    if (batch === undefined) context.out(outcome.found.batch);
    return 1;
  });
}

function formatHuntReport(
  { tried, ran, skipped, found }: HuntResult,
  seed: number,
): readonly string[] {
  const skippedLines = skipped.length === 0 ? [] : [`Skipped: ${skipped.join(", ")}.`];
  const summary = `${tried} batches tried with seed ${seed}, ${ran} of which ran a handler`;
  if (found === undefined)
    return [...skippedLines, `No drift found in ${summary}. This does not prove there is none.`];
  return [...skippedLines, `${summary}.`, formatDrift(found.drift)];
}
