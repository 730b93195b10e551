// Says why a fix holds. Two calls may take turns only because they happen to lock the same unrelated row, such as that
// of their user.

import type { RaceStatement } from "@receipts/formats/solver/race.ts";
import type { Diagnosis } from "../../result/diagnosis/types.ts";
import type { RaceResult } from "../../result/race-result.ts";
import { addForUpdate } from "../../sql/add-for-update.ts";
import { toReadKey } from "../../sql/literals.ts";
import { readStatementAccess } from "../../sql/statement-access.ts";

/** The statement at which one call waits for another. */
export type AwaitedLock = {
  readonly statement: RaceStatement;
  /** The table, if the statement names just one of those that the calls change. */
  readonly table: string | undefined;
  /** Whether the calls never contend for the data in conflict. */
  readonly isIncidental: boolean;
};

/** Returns the lock for which the calls of a race wait, if any. One on the data of the `diagnosis` comes first. */
export function findAwaitedLock(race: RaceResult, diagnosis: Diagnosis): AwaitedLock | undefined {
  const listReferences = (statement: RaceStatement) =>
    readStatementAccess(statement, race.tables).references;
  // A statement that names no table, such as a function call, is identified by its text.
  const listTargets = (statement: RaceStatement) => {
    const rows = listReferences(statement).map(({ table, conditions }) =>
      JSON.stringify([table, conditions]),
    );
    return rows.length > 0 ? rows : [toReadKey(addForUpdate(statement.text) ?? statement.text)];
  };
  const targets = new Set([...diagnosis.statements, ...diagnosis.staleReads].flatMap(listTargets));
  const waits = listWaitingStatements(race);
  const direct = waits.find((wait) => listTargets(wait).some((target) => targets.has(target)));
  const statement = direct ?? waits[0];
  if (statement === undefined) return undefined;
  const [table = -1, another] = new Set(listReferences(statement).map((use) => use.table));
  return {
    statement,
    table: another === undefined ? race.tables[table]?.name : undefined,
    isIncidental: direct === undefined && targets.size > 0,
  };
}

export function hasSerializationFailure({ answers }: RaceResult): boolean {
  return answers
    .flat()
    .some(([, response]) => "refused" in response && response.refused === "40001");
}

function listWaitingStatements({
  nodes,
  answers,
  statements,
}: RaceResult): readonly RaceStatement[] {
  const waits = nodes
    .flatMap((node) => (Array.isArray(node) ? node : []))
    .filter(([call, , answer]) => !answers[answer]?.some(([responder]) => responder === call));
  const indexes = new Set(waits.map(([, statement]) => statement));
  return statements.filter((_, index) => indexes.has(index));
}
