import { type ResolvedStep, walkInterleaving } from "@receipts/formats/solver/race-graph.ts";
import type { RaceResult } from "../race-result.ts";
import type { RaceFailure } from "../verdict.ts";
import { type Dependency, listDependencies } from "./dependencies.ts";
import { type TracedExchange, traceExchanges } from "./exchanges.ts";
import { listSerialExecutions } from "./executions.ts";
import { findWindow, type StepWindow } from "./window.ts";
import { listWrites, type Write } from "./writes.ts";

/** The facts about a failure's simplest interleaving from which the diagnosis and the folded trace are derived. */
export type FailureAnalysis = RaceFailure & {
  readonly race: RaceResult;
  readonly steps: readonly ResolvedStep[];
  /** One for each step. */
  readonly exchanges: readonly TracedExchange[];
  /** For each table, the columns that identify a row, if they are known. */
  readonly keys: readonly (readonly number[])[];
  readonly writes: readonly Write[];
  readonly dependencies: readonly Dependency[];
  readonly window: StepWindow | undefined;
  readonly serial: ReturnType<typeof listSerialExecutions>;
};

export function analyzeFailure(race: RaceResult, failure: RaceFailure): FailureAnalysis {
  const { pass, outcome } = failure;
  const steps = walkInterleaving(race, pass.start, outcome.clearest);
  const exchanges = traceExchanges(race, steps);
  const keys = getRowKeys(race, exchanges);
  const writes = listWrites(race, steps, exchanges, keys);
  const window = findWindow(race, failure, steps);
  return {
    pass,
    outcome,
    race,
    steps,
    exchanges,
    keys,
    writes,
    dependencies: listDependencies({ race, pass, exchanges, writes, window }),
    window,
    serial: listSerialExecutions(race, pass),
  };
}

/** Returns the primary keys. One that a statement assigns does not identify a row across its versions. */
function getRowKeys({ tables }: RaceResult, exchanges: readonly TracedExchange[]) {
  const references = exchanges.flatMap(({ access }) => access.references);
  return tables.map(({ primaryKey }, table) => {
    const assigned = references.flatMap((use) => (use.table === table ? use.assignedColumns : []));
    return assigned.some((column) => primaryKey.includes(column)) ? [] : primaryKey;
  });
}
