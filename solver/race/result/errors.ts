import type { Race, RaceEnd, RaceLevel } from "@receipts/formats/solver/race.ts";
import { isSqlState } from "../sql-state.ts";
import { isPassingLevel } from "./outcomes.ts";

/**
 * A SQLSTATE (`code`), and the number of interleavings in which that error ends a transaction (`orders`, a decimal
 * string).
 */
export type ErrorCount = { readonly code: string; readonly orders: string };

/** Returns whether a database error ends one of an interleaving's transactions. */
export function hasError({ ends }: RaceEnd): boolean {
  return ends.some(isSqlState);
}

/** Counts the interleavings by the database errors that end their transactions, sorted by code. */
export function countErrors({ outcomes }: Pick<RaceLevel, "outcomes">): readonly ErrorCount[] {
  const codes = new Set(outcomes.flatMap(({ ends }) => ends.filter(isSqlState)));
  return [...codes].sort().map((code) => {
    const matching = outcomes.filter(({ ends }) => ends.includes(code));
    return {
      code,
      orders: String(matching.reduce((sum, { orders }) => sum + BigInt(orders ?? 0), 0n)),
    };
  });
}

/** Returns whether a database error ends a transaction in any interleaving of a result. */
export function hasErrors({ nodes }: Race): boolean {
  return nodes.some((node) => !Array.isArray(node) && hasError(node));
}

/** Returns whether a race passes. In strict mode, any database error fails it. */
export function isPassingRace(race: Race, isStrict = false): boolean {
  return race.levels.every(isPassingLevel) && !(isStrict && hasErrors(race));
}
