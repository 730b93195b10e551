import { walkInterleaving } from "@receipts/formats/solver/race-graph.ts";
import { findNote, type RaceResult } from "../../result/race-result.ts";
import { findFirstFailure } from "../../result/verdict.ts";
import { createSchedule, formatSchedule } from "../../scheduler/schedule.ts";

/** Returns the schedule of the interleaving that a report shows, or `undefined` if no step leads to a failure. */
export function findFailingSchedule(
  race: RaceResult,
  {
    isStrict = false,
    isReversed = false,
  }: { readonly isStrict?: boolean | undefined; readonly isReversed?: boolean },
): string | undefined {
  const failure = findFirstFailure(race, isStrict);
  if (failure === undefined || failure.outcome.clearest.length === 0) return undefined;
  const { pass, outcome } = failure;
  const level = race.levels.find(({ level }) => level === pass.level);
  const flags = {
    splitsAutocommit: !race.levels.includes(pass),
    isReversed,
    skipsConstantQueries: findNote(level, "constant_queries") !== undefined,
    hasIdRanges: findNote(level, "ignored_ids") !== undefined,
  };
  const steps = walkInterleaving(race, pass.start, outcome.clearest);
  return formatSchedule(createSchedule({ level: pass.level, ...flags }, race.transactions, steps));
}
