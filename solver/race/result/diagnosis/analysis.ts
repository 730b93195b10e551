import type { Race } from "@receipts/formats/solver/race.ts";
import { type ResolvedStep, walkInterleaving } from "@receipts/formats/solver/race-graph.ts";
import type { RaceFailure } from "../verdict.ts";
import { type Dependency, listDependencies } from "./dependencies.ts";
import { type TracedExchange, traceExchanges } from "./exchanges.ts";
import { listSerialExecutions } from "./executions.ts";
import { findWindow, type StepWindow } from "./window.ts";
import { listWrites, type Write } from "./writes.ts";

/** The facts about a failure's simplest interleaving from which the diagnosis and the folded trace are derived. */
export type FailureAnalysis = RaceFailure & {
  readonly race: Race;
  readonly steps: readonly ResolvedStep[];
  /** One for each step. */
  readonly exchanges: readonly TracedExchange[];
  readonly writes: readonly Write[];
  readonly dependencies: readonly Dependency[];
  readonly window: StepWindow | undefined;
  readonly serial: ReturnType<typeof listSerialExecutions>;
};

export function analyzeFailure(race: Race, failure: RaceFailure): FailureAnalysis {
  const { pass, outcome } = failure;
  const steps = walkInterleaving(race, pass.start, outcome.clearest);
  const exchanges = traceExchanges(race, steps);
  const writes = listWrites(race, steps, exchanges);
  const window = findWindow(race, failure, steps);
  return {
    pass,
    outcome,
    race,
    steps,
    exchanges,
    writes,
    dependencies: listDependencies({ race, pass, exchanges, writes, window }),
    window,
    serial: listSerialExecutions(race, pass),
  };
}
