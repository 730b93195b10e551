import { CannotRunError } from "@receipts/command-line/context.ts";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { proposeRun } from "../add/propose-run.ts";
import { bareSettings } from "../add/record-run.ts";
import { findFailures } from "../runs/comparison/compare.ts";
import { createExecutor } from "../runs/execution/executor.ts";
import { createRunGraph } from "../runs/inputs/run-graph.ts";
import { loadPrograms, type RunProvider } from "../runs/programs/provider.ts";
import { describeRecording } from "../runs/recorded/provenance.ts";
import { saveRecording } from "../runs/recorded/recordings.ts";
import { formatFinding } from "../runs/report/report.ts";

/** Executes recorded runs one at a time, and stores the results for `accept`. Throws `CannotRunError`. */
export async function recordAgain(
  named: readonly Run[],
  runs: readonly Run[],
  provider: RunProvider,
): Promise<void> {
  const other = named.find(({ recorded }) => !recorded);
  if (other !== undefined) {
    throw new CannotRunError(
      `accept: ${other.id} is not a recorded run. Leave out --record, or add it again with --recorded.`,
    );
  }
  for (const entry of named) {
    printLine(`recording ${entry.id}`);
    const { run, execution } = await execute(entry, runs, provider).catch((error: unknown) => {
      throw new CannotRunError(
        `accept: ${entry.id}: ${getErrorMessage(error)}\nNothing was accepted.`,
      );
    });
    saveRecording(entry, describeRecording(run, execution), execution);
  }
}

async function execute(entry: Run, runs: readonly Run[], provider: RunProvider) {
  const graph = createRunGraph(runs);
  const run = graph.getCurrent(entry);
  if (run.observed)
    return proposeRun(run, { runs, provider, chosen: [], warn: printError, input: undefined });
  const programs = await loadPrograms([run], provider);
  const requirements = provider.requirements();
  try {
    const executor = createExecutor(run, { graph, programs, requirements });
    const execution = await executor.isolate(run, bareSettings);
    const failures = findFailures(run, execution);
    if (failures.length > 0) throw new Error(failures.map(formatFinding).join("\n"));
    return { run, execution };
  } finally {
    requirements.close();
  }
}
