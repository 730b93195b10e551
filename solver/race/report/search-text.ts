import type { Race, RaceLevel } from "@receipts/formats/solver/race.ts";
import { isBroken } from "@receipts/formats/solver/race-walk.ts";
import { formatCount } from "@receipts/formats/text/plural.ts";
import { decodeUndecidedCode } from "../undecided.ts";

/** Labels the second pass of a level. */
export const overlapLabel = "with overlapping autocommit writes";

/** Returns whether an undecided level is known to break a rule. A violation in nondeterministic code does not count. */
export function isBrokenUncounted(
  { transactions }: Race,
  { undecided, outcomes }: RaceLevel,
): boolean {
  const code = undecided === null ? undefined : decodeUndecidedCode(undecided, transactions);
  return outcomes.some(isBroken) && code !== "not_deterministic";
}

/** Renders why a level has no counts, and what the search established. */
export function formatUndecided({ undecided, preemptions, outcomes }: RaceLevel): string {
  if (preemptions === undefined || outcomes.some(isBroken)) return `${undecided}`;
  const bound = formatCount(preemptions, "preemption");
  return `${undecided}; no violation ${preemptions === 0 ? "without preemptions" : `with up to ${bound}`}`;
}
