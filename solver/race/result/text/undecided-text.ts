import type { Race, RaceLevel } from "@receipts/formats/solver/race.ts";
import { isBroken } from "@receipts/formats/solver/race-graph.ts";
import { formatCount } from "@receipts/formats/text/plural.ts";
import { decodeUndecidedCode, isBoundedMessage } from "../../common/undecided.ts";
import { omitSelectLists } from "../abridge.ts";

/** The label of an isolation level's second pass, in which an autocommit write and its commit are separate steps. */
export const overlapLabel = "with overlapping autocommit writes";

/**
 * Returns whether an exploration that stopped early has nevertheless found a violation. A violation in
 * nondeterministic code does not count.
 */
export function hasViolationDespiteEarlyStop(
  { transactions }: Race,
  { undecided, outcomes }: RaceLevel,
): boolean {
  const code = undecided === null ? undefined : decodeUndecidedCode(undecided, transactions);
  return outcomes.some(isBroken) && code !== "not_deterministic";
}

/**
 * Formats the reason why an exploration stopped early. If it found no violation, adds the number of preemptions up to
 * which it searched.
 */
export function formatUndecided({ undecided, preemptions, outcomes }: RaceLevel): string {
  const reason = omitSelectLists(`${undecided}`);
  if (preemptions === undefined || outcomes.some(isBroken)) return reason;
  if (isBoundedMessage(undecided)) return `${reason}; no violation within that bound`;
  const bound = formatCount(preemptions, "preemption");
  return `${reason}; no violation ${preemptions === 0 ? "without preemptions" : `with up to ${bound}`}`;
}
