// A race that could not have failed must not pass. These are the typical slips of a first test, such as a mistyped key.

import type { RaceResult } from "../result/race-result.ts";
import { findFirstFailure } from "../result/verdict.ts";
import { type ExploredLevel, isPassingExploration } from "../search/race-level.ts";
import type { RaceBackend, RuleCheck } from "./backend.ts";
import { mayWriteOrLock, type Untested } from "./coverage.ts";

const noWriteMessage =
  "No call writes or locks anything in any interleaving, so nothing was tested. Check that the setup has the rows that the calls look for. If the calls only read, write a rule on their results.";

/**
 * Returns why a race that passes proves nothing: its calls only read, or its rules are idle and the default rule fails.
 * Idle rules alone are no reason, because a rule may watch a table that only a bug would change.
 */
export async function findIdleRace(
  { rules, dbState }: RaceBackend,
  levels: readonly (Pick<RuleCheck, "explainIdle"> & { readonly explored: ExploredLevel })[],
  raceByDefaultRule: () => Promise<RaceResult>,
): Promise<Untested | undefined> {
  if (!levels.every(({ explored }) => isPassingExploration(explored))) return undefined;
  const reasons = levels.map(({ explored, explainIdle }) => explainIdle?.(explored));
  if (rules !== undefined && reasons.includes(undefined)) return undefined;
  if (!levels.some(({ explored }) => mayWriteOrLock(explored, dbState.schema)))
    return { code: "no_write", message: noWriteMessage };
  if (rules === undefined || findFirstFailure(await raceByDefaultRule()) === undefined)
    return undefined;
  return {
    code: "idle_rules",
    message: `The rule ${reasons[0]}, so nothing was tested. Without it, the race fails: an interleaving matches no serial order. Correct the rule, or remove it to see that interleaving. If the rule is right, also check a table that the calls change.`,
  };
}
