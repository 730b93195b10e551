// A masked value can be wrong only if it was computed from a stale read. Such a race passes, and its verdict names the column.

import type { TableSnapshot } from "../scheduler/database-state.ts";
import { changesTable } from "../scheduler/executed-step.ts";
import { isEqualUpToRenaming } from "../search/renaming.ts";
import { listIncludedCalls } from "./call-failures.ts";
import { getRowCount, readCallWrites } from "./call-writes.ts";
import { listReporters } from "./declared-conflicts.ts";
import { type Comparison, getReads } from "./serial-comparison.ts";
import type { FinishedRun, SerialRun } from "./serial-runs.ts";

const valuesByState = new WeakMap<TableSnapshot, ReadonlySet<string | null>>();

/**
 * Returns the oids of the tables in which a masked value may hide a difference, if an interleaving has the query results of
 * no serial order: those written by the calls whose results differ from the closest orders.
 */
export async function listDoubtfulTables(
  finished: FinishedRun,
  comparison: Comparison,
): Promise<readonly number[]> {
  if (comparison.masked.columns.size === 0) return [];
  const { executed } = finished;
  const included = listIncludedCalls(executed);
  const tables = await listTablesOfStaleCalls(finished, included, comparison);
  if (tables.length === 0) return tables;
  // The stale read of a declared loser is harmless if it has kept no row.
  const reporters = await listReporters(executed, included, comparison, {
    includesViolations: true,
  });
  const losers = reporters.filter((call) =>
    readCallWrites(executed.steps, call, comparison.dbState)?.kept.every(
      ({ response }) => !getRowCount(response),
    ),
  );
  const others = included.filter((call) => !losers.includes(call));
  if (losers.length === 0 || others.length === 0) return tables;
  return listTablesOfStaleCalls(finished, others, comparison);
}

async function listTablesOfStaleCalls(
  finished: FinishedRun,
  included: readonly number[],
  comparison: Comparison,
): Promise<readonly number[]> {
  const { initial, schema } = comparison.dbState;
  const initialValues = valuesByState.get(initial) ?? new Set(initial.flat(2));
  valuesByState.set(initial, initialValues);
  const withReads = { ...comparison, readingCalls: included };
  // Masking makes the initial value of a column equal to the one that another call has stored.
  const listInitialReads = ({ executed }: FinishedRun, call: number) => {
    const values = executed.steps
      .flatMap(({ responses }) => responses)
      .flatMap(([index, response]) => (index === call && "rows" in response ? response.rows : []))
      .flat();
    // A generated id can equal an initial value by coincidence.
    const mayBeId = (value: string | null) => /^\d+$/.test(value ?? "");
    return JSON.stringify(values.filter((value) => initialValues.has(value) && !mayBeId(value)));
  };
  const hasSameReads = (serial: SerialRun, call: number) =>
    listInitialReads(finished, call) === listInitialReads(serial, call) &&
    isEqualUpToRenaming(
      getReads(finished, call, serial, withReads),
      getReads(serial, call, serial, withReads),
    );
  const serialRuns = await comparison.baseline.run(included);
  const staleByOrder = serialRuns.map((serial) =>
    included.filter((call) => !hasSameReads(serial, call)),
  );
  const fewest = Math.min(...staleByOrder.map(({ length }) => length));
  const staleCalls = staleByOrder.filter(({ length }) => length === fewest).flat();
  const steps = [finished, ...serialRuns]
    .flatMap(({ executed }) => executed.steps)
    .filter(({ responses }) => responses.some(([call]) => staleCalls.includes(call)));
  return schema.tables.flatMap(({ oid }, index) =>
    steps.some((step) => changesTable(step, index)) ? oid : [],
  );
}
