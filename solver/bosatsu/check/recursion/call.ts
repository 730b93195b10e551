import type { Expr } from "../../tree/core.ts";
import type { InvalidRecursionReason, TargetComparison } from "../../tree/problem-check.ts";
import type { Region } from "../../tree/source.ts";
import { getStage } from "./continuation.ts";
import type { IntComparison } from "./int-recursion.ts";
import { proveIntDecrease } from "./int-recursion.ts";
import type {
  Definition,
  Recursion,
  RecursionContext,
  RecursionError,
  RecursionScope,
  RecursionTarget,
} from "./scope.ts";
import {
  createSizeContext,
  findMentionedDefinition,
  getInnermostDefinition,
  listPathSteps,
} from "./scope.ts";
import { getRelativeSize } from "./structural.ts";

type Call = {
  readonly definition: Definition;
  readonly groups: readonly (readonly Expr[])[];
  readonly region: Region;
};

/**
 * Checks whether a recursive call has smaller arguments, and records the result on the definition of the called
 * function. The call is checked under both termination orders: by size (`structural.ts`) and by stage
 * (`continuation.ts`).
 */
export function checkRecursiveCall(
  context: RecursionContext,
  scope: RecursionScope,
  call: Call,
): void {
  const { definition, groups, region } = call;
  const recursion = findEnclosingRecursion(scope, call.definition);
  if (recursion === undefined) {
    addError(definition, region, createInvalidRecursionError(scope, definition, region));
    return;
  }
  const tail = scope.tail && groups.length === definition.groups.length;
  const missingTarget = recursion.targets.find(({ group }) => group >= groups.length);
  if (missingTarget !== undefined) {
    const counts = {
      actual: groups.length,
      needed: missingTarget.group + 1,
      target: missingTarget.name,
    };
    const data = { code: "NotEnoughRecurArgs", def: definition.sourceName, ...counts } as const;
    addError(definition, region, { region, data });
    return;
  }
  const bySize = checkSizeDecrease(context, scope, { ...call, recursion });
  const byStage = isSmallerByStage(recursion, groups)
    ? undefined
    : (bySize ?? createStageError(call));
  definition.references.push({ region, tail, bySize, byStage });
}

/**
 * Checks a reference to a function from its own body, other than a call. If the function is passed as a continuation,
 * `smaller` marks the parameters that will receive smaller values.
 */
export function checkSelfReference(
  scope: RecursionScope,
  expr: Expr,
  smaller: readonly boolean[] = [],
): void {
  const definition = findMentionedDefinition(scope, expr);
  if (definition === undefined) return;
  const { region } = expr;
  const recursion = findEnclosingRecursion(scope, definition);
  if (recursion === undefined) {
    addError(definition, region, createInvalidRecursionError(scope, definition, region));
    return;
  }
  const data = describeInvalidRecursion(definition, "as-value");
  const [target] = recursion.targets;
  const receivesSmaller =
    target !== undefined &&
    definition.groups.length === 1 &&
    definition.groups[0]?.length === smaller.length &&
    smaller[target.position] === true;
  const error = { region, data };
  definition.references.push({
    region,
    tail: false,
    bySize: error,
    byStage: receivesSmaller ? undefined : error,
  });
}

function addError(definition: Definition, region: Region, error: RecursionError): void {
  definition.references.push({ region, tail: false, bySize: error, byStage: error });
}

/** Returns the def's `recur` or `loop` expression, if the scope is inside that expression and not inside a nested def. */
function findEnclosingRecursion(
  scope: RecursionScope,
  definition: Definition,
): Recursion | undefined {
  if (definition !== getInnermostDefinition(scope) || scope.targetConstructors === undefined)
    return undefined;
  return definition.recursion;
}

function createInvalidRecursionError(
  scope: RecursionScope,
  definition: Definition,
  region: Region,
): RecursionError {
  const nested = definition !== getInnermostDefinition(scope);
  return {
    region,
    data: describeInvalidRecursion(definition, nested ? "nested-def" : "outside-recur"),
  };
}

function describeInvalidRecursion(
  definition: Definition,
  reason: InvalidRecursionReason,
): Extract<RecursionError["data"], { readonly code: "InvalidRecursion" }> {
  return { code: "InvalidRecursion", def: definition.sourceName, reason };
}

type RecursiveCall = Call & { readonly recursion: Recursion };

/**
 * Compares each argument with its recursion target (a parameter named by `recur` or `loop`), from left to right, and
 * stops at the first that is not equal. Returns an error unless that argument is smaller.
 */
function checkSizeDecrease(
  context: RecursionContext,
  scope: RecursionScope,
  { definition, recursion, groups, region }: RecursiveCall,
): RecursionError | undefined {
  const comparisons: TargetComparison[] = [];
  let intComparison: IntComparison | undefined;
  for (const [index, target] of recursion.targets.entries()) {
    const argument = getTargetArgument(target, groups);
    intComparison = target.isInt ? compareIntArgument(context, scope, target, argument) : undefined;
    const sizeContext = createSizeContext(context, scope, target, index);
    const structural = argument === undefined ? undefined : getRelativeSize(sizeContext, argument);
    const size = intComparison?.tag ?? structural ?? "other";
    if (size === "smaller") return undefined;
    comparisons.push({ target: target.name, argument: size });
    if (size === "other") break;
  }
  const def = definition.sourceName;
  const decidingTarget = recursion.targets[comparisons.length - 1];
  if (intComparison !== undefined && decidingTarget !== undefined) {
    const failure =
      intComparison.tag === "other" ? intComparison.failure : unchangedArgumentFailure;
    const { name: target } = decidingTarget;
    return { region, data: { code: "IntRecursionObligationFailed", def, target, ...failure } };
  }
  return { region, data: { code: "RecursionNotLexicographic", def, targets: comparisons } };
}

const unchangedArgumentFailure = {
  reason: "not-proved",
  nonlinearOperation: undefined,
  argument: "",
  knownFacts: [],
  counterexample: [],
  violatedCondition: "not-smaller",
} as const;

function getTargetArgument(
  { group, position }: RecursionTarget,
  groups: Call["groups"],
): Expr | undefined {
  return groups[group]?.[position];
}

function compareIntArgument(
  { lowering, frame }: RecursionContext,
  scope: RecursionScope,
  target: RecursionTarget,
  argument: Expr | undefined,
): IntComparison | undefined {
  if (argument === undefined) return undefined;
  return proveIntDecrease(lowering, frame, {
    argument,
    target: target.expr,
    path: listPathSteps(scope),
  });
}

function isSmallerByStage({ targets }: Recursion, groups: Call["groups"]): boolean {
  const [target, extraTarget] = targets;
  if (target === undefined || extraTarget !== undefined || target.isInt) return false;
  const argument = getTargetArgument(target, groups);
  if (argument === undefined) return false;
  return getStage(target.stages, target.type, argument) === "smaller";
}

/** Creates the error that the stage order reports for a call that is smaller by size but not by stage. */
function createStageError({ definition, region }: Call): RecursionError {
  return {
    region,
    data: { code: "RecursionNotLexicographic", def: definition.sourceName, targets: [] },
  };
}
