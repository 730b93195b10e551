import type { Race } from "@receipts/formats/solver/race.ts";
import { walkInterleaving } from "@receipts/formats/solver/race-graph.ts";
import { isOrderIgnored } from "../../common/ignored-orders.ts";
import { constantQueriesNote } from "../../front-ends/proxy/proxy-notes.ts";
import { findFirstFailure } from "../../result/diagnosis/analysis.ts";
import { createSchedule, formatSchedule } from "../../scheduler/schedule.ts";

/** Returns the schedule of the interleaving that a report shows, or `undefined` if no step leads to a failure. */
export function findFailingSchedule(
  race: Race,
  {
    isStrict = false,
    isReversed = false,
  }: { readonly isStrict?: boolean | undefined; readonly isReversed?: boolean },
): string | undefined {
  const failure = findFirstFailure(race, isStrict);
  if (failure === undefined || failure.outcome.clearest.length === 0) return undefined;
  const { pass, outcome } = failure;
  const { notes = [] } = race.levels.find(({ level }) => level === pass.level) ?? {};
  const flags = {
    splitsAutocommit: !race.levels.includes(pass),
    isReversed,
    skipsConstantQueries: notes.includes(constantQueriesNote),
    hasIdRanges: isOrderIgnored(notes, "ids"),
  };
  const steps = walkInterleaving(race, pass.start, outcome.clearest);
  return formatSchedule(createSchedule({ level: pass.level, ...flags }, race.transactions, steps));
}
