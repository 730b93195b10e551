import type { DeclaredParameter, FieldDeclaration, TopLevel } from "../tree/core.ts";
import type { Problem, ProblemData } from "../tree/problem.ts";
import type { Region } from "../tree/source.ts";
import type { Expression, Field, TypeParameter } from "../tree/syntax.ts";
import type { BoundVariable, Type } from "../tree/type.ts";
import { freeVariables } from "../tree/type-leaves.ts";
import type { ResolveContext } from "./context.ts";
import { quantifyExpr } from "./definition.ts";
import type { ResolverScope, TypeVariable } from "./scope.ts";
import { report, reserveGeneratedName } from "./scope.ts";
import { resolveType } from "./type-ref.ts";
import { getBoundVariables, popFrame, pushFrame, trackUsedVariables } from "./type-variables.ts";

/**
 * A resolved field. `type` is absent if it has no annotation, and `defaultDefinition` is the generated top-level value
 * for its default.
 */
export type ResolvedField = Omit<FieldDeclaration, "type"> & {
  readonly type: Type | undefined;
  readonly defaultDefinition: TopLevel | undefined;
};

/**
 * Resolves one field of the constructor `owner`. `names` lists all fields of that constructor, none of which a default
 * value may mention.
 */
export function resolveField(
  context: ResolveContext,
  owner: string,
  field: Field,
  names: readonly string[],
): ResolvedField {
  const { scope } = context;
  const { region } = field;
  const name = field.name.text;
  if (field.type === undefined) {
    if (field.default !== undefined) {
      report(scope, region, { code: "ConstructorDefaultRequiresTypeAnnotation", field: name });
    }
    return { name, region, type: undefined, default: undefined, defaultDefinition: undefined };
  }
  const type = resolveType(scope, field.type);
  if (field.default === undefined)
    return { name, region, type, default: undefined, defaultDefinition: undefined };
  const typed = { value: field.default, type, typeRegion: field.type.region };
  const defaultDefinition = buildDefaultValue(context, { owner, field, names }, typed);
  const ref = { package: scope.package, name: defaultDefinition.name };
  return { name, region, type, default: ref, defaultDefinition };
}

type FieldSite = {
  readonly owner: string;
  readonly field: Field;
  readonly names: readonly string[];
};

type TypedDefault = {
  readonly value: Expression;
  readonly type: Type;
  readonly typeRegion: Region;
};

/** Turns a field's default into a hidden top-level value, generic in the field's type variables. */
function buildDefaultValue(
  context: ResolveContext,
  { owner, field, names }: FieldSite,
  { value: source, type, typeRegion }: TypedDefault,
): TopLevel {
  const { scope } = context;
  const { region } = field;
  const brokenBefore = scope.broken;
  const problemsBefore = scope.problems.length;
  scope.broken = false;
  const frame = pushFrame(scope, true);
  const { result: inner, used } = trackUsedVariables(scope, () =>
    context.resolveExpression(source),
  );
  popFrame(scope, frame);
  explainDefaultProblems(scope, field, names, problemsBefore);
  const { broken } = scope;
  scope.broken = brokenBefore;
  const value = { tag: "annotate", value: inner, type, typeRegion, region: inner.region } as const;
  const vars = collectTypeVariables(scope, type, used);
  return {
    tag: "value",
    name: reserveGeneratedName(scope, `_default_${owner}_${field.name.text}`),
    written: undefined,
    value: quantifyExpr([...vars, ...getBoundVariables(frame)], value),
    recursive: false,
    def: false,
    region,
    broken,
  };
}

function collectTypeVariables(
  scope: ResolverScope,
  type: Type,
  used: ReadonlySet<TypeVariable>,
): readonly BoundVariable[] {
  const free = freeVariables(type);
  return scope.frames
    .flatMap(({ variables }) => [...variables.values()])
    .filter((variable) => used.has(variable) || free.has(variable.name))
    .map(({ name, kind }) => ({ name, kind }));
}

/** Replaces "unknown name" problems in a default by ones that explain what a default may use. */
function explainDefaultProblems(
  scope: ResolverScope,
  field: Field,
  names: readonly string[],
  problemsBefore: number,
): void {
  const newProblems = scope.problems.splice(problemsBefore);
  for (const problem of newProblems) {
    const name = getUnknownName(problem);
    if (name === undefined) scope.problems.push(problem);
    else report(scope, field.region, createDefaultProblem(field.name.text, name, names));
  }
}

function getUnknownName(problem: Problem): string | undefined {
  switch (problem.code) {
    case "VarNotInScope":
    case "UsedBeforeDefined":
    case "UnknownConstructor":
      return problem.name;
    default:
      return undefined;
  }
}

function createDefaultProblem(field: string, name: string, names: readonly string[]): ProblemData {
  return names.includes(name)
    ? { code: "ConstructorDefaultReferencesParam", field, name }
    : { code: "ConstructorDefaultOutOfScope", field, name };
}

/** Converts a type parameter from the syntax tree. `name` is its name in the core tree. */
export function toDeclaredParameter(param: TypeParameter, name: string): DeclaredParameter {
  return { name, variance: param.variance, kind: param.kind };
}
