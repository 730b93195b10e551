// An instance of a class can hide a stale read, such as a duplicate ticket number, in a private field. Its public fields
// stand for it only if they show the call's data, as those of an ORM's entity do.

import { formatParameter } from "../database/session.ts";
import { listRowChanges } from "../result/diagnosis/row-changes.ts";
import { readInstanceFields } from "../result/returned-leaves.ts";
import type { RaceDatabaseState } from "../scheduler/database-state.ts";
import { getLiterals } from "../sql/literals.ts";
import { readCallWrites } from "./call-writes.ts";
import type { FinishedRun } from "./serial-runs.ts";

/** Returns whether a call returns instances of classes, and each has a public field with a value that the call read or wrote. */
export function isShownByFields(
  run: FinishedRun,
  call: number,
  dbState: RaceDatabaseState,
): boolean {
  const instances = readInstanceFields(run.executed.ended[call]);
  if (instances.length === 0) return false;
  const data = new Set([...listReadValues(run, call), ...listWrittenValues(run, call, dbState)]);
  // A flag or a null would match by coincidence.
  return instances.every((fields) =>
    fields.some(
      ({ type, text }) =>
        ["string", "number", "bigint"].includes(type) &&
        data.has(type === "string" ? JSON.parse(text) : text),
    ),
  );
}

function listReadValues({ executed }: FinishedRun, call: number): readonly unknown[] {
  return executed.steps
    .flatMap(({ responses }) => responses)
    .flatMap(([index, response]) => (index === call && "rows" in response ? response.rows : []))
    .flat();
}

/** Lists the values in a call's writes that have changed a table. One that only selects a row has not. */
function listWrittenValues(
  { executed, tables }: FinishedRun,
  call: number,
  dbState: RaceDatabaseState,
): readonly unknown[] {
  const stored = new Set<unknown>(
    tables
      .flatMap((rows, index) => listRowChanges(dbState.initial[index] ?? [], rows))
      .flatMap(({ before, after = [] }) => after.filter((value, at) => value !== before?.[at])),
  );
  return (readCallWrites(executed.steps, call, dbState)?.kept ?? [])
    .flatMap(({ statement: { text, parameters } }) => [
      ...getLiterals(text).map((literal) => literal.replace(/^'|'$/g, "").replaceAll("''", "'")),
      ...parameters.map(formatParameter),
    ])
    .filter((value) => stored.has(value));
}
