import type { Operation, Property, Question } from "./question.ts";

// Builds questions for the laws: transfers between keys named K0, K1 and so on.

export type Move = { readonly from: number; readonly to: number; readonly amount: number };

export function operationOf({ from, to, amount }: Move, at: number): Operation {
  const effects =
    from === to || amount === 0
      ? []
      : [
          { key: from, delta: -amount },
          { key: to, delta: amount },
        ];
  const touches = [...new Set([from, to])];
  return {
    id: `t${at}`,
    footprint: touches.map((key) => `K${key}`),
    touches,
    effects,
    barred: undefined,
  };
}

export function questionOf(
  balances: readonly number[],
  cap: number | null,
  moves: readonly Move[],
  properties: readonly Property[],
): Question {
  return {
    keys: balances.map((initial, at) => ({
      key: `K${at}`,
      initial,
      limits: [
        { name: `floor ${at}`, kind: "at_least", limit: 0 },
        ...(cap === null ? [] : [{ name: `cap ${at}`, kind: "at_most" as const, limit: cap }]),
      ],
    })),
    properties,
    searchBound: 8,
    operations: moves.map(operationOf),
  };
}

export const even: Property = {
  name: "even",
  scope: "step",
  keys: [0],
  holds: ([balance = 0]) => Number(balance) % 2 === 0,
};
