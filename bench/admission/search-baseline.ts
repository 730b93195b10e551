import type { AdmissionProblem } from "../../solver/admission/decide/question.ts";

/**
 * Creates the baseline for the solver's search over subsets of operations. An order of operations is safe if the
 * balance of `account` is even after every step. For every subset, the baseline computes in typed arrays that balance
 * and the number of safe orders of the subset. The returned function gives the number of safe orders of the largest
 * subset that has any.
 */
export function createOrderCounter(
  { keys, operations }: AdmissionProblem,
  account: string,
): () => number {
  const keyIndex = keys.findIndex(({ key }) => key === account);
  const initialBalance = Number(keys[keyIndex]?.initial ?? 0n);
  const deltas = operations.map(({ effects }) =>
    Number(effects.find(({ key }) => key === keyIndex)?.delta ?? 0n),
  );
  return () => {
    const subsetCount = 2 ** deltas.length;
    const balances = new Int32Array(subsetCount).fill(initialBalance);
    const safeOrderCounts = new Float64Array(subsetCount);
    safeOrderCounts[0] = 1;
    let largest = { size: 0, orders: 1 };
    for (let subset = 1; subset < subsetCount; subset += 1) {
      const highestBit = 31 - Math.clz32(subset);
      const balance = (balances[subset ^ (1 << highestBit)] ?? 0) + (deltas[highestBit] ?? 0);
      balances[subset] = balance;
      if (balance % 2 !== 0) continue;
      let [sum, size] = [0, 0];
      for (let remainingBits = subset; remainingBits !== 0; remainingBits &= remainingBits - 1) {
        sum += safeOrderCounts[subset ^ (remainingBits & -remainingBits)] ?? 0;
        size += 1;
      }
      safeOrderCounts[subset] = sum;
      if (sum > 0 && size > largest.size) largest = { size, orders: sum };
    }
    return largest.orders;
  };
}
