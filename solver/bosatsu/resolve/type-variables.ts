import type { Name, TypeParameter } from "../tree/syntax.ts";
import type { BoundVariable, Kind } from "../tree/type.ts";
import { star } from "../tree/type.ts";
import type { ResolverScope, TypeVariable, VariableFrame } from "./scope.ts";

/**
 * Type variables need no declaration: one that no enclosing list, quantifier or def signature binds
 * belongs to the innermost open frame, which is a def without a list or the top-level statement.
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
export function variableNamed(scope: ResolverScope, written: string): TypeVariable | undefined {
  let crossed = false;
  for (const frame of scope.frames.toReversed()) {
    const known = frame.variables.get(written);
    if (known !== undefined && !(known.loose && crossed)) {
      known.used = true;
      return known;
    }
    crossed ||= frame.open;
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
  const variable = { written, name: freeName(scope, written, loose), kind, loose, used: false };
  scope.variableNames.add(variable.name);
  frame.variables.set(written, variable);
  return variable;
}

/**
 * Two quantifiers inside each other never bind the same core name. A loose variable is quantified
 * around parts that are done already, so it keeps clear of their names too.
 */
function freeName(scope: ResolverScope, written: string, loose: boolean): string {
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
export function boundVariables(frame: VariableFrame): readonly BoundVariable[] {
  return [...frame.variables.values()].map(({ name, kind }) => ({ name, kind }));
}

export function getParameterNames(params: readonly { readonly name: Name }[]): readonly string[] {
  return params.map(({ name }) => name.text);
}

/** Runs `inside`, and returns the type variables that it mentions. Earlier uses stay marked. */
export function usedWithin<Result>(
  scope: ResolverScope,
  inside: () => Result,
): { readonly result: Result; readonly used: ReadonlySet<TypeVariable> } {
  const variables = scope.frames.flatMap((frame) => [...frame.variables.values()]);
  const usedBefore = variables.filter(({ used }) => used);
  for (const variable of variables) variable.used = false;
  const result = inside();
  const used = new Set(variables.filter((variable) => variable.used));
  for (const variable of usedBefore) variable.used = true;
  return { result, used };
}
