import { listLegs } from "../../admission/program/legs.ts";
import { restoreNotes } from "../../admission/program/rule-values.ts";
import { getWitnessOrder } from "../../admission/replay/orders.ts";
import { add } from "../../bosatsu/evaluate/int.ts";
import { splitKeyParts } from "../../declared/composite-key.ts";
import { formatUnits } from "../table/column-types.ts";
import type { BalanceTable } from "../table/table.ts";
import type { AdmittedOperation } from "../types.ts";
import { encodeDecimalInput, type InputFormat } from "./applied-inputs.ts";
import type { DecidedRows } from "./decide-rows.ts";
import { type BatchEntry, getStoredInput } from "./model.ts";

/** Returns the admitted operations in the order in which they apply, with the running balance of each leg. */
export function listAdmittedOperations(
  {
    inputFormat: format,
    table,
  }: { readonly inputFormat: InputFormat; readonly table: BalanceTable },
  entries: readonly BatchEntry[],
  { problem, decision }: DecidedRows,
): readonly AdmittedOperation[] {
  const { model, scale } = format;
  const balances = new Map(problem.keys.map(({ key, initial }) => [key, initial]));
  const ordered = getWitnessOrder(decision).flatMap((index) => entries[index] ?? []);
  return ordered.map((entry) => {
    const { request } = entry;
    const legs = listLegs(model.program, request).map(({ key, delta }) => {
      const before = balances.get(key) ?? 0;
      const after = add(before, delta);
      balances.set(key, after);
      return {
        key,
        keyParts: (table.keyColumns.length > 1 ? splitKeyParts(key) : undefined) ?? [key],
        delta: formatUnits(delta, scale),
        before: formatUnits(before, scale),
        after: formatUnits(after, scale),
      };
    });
    const text = scale === 0 ? getStoredInput(model, entry) : encodeDecimalInput(format, entry);
    const fields = model.program.rules?.operations.get(request.handler)?.fields ?? [];
    const input = restoreNotes(JSON.parse(text), request.submitted, fields);
    return { id: request.id, operation: request.handler, input, legs };
  });
}
