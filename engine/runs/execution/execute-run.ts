import { isDeepStrictEqual } from "node:util";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { getRunOptions } from "../manifest/run-options.ts";
import { type Execution, isAsDeclared, withDigests } from "./execution.ts";
import type { Executor, ExecutorContext } from "./executor.ts";
import { repeatedSettings, variedSettings } from "./settings.ts";

export type ExecutionContext = ExecutorContext & {
  /** A traced run's isolated execution, if it has happened already. */
  readonly first?: Execution | undefined;
  /** Repeats each run in another directory. Both executions must agree. */
  readonly repeat?: boolean;
  /** Like `repeat`, but with another time zone and locale too. */
  readonly twice?: boolean;
  /**
   * Like `twice`, but executes an untraced run with the varied settings first, and only once if that gives the
   * accepted digests: those came from the default settings.
   */
  readonly elsewhere?: boolean;
  /** Set if the result may be accepted. A run that only probes an input is then tested for a use of file times. */
  readonly isAccepting?: boolean;
  /** Makes a run that lacks a withheld input unavailable. Otherwise it fails, because the file may have been renamed. */
  readonly mayLackWithheld?: boolean;
};

/** The result of the execution stage, and of a cache hit. */
export type ExecutedRun = {
  /** The run with the inputs and outputs that it turned out to have. */
  readonly run: Run;
  readonly execution: Execution;
  readonly second?: Execution;
  /** Whether the second execution had another time zone and locale. */
  readonly isLocaleVaried?: boolean;
  /** How the result with only the run's inputs differs from that in the whole project. */
  readonly differences?: readonly string[];
  readonly isReused?: true;
};

/** A run that has no execution: this machine lacks a requirement, or the attempt failed. */
export type UnexecutedRun = Pick<ExecutionContext, "mayLackWithheld"> & {
  readonly verdict: "unavailable" | "fail";
  readonly reason: string;
  /** What a report still says if it must omit a reason of several lines. It quotes nothing. */
  readonly summary?: string | undefined;
};

/** A failure whose message may quote private content, and whose summary does not. */
export class SummarizedError extends Error {
  readonly summary: string;

  constructor(message: string, summary: string) {
    super(message);
    this.summary = summary;
  }
}

/** Executes a run with only its inputs. A traced run is repeated later, once its inputs are known. */
export async function executeRun(
  run: Run,
  executor: Executor,
  context: ExecutionContext,
): Promise<ExecutedRun> {
  if (getRunOptions(run).isTraced)
    return { run, execution: context.first ?? (await executor.isolate(run)) };
  const varied = context.elsewhere ? await executor.isolate(run, variedSettings) : undefined;
  if (varied && isAsDeclared(run, varied) && isDeepStrictEqual(withDigests(run, varied), run)) {
    return { run, execution: varied };
  }
  const first = { run, execution: await executor.isolate(run) };
  return varied
    ? { ...first, second: varied, isLocaleVaried: true }
    : repeatRun(first, executor, context);
}

/** Adds a second execution, if the context asks for one. */
export async function repeatRun(
  first: ExecutedRun,
  { isolate }: Executor,
  { repeat, twice, elsewhere }: ExecutionContext,
): Promise<ExecutedRun> {
  if (twice || elsewhere)
    return { ...first, second: await isolate(first.run, variedSettings), isLocaleVaried: true };
  return repeat ? { ...first, second: await isolate(first.run, repeatedSettings) } : first;
}
