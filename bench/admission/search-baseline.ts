import type { AdmissionProblem } from "../../solver/admission/decide/question.ts";

/**
 * Creates the baseline for the subset search. For every subset of the operations, it uses typed arrays to compute the
 * balance of the account that must stay even, and the number of safe orders that reach the subset. The returned
 * function counts the safe orders of the largest reachable subset.
 */
export function createOrderCounter(
  { keys, operations }: AdmissionProblem,
  account: string,
): () => number {
  const keyIndex = keys.findIndex(({ key }) => key === account);
  const initial = Number(keys[keyIndex]?.initial ?? 0n);
  const deltas = operations.map(({ effects }) =>
    Number(effects.find(({ key }) => key === keyIndex)?.delta ?? 0n),
  );
  return () => {
    const subsets = 2 ** deltas.length;
    const balances = new Int32Array(subsets).fill(initial);
    const orders = new Float64Array(subsets);
    orders[0] = 1;
    let largest = { size: 0, orders: 1 };
    for (let subset = 1; subset < subsets; subset += 1) {
      const last = 31 - Math.clz32(subset);
      const balance = (balances[subset ^ (1 << last)] ?? 0) + (deltas[last] ?? 0);
      balances[subset] = balance;
      if (balance % 2 !== 0) continue;
      let [sum, size] = [0, 0];
      for (let rest = subset; rest !== 0; rest &= rest - 1) {
        sum += orders[subset ^ (rest & -rest)] ?? 0;
        size += 1;
      }
      orders[subset] = sum;
      if (sum > 0 && size > largest.size) largest = { size, orders: sum };
    }
    return largest.orders;
  };
}
