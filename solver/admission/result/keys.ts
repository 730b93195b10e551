import type { AdmissionKey } from "@receipts/formats/solver/admission.ts";
import { add, subtract } from "../../bosatsu/evaluate/int.ts";
import { heldOn } from "../decide/escrow.ts";
import type { Holder, Holders } from "../decide/holders.ts";
import { independentRanges } from "../decide/ranges.ts";
import type { Judged } from "../judge.ts";

/** Returns a function that builds one entry of the result's `keys`, with its fields in the schema's order. */
export function keyEntries(
  { question, decision }: Judged,
  holders: Holders,
  isDecided: boolean,
): (key: number) => AdmissionKey {
  const ranges = isDecided ? independentRanges(question, decision) : [];
  const ids = question.operations.map(({ id }) => id);
  const holding = ({ operation, amount }: Holder) => ({
    id: ids[operation] ?? "",
    amount: String(amount),
  });
  return (key) => {
    const state = question.keys[key];
    if (state === undefined) throw new RangeError(`no key ${key}`);
    const low = subtract(state.initial, heldOn(decision.held, "debits", key));
    const high = add(state.initial, heldOn(decision.held, "credits", key));
    const range = ranges[key];
    return {
      key: state.key,
      sumOf: state.sumOf?.map((part) => question.keys[part]?.key ?? ""),
      initial: String(state.initial),
      final: String(subtract(add(low, high), state.initial)),
      interval: { low: String(low), high: String(high) },
      bounds: state.limits.map(({ name, kind, limit }) => ({ name, kind, limit: String(limit) })),
      independentIff: range && {
        initialAtLeast: range.low?.toString() ?? null,
        initialAtMost: range.high?.toString() ?? null,
      },
      debits: holders.debits[key]?.map(holding) ?? [],
      credits: holders.credits[key]?.map(holding) ?? [],
    };
  };
}
