import { isBroken } from "@receipts/formats/solver/race-graph.ts";
import { formatCount } from "@receipts/formats/text/plural.ts";
import { omitSelectLists } from "../../sql/brief-statement.ts";
import type { ResultPass } from "../race-result.ts";

/** The label of an isolation level's second pass, in which an autocommit write and its commit are separate steps. */
export const overlapLabel = "with overlapping autocommit writes";

/**
 * Formats the reason why an exploration stopped early. If it found no violation, adds the number of preemptions up to
 * which it searched.
 */
export function formatUndecided({
  undecided,
  undecidedCode,
  preemptions,
  outcomes,
}: ResultPass): string {
  const reason = omitSelectLists(`${undecided}`);
  if (preemptions === undefined || outcomes.some(isBroken)) return reason;
  if (undecidedCode === "bounded") return `${reason}; no violation within that bound`;
  const bound = formatCount(preemptions, "preemption");
  return `${reason}; no violation ${preemptions === 0 ? "without preemptions" : `with up to ${bound}`}`;
}
