import type { Evaluation } from "../bosatsu/evaluate/evaluate.ts";
import type { CheckedPackage } from "../bosatsu/tree/checked.ts";
import { asFunction, type Type } from "../bosatsu/tree/type.ts";
import type { Fn } from "../bosatsu/tree/value.ts";
import { asFn, ioPackage } from "./actions.ts";
import { type ExportedValue, getExportedValues, getTypeArguments, isClosed } from "./exported.ts";
import { createSourceError } from "./input-error.ts";

/** A Bosatsu function that implements an operation. It is exported, takes one input and returns an `IO` action. */
export type Handler = {
  readonly exported: ExportedValue;
  readonly input: Type;
  readonly run: Fn;
};

/** Returns the exported handlers by name. */
export function findHandlers(
  packages: readonly CheckedPackage[],
  evaluation: Evaluation,
): ReadonlyMap<string, Handler> {
  const handlers = new Map<string, Handler>();
  for (const exported of getExportedValues(packages)) {
    const input = getHandlerInput(exported.type);
    if (input === undefined) continue;
    const existing = handlers.get(exported.name);
    if (existing !== undefined) {
      throw createSourceError(
        exported.location,
        `Both ${existing.exported.package.resolved.name} and ${exported.package.resolved.name} export a handler \`${exported.name}\`.`,
        "Operations refer to handlers without a package name. Rename one of them.",
      );
    }
    const run = evaluation.value(exported.package.resolved.name, exported.global);
    handlers.set(exported.name, { exported, input, run: asFn(run) });
  }
  return handlers;
}

/**
 * Returns the input type of a function `input -> IO[result]`. Returns undefined for any other type, and if the input
 * has type variables, because it could then not be read from JSON.
 */
function getHandlerInput(type: Type): Type | undefined {
  const signature = asFunction(type);
  const [input] = signature?.params ?? [];
  if (signature === undefined || input === undefined || signature.params.length !== 1)
    return undefined;
  const returnsIo = getTypeArguments(signature.result, ioPackage, "IO") !== undefined;
  return returnsIo && isClosed(input) ? input : undefined;
}
