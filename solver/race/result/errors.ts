import type { Race, RaceEnd, RaceLevel } from "@receipts/formats/solver/race.ts";
import { getPasses, isBroken } from "@receipts/formats/solver/race-graph.ts";
import { isRunLimitMessage } from "../common/undecided.ts";
import { isSqlState } from "../database/sql-state.ts";
import { isBoundedPass } from "./bounded.ts";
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

/** Returns whether a level's second pass reached the run limit without finding a violation. */
export function hasPartialOverlap({ overlap }: RaceLevel): boolean {
  return isRunLimitMessage(overlap?.undecided) && !overlap?.outcomes.some(isBroken);
}

/** Returns whether a result has a database error, a partial second pass or a bound, which fail it only in strict mode. */
export function hasStrictFailure({ nodes, levels }: Race): boolean {
  return (
    nodes.some((node) => !Array.isArray(node) && hasError(node)) ||
    levels.some(hasPartialOverlap) ||
    levels.flatMap(getPasses).some(isBoundedPass)
  );
}

/** Returns whether a race passes. If only a second pass reached the run limit, the first pass decides. */
export function isPassingRace(race: Race, isStrict = false): boolean {
  const isPassing = (level: RaceLevel) =>
    isPassingLevel(hasPartialOverlap(level) ? { ...level, overlap: undefined } : level);
  return race.levels.every(isPassing) && !(isStrict && hasStrictFailure(race));
}
