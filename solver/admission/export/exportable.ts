import { createInputError } from "../../program/input-error.ts";
import { findInitialViolations } from "../decide/initial-reasons.ts";
import type { BatchDecision } from "../decide-batch.ts";

/**
 * The external checker, such as TLC, enumerates all orders, so an exported batch must be small. A larger one is
 * rejected.
 */
const exportOperationsMax = 20;

/** Throws if the problem is too large, or has no verdict to compare with the external tool's. */
export function assertExportable({ problem, decision, replay }: BatchDecision): void {
  const { operations, keys } = problem;
  if (operations.length > exportOperationsMax) {
    throw createInputError(
      `${operations.length} operations are too many to export: the limit is ${exportOperationsMax}.`,
    );
  }
  if (replay.drift !== undefined) {
    throw createInputError(
      "The handlers drift from the specification, so there is no verdict to compare.",
    );
  }
  const undecided = operations.find((_, index) => decision.reasons[index] !== undefined);
  if (undecided !== undefined) {
    const isRefused = decision.reasons[operations.indexOf(undecided)]?.reason === "refused";
    const reason = isRefused ? "refused by a rule that cannot be exported" : "inconclusive";
    throw createInputError(`${undecided.id} is ${reason}, so there is no verdict to compare.`);
  }
  const violations = findInitialViolations(problem);
  const effects = operations.flatMap((operation) => operation.effects);
  const violatedKey = effects.find(({ key }) => violations.has(key))?.key;
  if (violatedKey !== undefined) {
    throw createInputError(
      `${keys[violatedKey]?.key} violates ${violations.get(violatedKey)?.join(" and ")} before any operation runs, which cannot be exported.`,
    );
  }
  if (keys.length > 1000)
    throw createInputError(`${keys.length} keys are too many to export: the limit is 1000.`);
}
