import type { Name, TypeParameter } from "../tree/syntax.ts";
import type { BoundVariable, Kind } from "../tree/type.ts";
import { star } from "../tree/type.ts";
import type { ResolverScope, TypeVariable, VariableFrame } from "./scope.ts";

/**
 * Opens a scope (frame) of type variables. Type variables need no declaration: one that no enclosing parameter list,
 * quantifier or def signature binds is added to the innermost frame that allows implicit variables. Such a frame
 * belongs to a def without a type parameter list, or to the top-level statement.
 */

export function pushFrame(scope: ResolverScope, allowsImplicitVariables: boolean): VariableFrame {
  const frame: VariableFrame = { variables: new Map(), allowsImplicitVariables, part: "signature" };
  scope.frames.push(frame);
  return frame;
}

export function popFrame(scope: ResolverScope, frame: VariableFrame): void {
  if (scope.frames.pop() !== frame) throw new Error("type variable frames are not nested");
}

/** Declares type variables in a frame, and returns the names that are listed twice. */
export function declareVariables(
  scope: ResolverScope,
  frame: VariableFrame,
  params: readonly TypeParameter[],
): readonly string[] {
  const repeated: string[] = [];
  for (const param of params) {
    if (frame.variables.has(param.name.text)) repeated.push(param.name.text);
    else addVariable(scope, frame, param.name.text, param.kind ?? star);
  }
  return repeated;
}

/** Looks up a type variable, or declares it in the innermost open frame. */
export function lookUpTypeVariable(
  scope: ResolverScope,
  sourceName: string,
): TypeVariable | undefined {
  let crossedOpenFrame = false;
  for (const frame of scope.frames.toReversed()) {
    const existing = frame.variables.get(sourceName);
    if (existing !== undefined && !(existing.isFromBody && crossedOpenFrame)) {
      existing.used = true;
      return existing;
    }
    crossedOpenFrame ||= frame.allowsImplicitVariables;
  }
  const owner = scope.frames.findLast(({ allowsImplicitVariables }) => allowsImplicitVariables);
  if (owner === undefined) return undefined;
  const added = addVariable(scope, owner, sourceName, star);
  added.used = true;
  return added;
}

function addVariable(
  scope: ResolverScope,
  frame: VariableFrame,
  sourceName: string,
  kind: Kind,
): TypeVariable {
  const isFromBody = frame.part === "body";
  const variable = {
    sourceName,
    name: chooseCoreName(scope, sourceName, isFromBody),
    kind,
    isFromBody,
    used: false,
  };
  scope.variableNames.add(variable.name);
  frame.variables.set(sourceName, variable);
  return variable;
}

/**
 * Chooses a variable's name in the core tree, so that nested quantifiers never bind the same name. A variable that is
 * first used in a body (`isFromBody`) is quantified around code that is already resolved, so it must avoid the names
 * in that code too.
 */
function chooseCoreName(scope: ResolverScope, sourceName: string, isFromBody: boolean): string {
  const enclosing = new Set(
    scope.frames.flatMap(({ variables }) => [...variables.values()].map(({ name }) => name)),
  );
  const clashes = enclosing.has(sourceName) || (isFromBody && scope.variableNames.has(sourceName));
  if (!clashes) return sourceName;
  let count = 1;
  while (scope.variableNames.has(`${sourceName}$${count}`)) count += 1;
  return `${sourceName}$${count}`;
}

/** Returns the variables of a frame, as a quantifier lists them. */
export function getBoundVariables(frame: VariableFrame): readonly BoundVariable[] {
  return [...frame.variables.values()].map(({ name, kind }) => ({ name, kind }));
}

export function getParameterNames(params: readonly { readonly name: Name }[]): readonly string[] {
  return params.map(({ name }) => name.text);
}

/** Runs `body`, and returns the type variables that it mentions. Earlier uses stay marked. */
export function trackUsedVariables<Result>(
  scope: ResolverScope,
  body: () => Result,
): { readonly result: Result; readonly used: ReadonlySet<TypeVariable> } {
  const variables = scope.frames.flatMap((frame) => [...frame.variables.values()]);
  const usedBefore = variables.filter(({ used }) => used);
  for (const variable of variables) variable.used = false;
  const result = body();
  const used = new Set(variables.filter((variable) => variable.used));
  for (const variable of usedBefore) variable.used = true;
  return { result, used };
}
