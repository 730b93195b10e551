import { type Evaluation, evaluate, missingExternals } from "../bosatsu/evaluate/evaluate.ts";
import { libraryExternals } from "../bosatsu/evaluate/externals.ts";
import type { MeterOptions } from "../bosatsu/evaluate/meter.ts";
import { unfitExternals } from "../bosatsu/host-types.ts";
import type { CheckedPackage } from "../bosatsu/tree/checked.ts";
import { ioExternals } from "./actions.ts";
import { sourcesFault } from "./fault.ts";

/**
 * Makes packages ready to run, each call within `limits`. Throws a `FaultError` when they declare an external
 * that is missing or has another type.
 */
export function evaluationOf(
  packages: readonly CheckedPackage[],
  limits: MeterOptions = {},
): Evaluation {
  // Discard traces: an engine runs the same code many times.
  const externals = new Map([...libraryExternals(() => {}), ...ioExternals]);
  const missing = missingExternals(packages, externals);
  if (missing.length > 0)
    throw sourcesFault(`No host implementation is available for ${missing.join(", ")}.`);
  const unfit = unfitExternals(packages);
  if (unfit.length > 0)
    throw sourcesFault(`The host implementation has a different type for ${unfit.join(", ")}.`);
  return evaluate(packages, externals, limits);
}
