import { add, type Int, subtract } from "../../../bosatsu/evaluate/int.ts";
import { getReserved } from "../../decide/escrow.ts";
import { listLegs } from "../../program/legs.ts";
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

/** A key's balance before some operations, and their net change to it. */
type KeyChange = { readonly key: string; readonly initial: Int; readonly delta: Int };

/** The keys that have rows, and the groups of keys whose rows are created together. */
type KnownRows = Pick<RowSnapshot, "scope"> & { readonly rows: Pick<ReadonlySet<string>, "has"> };

/** Returns the changes that the admitted operations make to the tables, or undefined if no operation was admitted. */
export function buildWriteSet(
  decided: DecidedRows,
  entries: readonly BatchEntry[],
  snapshot: RowSnapshot,
  target: CommitTarget,
): WriteSet | undefined {
  const admitted = entries.filter((_, index) => decided.decision.admitted[index]);
  if (admitted.length === 0) return undefined;
  return toWriteSet(listKeyChanges(decided), admitted, snapshot, target);
}

/** Returns the net change that the admitted operations make to each key of a decision. */
export function listKeyChanges({
  problem,
  decision,
}: Pick<DecidedRows, "problem" | "decision">): readonly KeyChange[] {
  const keys: KeyChange[] = [];
  for (const [index, { key, initial, sumOf }] of problem.keys.entries()) {
    if (sumOf !== undefined) continue;
    const delta = subtract(
      getReserved(decision.reserved, "credits", index),
      getReserved(decision.reserved, "debits", index),
    );
    keys.push({ key, initial, delta });
  }
  return keys;
}

/** Returns the changes that each of the admitted operations makes, if they are applied in this order. */
export function splitWriteSet(
  initialBalances: ReadonlyMap<string, Int>,
  ordered: readonly BatchEntry[],
  { scope, rows: existing }: Pick<RowSnapshot, "scope" | "rows">,
  target: CommitTarget,
): readonly WriteSet[] {
  const balances = new Map<string, Int>();
  const created = new Set<string>();
  const known = { scope, rows: { has: (key: string) => existing.has(key) || created.has(key) } };
  return ordered.map((entry) => {
    const legs = listLegs(target.model.program, entry.request);
    const keys: KeyChange[] = [];
    for (const key of findRequiredKeys([entry], known)) {
      const initial = balances.get(key) ?? initialBalances.get(key);
      if (initial === undefined) continue;
      const delta = legs.reduce<Int>(
        (sum, leg) => (leg.key === key ? add(sum, leg.delta) : sum),
        0,
      );
      keys.push({ key, initial, delta });
      balances.set(key, add(initial, delta));
    }
    const writeSet = toWriteSet(keys, [entry], known, target);
    for (const key of writeSet.created.keys) created.add(key);
    return writeSet;
  });
}

function toWriteSet(
  keys: readonly KeyChange[],
  admitted: readonly BatchEntry[],
  snapshot: KnownRows,
  target: CommitTarget,
): WriteSet {
  const { inputFormat, table } = target;
  const { scale } = inputFormat;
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
  for (const { key, initial, delta } of keys) {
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
  { scope }: KnownRows,
): ReadonlySet<string> {
  const touched = new Set(admitted.flatMap(({ footprint }) => footprint));
  const groups = scope.groups.filter((group) => group.some((key) => touched.has(key)));
  return new Set([...touched, ...groups.flat()]);
}
