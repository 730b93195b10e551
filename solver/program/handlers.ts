import type { Evaluation } from "../bosatsu/evaluate/evaluate.ts";
import type { CheckedPackage } from "../bosatsu/tree/checked.ts";
import { asFunction, type Type } from "../bosatsu/tree/type.ts";
import type { Fn } from "../bosatsu/tree/value.ts";
import { asFn, ioPackage } from "./actions.ts";
import { argumentsOf, type Exported, exportedValues, isClosed } from "./exported.ts";
import { sourceFault } from "./fault.ts";

/** An exported function from an input to an IO: what an operation runs. */
export type Handler = {
  readonly exported: Exported;
  readonly input: Type;
  readonly run: Fn;
};

/** Returns the exported handlers by name. */
export function findHandlers(
  packages: readonly CheckedPackage[],
  evaluation: Evaluation,
): ReadonlyMap<string, Handler> {
  const handlers = new Map<string, Handler>();
  for (const exported of exportedValues(packages)) {
    const input = handlerInput(exported.type);
    if (input === undefined) continue;
    const other = handlers.get(exported.name);
    if (other !== undefined) {
      throw sourceFault(
        exported.place,
        `Both ${other.exported.package.resolved.name} and ${exported.package.resolved.name} export a handler \`${exported.name}\`.`,
        "Operations refer to handlers without a package name. Rename one of them.",
      );
    }
    const run = evaluation.value(exported.package.resolved.name, exported.global);
    handlers.set(exported.name, { exported, input, run: asFn(run) });
  }
  return handlers;
}

/** Returns the input type of `input -> IO[result]` if it is closed, as reading it from JSON requires. */
function handlerInput(type: Type): Type | undefined {
  const parts = asFunction(type);
  const [input] = parts?.params ?? [];
  if (parts === undefined || input === undefined || parts.params.length !== 1) return undefined;
  const isProgram = argumentsOf(parts.result, ioPackage, "IO") !== undefined;
  return isProgram && isClosed(input) ? input : undefined;
}
