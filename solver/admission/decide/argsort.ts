import type { Int } from "../../bosatsu/evaluate/int.ts";

/** Returns the indices of the amounts, ordered from the smallest amount to the largest. Equal amounts keep their order. */
export function argsort(amounts: readonly Int[]): readonly number[] {
  const { length } = amounts;
  const maxPackable = Math.floor(Number.MAX_SAFE_INTEGER / length) - 1;
  if (amounts.every((amount) => amount >= -maxPackable && amount <= maxPackable))
    return argsortPacked(amounts);
  return Array.from(amounts.keys()).sort((a, b) => compare(amounts[a] ?? 0, amounts[b] ?? 0));
}

/** Packs each amount and its index into one safe integer, so that a typed array can sort them without a comparator. */
function argsortPacked(amounts: readonly Int[]): readonly number[] {
  const { length } = amounts;
  const packedValues = new Float64Array(length);
  for (let index = 0; index < length; index += 1)
    packedValues[index] = Number(amounts[index]) * length + index;
  packedValues.sort();
  return Array.from(packedValues, (packed) => packed - Math.floor(packed / length) * length);
}

function compare(left: Int, right: Int): number {
  return Number(left > right) - Number(left < right);
}
