import { type Evaluation, evaluate, findMissingExternals } from "../bosatsu/evaluate/evaluate.ts";
import { createLibraryExternals } from "../bosatsu/evaluate/externals.ts";
import type { MeterOptions } from "../bosatsu/evaluate/step-meter.ts";
import { findMismatchedExternals } from "../bosatsu/external-types.ts";
import type { CheckedPackage } from "../bosatsu/tree/checked.ts";
import { ioExternals } from "./actions.ts";
import { createInputError } from "./input-error.ts";

/**
 * Prepares packages for evaluation. `limits` restricts the resources of each call. Throws an `InputError` if the
 * packages declare an external function whose JavaScript implementation is missing or has a different type.
 */
export function createEvaluation(
  packages: readonly CheckedPackage[],
  limits: MeterOptions = {},
): Evaluation {
  // Trace output is discarded, because admission and the model checker run the same code many times.
  const externals = new Map([...createLibraryExternals(() => {}), ...ioExternals]);
  const missing = findMissingExternals(packages, externals);
  if (missing.length > 0)
    throw createInputError(`No host implementation is available for ${missing.join(", ")}.`);
  const mistyped = findMismatchedExternals(packages);
  if (mistyped.length > 0)
    throw createInputError(
      `The host implementation has a different type for ${mistyped.join(", ")}.`,
    );
  return evaluate(packages, externals, limits);
}
