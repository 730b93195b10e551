import { add, type Int, subtract } from "../../../bosatsu/evaluate/int.ts";
import { getReserved } from "../../decide/escrow.ts";
import { formatUnits } from "../table/column-types.ts";
import type { AppliedOperations, NewRows, RowChanges } from "../table/statements.ts";
import { encodeAppliedInput } from "./applied-inputs.ts";
import type { DecidedRows, RowSnapshot } from "./decide-rows.ts";
import type { BatchEntry } from "./model.ts";
import { startsAtInitialBalance } from "./new-rows.ts";
import type { CommitTarget } from "./target.ts";

export type WriteSet = {
  readonly applied: AppliedOperations;
  readonly changes: RowChanges;
  readonly created: NewRows;
};

/** Returns the changes that the admitted operations make to the tables, or undefined if no operation was admitted. */
export function buildWriteSet(
  { problem, decision }: DecidedRows,
  entries: readonly BatchEntry[],
  snapshot: RowSnapshot,
  target: CommitTarget,
): WriteSet | undefined {
  const { inputFormat, table } = target;
  const { scale } = inputFormat;
  const admitted = entries.filter((_, index) => decision.admitted[index]);
  if (admitted.length === 0) return undefined;
  const changes: RowChanges = { keys: [], deltas: [], balances: [] };
  const created: NewRows = { keys: [], balances: [] };
  // A row gets a new version even if its changes cancel out, because the user's writes may change its other columns.
  const versioned = new Set(
    table.versionColumn === undefined ? [] : admitted.flatMap(({ footprint }) => footprint),
  );
  const update = (key: string, initial: Int, delta: Int): void => {
    changes.keys.push(key);
    changes.deltas.push(formatUnits(delta, scale));
    changes.balances.push(formatUnits(add(initial, delta), scale));
  };
  const create = (key: string, initial: Int, delta: Int): void => {
    const isUpdated = delta !== 0 && startsAtInitialBalance(target, initial);
    created.keys.push(key);
    created.balances.push(formatUnits(isUpdated ? initial : add(initial, delta), scale));
    if (isUpdated) update(key, initial, delta);
  };
  let requiredKeys: ReadonlySet<string> | undefined;
  for (const [index, { key, initial, sumOf }] of problem.keys.entries()) {
    if (sumOf !== undefined) continue;
    const delta = subtract(
      getReserved(decision.reserved, "credits", index),
      getReserved(decision.reserved, "debits", index),
    );
    if (!snapshot.rows.has(key)) {
      requiredKeys ??= findRequiredKeys(admitted, snapshot);
      if (requiredKeys.has(key)) create(key, initial, delta);
    } else if (delta !== 0 || versioned.has(key)) update(key, initial, delta);
  }
  const applied = {
    ids: admitted.map(({ request }) => request.id),
    operations: admitted.map(({ request }) => request.handler),
    inputs: admitted.map((entry) => encodeAppliedInput(inputFormat, entry)),
  };
  return { applied, changes, created };
}

/**
 * Returns the keys that the admitted operations touch, with all keys of their sums and properties. A missing row
 * cannot be locked, so a row is created for each of these keys. Two batches that rely on the same default balance then
 * conflict on the unique index.
 */
function findRequiredKeys(
  admitted: readonly BatchEntry[],
  { scope }: RowSnapshot,
): ReadonlySet<string> {
  const touched = new Set(admitted.flatMap(({ footprint }) => footprint));
  const groups = scope.groups.filter((group) => group.some((key) => touched.has(key)));
  return new Set([...touched, ...groups.flat()]);
}
