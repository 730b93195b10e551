// Recognizes a rejection by the write that it prevents, since many applications report it with a success status.

import { isDeepStrictEqual } from "node:util";
import {
  getCommittedTables,
  getPasses,
  isBroken,
  type ResolvedStep,
  walkInterleaving,
} from "@receipts/formats/solver/race-graph.ts";
import { listSerialExecutions } from "../../result/diagnosis/executions.ts";
import type { RaceResult } from "../../result/race-result.ts";

type Write = { readonly call: string; readonly table: string };

/** Returns the writes that a call makes in a failing interleaving, but not when it runs after the other call. */
export function findSkippedWrites(race: RaceResult): Write[] {
  const failures = race.levels.flatMap(getPasses).flatMap(({ outcomes, start }) => {
    return outcomes.filter(isBroken).map(({ clearest }) => walkInterleaving(race, start, clearest));
  });
  const writes = race.transactions.flatMap((call) =>
    race.tables.map(({ name }) => ({ call, table: name })),
  );
  return writes.filter(
    (write) =>
      failures.some((steps) => hasWrite(race, steps, write)) &&
      writesWhenLast(race, write) === false,
  );
}

/** Returns whether a call makes a write when it runs last, or `undefined` if the result has no such serial order. */
export function writesWhenLast(race: RaceResult, write: Write): boolean | undefined {
  const execution = race.levels
    .flatMap((level) => listSerialExecutions(race, level).executions)
    .find(({ order }) => order.at(-1) === race.transactions.indexOf(write.call));
  return execution && hasWrite(race, execution.steps, write);
}

function hasWrite(
  race: RaceResult,
  steps: readonly ResolvedStep[],
  { call, table }: Write,
): boolean {
  const states = [getCommittedTables(race, race.initial), ...steps.map((step) => step.committed)];
  const rows = states.map((tables) => tables.find(({ name }) => name === table)?.rows);
  return steps.some(
    ({ participantIndex }, index) =>
      race.transactions[participantIndex] === call &&
      !isDeepStrictEqual(rows[index], rows[index + 1]),
  );
}
