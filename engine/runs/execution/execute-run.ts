import { isDeepStrictEqual } from "node:util";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { checkSecretValues } from "../../privacy/secret-values.ts";
import type { ResolvedRun } from "../inputs/resolve-run.ts";
import { getRunOptions } from "../manifest/run-options.ts";
import { getUnavailableVerdict, UnavailableError } from "../requirements.ts";
import { type Execution, isAsDeclared, withDigests } from "./execution.ts";
import { createExecutor, type Executor, type ExecutorContext } from "./executor.ts";
import { variedSettings } from "./settings.ts";

export type ExecutionContext = ExecutorContext & {
  /** Repeats each run with the varied settings. Both executions must agree. */
  readonly twice?: boolean;
  /**
   * Like `twice`, but executes an untraced run with the varied settings first, and only once if that gives the
   * accepted digests: those came from the default settings.
   */
  readonly elsewhere?: boolean;
};

/** The result of the execution stage, and of a cache hit. */
export type ExecutedRun = {
  /** The run with the inputs and outputs that it turned out to have. */
  readonly run: Run;
  readonly execution: Execution;
  /** The execution with the varied settings. */
  readonly second?: Execution;
  /** How the result with only the run's inputs differs from that in the whole project. */
  readonly differences?: readonly string[];
  readonly isReused?: true;
};

/** A run that has no execution: this machine lacks a requirement, or the attempt failed. */
export type UnexecutedRun = { readonly verdict: "unavailable" | "fail"; readonly reason: string };

/** Executes a run as often as its options and the context require. Never throws. */
export async function executeRun(
  { run }: ResolvedRun,
  context: ExecutionContext,
): Promise<ExecutedRun | UnexecutedRun> {
  try {
    const executed = await executeAll(run, createExecutor(run, context), context);
    checkSecretValues(executed.run, executed.execution, context.graph.runs);
    return executed;
  } catch (error) {
    const verdict = error instanceof UnavailableError ? getUnavailableVerdict(process.env) : "fail";
    return { verdict, reason: getErrorMessage(error) };
  }
}

async function executeAll(run: Run, executor: Executor, { twice, elsewhere }: ExecutionContext) {
  const { isTraced } = getRunOptions(run);
  const varied = elsewhere && !isTraced ? await executor.isolate(run, variedSettings) : undefined;
  if (varied && isAsDeclared(run, varied) && isDeepStrictEqual(withDigests(run, varied), run)) {
    return { run, execution: varied };
  }
  let first: ExecutedRun = { run, execution: await executor.isolate(run) };
  if (isTraced) {
    const { confirmInputs } = await import("./discovery/confirm.ts");
    first = await confirmInputs(run, first.execution, executor);
    if (first.differences?.length || !isAsDeclared(first.run, first.execution)) return first;
  }
  if (!twice && !elsewhere) return first;
  return { ...first, second: varied ?? (await executor.isolate(first.run, variedSettings)) };
}
