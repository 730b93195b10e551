import type { Int } from "../../bosatsu/evaluate/int.ts";

/** Returns the positions of the amounts from smallest to largest; ties keep their order. */
export function argsort(amounts: readonly Int[]): readonly number[] {
  const { length } = amounts;
  const maxPackable = Math.floor(Number.MAX_SAFE_INTEGER / length) - 1;
  if (amounts.every((amount) => amount >= -maxPackable && amount <= maxPackable))
    return argsortPacked(amounts);
  return Array.from(amounts.keys()).sort((a, b) => compare(amounts[a] ?? 0, amounts[b] ?? 0));
}

/** Packs each amount and its position into one exact number, which sorts without a comparator. */
function argsortPacked(amounts: readonly Int[]): readonly number[] {
  const { length } = amounts;
  const ranks = new Float64Array(length);
  for (let index = 0; index < length; index += 1)
    ranks[index] = Number(amounts[index]) * length + index;
  ranks.sort();
  return Array.from(ranks, (rank) => rank - Math.floor(rank / length) * length);
}

function compare(left: Int, right: Int): number {
  return Number(left > right) - Number(left < right);
}
