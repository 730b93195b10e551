import type { Name, TypeParameter } from "../tree/syntax.ts";
import type { BoundVariable, Kind } from "../tree/type.ts";
import { star } from "../tree/type.ts";
import type { ResolverScope, TypeVariable, VariableFrame } from "./scope.ts";

/**
 * Opens a scope of type variables. Type variables need no declaration: if no enclosing parameter list, quantifier or
 * def signature binds one, it belongs to the innermost open frame. That is a def without a type parameter list, or the
 * top-level statement.
 */

export function pushFrame(scope: ResolverScope, open: boolean): VariableFrame {
  const frame: VariableFrame = { variables: new Map(), open, part: "signature" };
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
  written: string,
): TypeVariable | undefined {
  let crossedOpenFrame = false;
  for (const frame of scope.frames.toReversed()) {
    const existing = frame.variables.get(written);
    if (existing !== undefined && !(existing.loose && crossedOpenFrame)) {
      existing.used = true;
      return existing;
    }
    crossedOpenFrame ||= frame.open;
  }
  const owner = scope.frames.findLast(({ open }) => open);
  if (owner === undefined) return undefined;
  const added = addVariable(scope, owner, written, star);
  added.used = true;
  return added;
}

function addVariable(
  scope: ResolverScope,
  frame: VariableFrame,
  written: string,
  kind: Kind,
): TypeVariable {
  const loose = frame.part === "body";
  const variable = {
    written,
    name: chooseCoreName(scope, written, loose),
    kind,
    loose,
    used: false,
  };
  scope.variableNames.add(variable.name);
  frame.variables.set(written, variable);
  return variable;
}

/**
 * Chooses a variable's name in the core tree, so that nested quantifiers never bind the same name. A `loose` variable
 * (one first used in a body) is quantified around code that is already resolved, so it must avoid the names in that
 * code too.
 */
function chooseCoreName(scope: ResolverScope, written: string, loose: boolean): string {
  const enclosing = new Set(
    scope.frames.flatMap(({ variables }) => [...variables.values()].map(({ name }) => name)),
  );
  const clashes = enclosing.has(written) || (loose && scope.variableNames.has(written));
  if (!clashes) return written;
  let count = 1;
  while (scope.variableNames.has(`${written}$${count}`)) count += 1;
  return `${written}$${count}`;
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
