import { sourcesFault } from "../../program/fault.ts";
import type { Judged } from "../judge.ts";

/** The other tool enumerates all orders, so exports must be small. */
const exportMax = 20;

/** Throws a `FaultError` when the question is too large or has no verdict that could be compared. */
export function refuseUnfit({ question, decision, replay }: Judged): void {
  const { operations, keys } = question;
  if (operations.length > exportMax) {
    throw sourcesFault(
      `${operations.length} operations are too many to export: the limit is ${exportMax}.`,
    );
  }
  if (replay.drift !== undefined) {
    throw sourcesFault(
      "The handlers drift from the specification, so there is no verdict to compare.",
    );
  }
  const open = operations.find((_, at) => decision.reasons[at] !== undefined);
  if (open !== undefined) {
    const isRefused = decision.reasons[operations.indexOf(open)]?.reason === "refused";
    const why = isRefused ? "refused by a rule that cannot be exported" : "inconclusive";
    throw sourcesFault(`${open.id} is ${why}, so there is no verdict to compare.`);
  }
  if (keys.length > 1000)
    throw sourcesFault(`${keys.length} keys are too many to export: the limit is 1000.`);
}
