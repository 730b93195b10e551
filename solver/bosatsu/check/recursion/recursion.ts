import type { CheckedPackage } from "../../tree/checked.ts";
import type { TopLevel } from "../../tree/core.ts";
import type { Problem, ProblemData } from "../../tree/problem.ts";
import type { Region } from "../../tree/source.ts";
import { createFrame, createLowering } from "../arithmetic/lowering.ts";
import { collectDeclaredTypes } from "../declared-types.ts";
import { runWalk } from "../deep-walk.ts";
import type { RecursionContext } from "./scope.ts";
import { outerScope } from "./scope.ts";
import { findTrustedFunctions } from "./trusted.ts";
import { visit, visitDefinition } from "./walk.ts";

/**
 * Checks that every recursion terminates. A def may call itself only inside its single `recur` or `loop` expression,
 * and the arguments for the parameters named there must be lexicographically smaller. See `structural.ts`,
 * `continuation.ts` and `int-recursion.ts` for the definitions of "smaller".
 */
export function checkRecursion(
  checked: CheckedPackage,
  imports: ReadonlyMap<string, CheckedPackage>,
): readonly Problem[] {
  const problems: Problem[] = [];
  const { path, name, values } = checked.resolved;
  const packages = new Map(imports).set(name, checked);
  const trusted = findTrustedFunctions(packages);
  const declared = collectDeclaredTypes([...packages.values()].map(({ resolved }) => resolved));
  const report = (region: Region, data: ProblemData): void => {
    problems.push({ ...data, path, region });
  };
  for (const value of values) {
    if (value.tag === "external" || value.broken) continue;
    const lowering = createLowering(declared, packages);
    const frame = createFrame(lowering, checked, value.value, "");
    checkValue({ checked, declared, lowering, frame, trusted, report }, value);
  }
  return problems;
}

function checkValue(context: RecursionContext, value: Extract<TopLevel, { tag: "value" }>): void {
  const { name, written: sourceName, def } = value;
  if (!def || sourceName === undefined) {
    runWalk(visit(context, value.value, outerScope));
    return;
  }
  const owner = context.checked.resolved.name;
  const self = { tag: "global", package: owner, name } as const;
  runWalk(visitDefinition(context, { sourceName, self, value: value.value }, outerScope));
}
