import type { Race, RaceEnd, RaceLevel } from "@receipts/formats/solver/race.ts";
import { isSqlState } from "../sql-state.ts";
import { holdsAt } from "./outcomes.ts";

/** A SQLSTATE, and the number of orders in which it ends a transaction, as a decimal string. */
export type ErrorCount = { readonly code: string; readonly orders: string };

/** Returns whether a database error ends one of an order's transactions. */
export function hasError({ ends }: RaceEnd): boolean {
  return ends.some(isSqlState);
}

/** Counts the orders by the database errors that end their transactions, in the order of the codes. */
export function errorsAt({ outcomes }: Pick<RaceLevel, "outcomes">): readonly ErrorCount[] {
  const codes = new Set(outcomes.flatMap(({ ends }) => ends.filter(isSqlState)));
  return [...codes].sort().map((code) => {
    const those = outcomes.filter(({ ends }) => ends.includes(code));
    return {
      code,
      orders: String(those.reduce((sum, { orders }) => sum + BigInt(orders ?? 0), 0n)),
    };
  });
}

/** Returns whether a database error ends a transaction in any order of a result. */
export function hasErrors({ nodes }: Race): boolean {
  return nodes.some((node) => !Array.isArray(node) && hasError(node));
}

/** Returns whether a race passes. In strict mode, any database error fails it. */
export function passes(race: Race, isStrict = false): boolean {
  return race.levels.every(holdsAt) && !(isStrict && hasErrors(race));
}
