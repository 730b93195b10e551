import type { AdmissionKey } from "@receipts/formats/solver/admission.ts";
import { add, subtract } from "../../bosatsu/evaluate/int.ts";
import { getReserved } from "../decide/escrow.ts";
import type { HolderIndex, ReservationHolder } from "../decide/holders.ts";
import { getIndependentRanges } from "../decide/ranges.ts";
import type { BatchDecision } from "../decide-batch.ts";

/**
 * Returns a function that builds one entry of the result's `keys`, with its fields in the schema's order. `holders`
 * lists the admitted operations that debit or credit each key.
 */
export function createKeyEntryBuilder(
  { problem, decision }: BatchDecision,
  holders: HolderIndex,
  isDecided: boolean,
): (key: number) => AdmissionKey {
  // For each key, the initial balances for which the whole batch fits in any order. The result calls this
  // `independentIff`.
  const ranges = isDecided ? getIndependentRanges(problem, decision) : [];
  const ids = problem.operations.map(({ id }) => id);
  const toHolderEntry = ({ operation, amount }: ReservationHolder) => ({
    id: ids[operation] ?? "",
    amount: String(amount),
  });
  return (key) => {
    const state = problem.keys[key];
    if (state === undefined) throw new RangeError(`no key ${key}`);
    const low = subtract(state.initial, getReserved(decision.reserved, "debits", key));
    const high = add(state.initial, getReserved(decision.reserved, "credits", key));
    const range = ranges[key];
    return {
      key: state.key,
      sumOf: state.sumOf?.map((part) => problem.keys[part]?.key ?? ""),
      initial: String(state.initial),
      final: String(subtract(add(low, high), state.initial)),
      interval: { low: String(low), high: String(high) },
      bounds: state.limits.map(({ name, kind, limit }) => ({ name, kind, limit: String(limit) })),
      independentIff: range && {
        initialAtLeast: range.low?.toString() ?? null,
        initialAtMost: range.high?.toString() ?? null,
      },
      debits: holders.debits[key]?.map(toHolderEntry) ?? [],
      credits: holders.credits[key]?.map(toHolderEntry) ?? [],
    };
  };
}
