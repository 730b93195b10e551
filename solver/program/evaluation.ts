import { type Evaluation, evaluate, findMissingExternals } from "../bosatsu/evaluate/evaluate.ts";
import { libraryExternals } from "../bosatsu/evaluate/externals.ts";
import type { MeterOptions } from "../bosatsu/evaluate/meter.ts";
import { findMismatchedExternals } from "../bosatsu/host-types.ts";
import type { CheckedPackage } from "../bosatsu/tree/checked.ts";
import { ioExternals } from "./actions.ts";
import { createInputError } from "./input-error.ts";

/**
 * Prepares packages for evaluation, with each call limited by `limits`. Throws an `InputError` if they declare an
 * external that is missing or has the wrong type.
 */
export function createEvaluation(
  packages: readonly CheckedPackage[],
  limits: MeterOptions = {},
): Evaluation {
  // Trace output is discarded, because admission and the model checker run the same code many times.
  const externals = new Map([...libraryExternals(() => {}), ...ioExternals]);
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
