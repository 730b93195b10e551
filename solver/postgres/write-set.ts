import { heldOn } from "../admission/decide/escrow.ts";
import { add, subtract } from "../bosatsu/evaluate/int.ts";
import { numberText } from "./column-types.ts";
import type { DecidedRows, Snapshot } from "./judge-rows.ts";
import { type Entry, type Model, storedInput } from "./model.ts";
import type { Applied, Changes, NewRows } from "./statements.ts";
import type { Table } from "./table.ts";

export type WriteSet = {
  readonly applied: Applied;
  readonly changes: Changes;
  readonly created: NewRows;
};

/** Returns what the admitted operations write, or undefined if there are none. */
export function writeSetOf(
  { question, decision }: DecidedRows,
  entries: readonly Entry[],
  snapshot: Snapshot,
  { model, table: { scale } }: { readonly model: Model; readonly table: Table },
): WriteSet | undefined {
  const admitted = entries.filter((_, at) => decision.admitted[at]);
  if (admitted.length === 0) return undefined;
  const changes: Changes = { keys: [], deltas: [], balances: [] };
  const created: NewRows = { keys: [], balances: [] };
  let relied: ReadonlySet<string> | undefined;
  for (const [at, { key, initial, sumOf }] of question.keys.entries()) {
    if (sumOf !== undefined) continue;
    const delta = subtract(
      heldOn(decision.held, "credits", at),
      heldOn(decision.held, "debits", at),
    );
    const balance = numberText(add(initial, delta), scale);
    if (!snapshot.rows.has(key)) {
      relied ??= keysReliedOn(admitted, snapshot);
      if (!relied.has(key)) continue;
      created.keys.push(key);
      created.balances.push(balance);
    } else if (delta !== 0) {
      changes.keys.push(key);
      changes.deltas.push(numberText(delta, scale));
      changes.balances.push(balance);
    }
  }
  const applied = {
    ids: admitted.map(({ request }) => request.id),
    operations: admitted.map(({ request }) => request.handler),
    inputs: admitted.map((entry) => storedInput(model, entry)),
  };
  return { applied, changes, created };
}

/**
 * Returns the keys that the admitted operations touch, with all keys of their sums and properties. A missing row
 * cannot be locked, so each of these is created: two batches that rely on its default then conflict on the index.
 */
function keysReliedOn(admitted: readonly Entry[], { scope }: Snapshot): ReadonlySet<string> {
  const touched = new Set(admitted.flatMap(({ footprint }) => footprint));
  const groups = scope.groups.filter((group) => group.some((key) => touched.has(key)));
  return new Set([...touched, ...groups.flat()]);
}
