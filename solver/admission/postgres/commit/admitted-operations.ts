import { add, type Int } from "../../../bosatsu/evaluate/int.ts";
import { listLegs } from "../../program/legs.ts";
import { restoreNotes } from "../../program/rule-values.ts";
import { splitKeyParts } from "../../rules/composite-key.ts";
import type { Leg } from "../../rules/legs.ts";
import { formatUnits } from "../table/column-types.ts";
import type { BalanceTable } from "../table/table.ts";
import type { AdmittedOperation } from "../types.ts";
import { encodeDecimalInput, type InputFormat } from "./applied-inputs.ts";
import { type BatchEntry, getStoredInput } from "./model.ts";

export type EncodedOperation = Omit<AdmittedOperation, "input"> & {
  /** JSON, which is `null` if no write or condition can read it. */
  readonly input: string;
  /** The same legs as the rules give them, which a callback does not see. */
  readonly ruleLegs: readonly Leg[];
  readonly context: BatchEntry["context"];
};

type WritingTarget = {
  readonly inputFormat: InputFormat;
  readonly table: BalanceTable;
  readonly userWrites: { readonly readsInput: boolean } | undefined;
};

/** Applies the operations in order to `balances`, where a missing key counts as zero, and returns them with their legs. */
export function listAdmittedOperations(
  { inputFormat: format, table, userWrites }: WritingTarget,
  entries: readonly BatchEntry[],
  balances: Map<string, Int>,
): readonly EncodedOperation[] {
  const { model, scale } = format;
  const readsInput = userWrites?.readsInput || table.rowExpressions.inputConditions.length > 0;
  return entries.map((entry) => {
    const { request, context } = entry;
    const ruleLegs = listLegs(model.program, request);
    const legs = ruleLegs.map(({ key, delta }) => {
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
    const encoded = { id: request.id, operation: request.handler, legs, ruleLegs, context };
    if (!readsInput) return { ...encoded, input: "null" };
    const text = scale === 0 ? getStoredInput(model, entry) : encodeDecimalInput(format, entry);
    const fields = model.program.rules?.operations.get(request.handler)?.fields ?? [];
    const input =
      request.submitted === undefined
        ? text
        : JSON.stringify(restoreNotes(JSON.parse(text), request.submitted, fields));
    return { ...encoded, input };
  });
}
