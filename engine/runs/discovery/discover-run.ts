import { type ExecutedRun, type ExecutionContext, repeatRun } from "../execution/execute-run.ts";
import { isAsDeclared } from "../execution/execution.ts";
import type { Executor } from "../execution/executor.ts";
import { getRunOptions } from "../manifest/run-options.ts";
import { withoutSkippedMatches } from "./skipped-matches.ts";

/** Brings the inputs and outputs of an observed run up to date. Returns a declared run unchanged. */
export async function discoverRun(
  executed: ExecutedRun,
  executor: Executor,
  context: ExecutionContext,
): Promise<ExecutedRun> {
  if (!getRunOptions(executed.run).isTraced) return executed;
  const { confirmInputs } = await import("./confirm.ts");
  const { run, execution } = await withoutSkippedMatches(executed, executor);
  const confirmed = await confirmInputs(run, execution, executor, context);
  const hasFailed =
    confirmed.differences.length > 0 || !isAsDeclared(confirmed.run, confirmed.execution);
  if (hasFailed) return confirmed;
  const repeated = await repeatRun(confirmed, executor, context);
  // `add` has checked the times of the execution that it hands over, and a preview leaves them to `accept`.
  if (context.isAccepting && !context.isPreview && context.first === undefined) {
    const { checkExecutedTimes } = await import("./time-dependence.ts");
    await checkExecutedTimes(repeated, executor);
  }
  return repeated;
}
