import { ignorableOrders } from "../assumptions.ts";
import { RaceProblem } from "../problem.ts";
import type { RaceMode } from "../run/race-mode.ts";
import type { RaceOptions } from "./types.ts";

/** Returns the mode for the options that narrow the search. Throws if one has an invalid value. */
export function readSearchOptions({ preemptions, ignoreOrder = [] }: RaceOptions): RaceMode {
  if (preemptions !== undefined && !(Number.isSafeInteger(preemptions) && preemptions >= 0))
    throw new RaceProblem(
      `The option preemptions must be a whole number of 0 or more, not ${preemptions}.`,
    );
  if (!Array.isArray(ignoreOrder) || ignoreOrder.some((order) => !ignorableOrders.includes(order)))
    throw new RaceProblem('The option ignoreOrder must be a list of "rows", "ids" or both.');
  return { preemptionsMax: preemptions, ignoredOrders: ignoreOrder };
}
