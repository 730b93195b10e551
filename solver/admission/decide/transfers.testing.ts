import type { AdmissionProblem, BalanceProperty, ProblemOperation } from "./question.ts";

// Builds problems for the property tests: transfers between keys named K0, K1 and so on.

export type TestTransfer = { readonly from: number; readonly to: number; readonly amount: number };

export function createTransferOperation(
  { from, to, amount }: TestTransfer,
  index: number,
): ProblemOperation {
  const effects =
    from === to || amount === 0
      ? []
      : [
          { key: from, delta: -amount },
          { key: to, delta: amount },
        ];
  const touches = [...new Set([from, to])];
  return {
    id: `t${index}`,
    footprint: touches.map((key) => `K${key}`),
    touches,
    effects,
    blockedBy: undefined,
  };
}

export function createTransferProblem(
  balances: readonly number[],
  cap: number | null,
  transfers: readonly TestTransfer[],
  properties: readonly BalanceProperty[],
): AdmissionProblem {
  return {
    keys: balances.map((initial, index) => ({
      key: `K${index}`,
      initial,
      limits: [
        { name: `floor ${index}`, kind: "at_least", limit: 0 },
        ...(cap === null ? [] : [{ name: `cap ${index}`, kind: "at_most" as const, limit: cap }]),
      ],
    })),
    properties,
    searchBound: 8,
    operations: transfers.map(createTransferOperation),
  };
}

export const evenProperty: BalanceProperty = {
  name: "even",
  scope: "step",
  keys: [0],
  holds: ([balance = 0]) => Number(balance) % 2 === 0,
};
