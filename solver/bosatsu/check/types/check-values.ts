import type { CheckedPackage, KindedType } from "../../tree/checked.ts";
import type { CorePattern, Expr, LocalId, ResolvedPackage, TopLevel } from "../../tree/core.ts";
import { tidyType } from "../../tree/tidy-type.ts";
import { predef, prune, type Type } from "../../tree/type.ts";
import { createSignatureLookup } from "./constructors.ts";
import { typeChecker } from "./infer.ts";
import { inferDefinition } from "./infer-block.ts";
import { getDeclaredType } from "./infer-sigma.ts";
import type { InferenceState, LocatedTypeProblem, NameLookup } from "./inference.ts";
import { buildConstructorKind } from "./kind.ts";
import { recordUnimportedTypeUses, resolveProblemMetas } from "./report.ts";
import type { TypeSolver } from "./solver.ts";
import { createSolver, freshName, setSolution } from "./solver.ts";
import { findKindError } from "./type-annotation.ts";
import { mapTypeChildren, resolveMetas } from "./type-walk.ts";

/** The results of type inference for the values of a package. */
export type TypedValues = Pick<
  CheckedPackage,
  "valueTypes" | "exprTypes" | "patternTypes" | "localTypes"
> & {
  readonly problems: readonly LocatedTypeProblem[];
};

type Imports = ReadonlyMap<string, CheckedPackage>;
type Types = ReadonlyMap<string, KindedType>;

/**
 * Infers the type of each top-level value in order. If a value has an error and no full type annotation, no errors are
 * reported for the values that use it. Partially inferred types are kept for editor features.
 */
export function inferValues(
  resolved: ResolvedPackage,
  types: Types,
  imports: Imports,
): TypedValues {
  const problems: LocatedTypeProblem[] = [];
  const result = {
    valueTypes: new Map<string, Type>(),
    exprTypes: new Map<Expr, Type>(),
    patternTypes: new Map<CorePattern, Type>(),
    localTypes: new Map<LocalId, Type>(),
    problems,
  };
  const getTypes = (packageName: string): Types | undefined =>
    packageName === resolved.name ? types : imports.get(packageName)?.types;
  const getConstantKind = (packageName: string, name: string) => {
    const kinded = getTypes(packageName)?.get(name);
    if (kinded === undefined) throw new Error(`no kind for ${packageName}::${name}`);
    return buildConstructorKind(kinded.params);
  };
  const knownPackages = new Set([
    resolved.name,
    predef,
    ...resolved.imports.map((it) => it.package),
  ]);
  const solver = createSolver(getConstantKind, (packageName) => knownPackages.has(packageName));
  const names: NameLookup = {
    global: (ref) =>
      ref.package === resolved.name
        ? result.valueTypes.get(ref.name)
        : imports.get(ref.package)?.valueTypes.get(ref.name),
    constructor: createSignatureLookup(getTypes),
  };
  const reported = new Set<string>();
  for (const value of resolved.values) {
    const inference = createInference(solver, names, isBroken(value));
    const type = inferTopLevel(inference, value, (assumed) =>
      result.valueTypes.set(value.name, assumed),
    );
    if (type === undefined) result.valueTypes.delete(value.name);
    else result.valueTypes.set(value.name, tidyType(resolveMetas(type)));
    if (!inference.usesUntypedValue && !inference.broken) {
      result.problems.push(...collectProblems(inference, value, reported).map(resolveProblemMetas));
    }
    copyRecordedTypes(solver, inference.exprTypes, result.exprTypes);
    copyRecordedTypes(solver, inference.patternTypes, result.patternTypes);
    copyRecordedTypes(solver, inference.locals, result.localTypes);
  }
  return result;
}

/**
 * Returns a value's type errors or, if it has none, the types it uses without an import. Each such type
 * is reported once per package.
 */
function collectProblems(
  inference: InferenceState,
  value: TopLevel,
  reported: Set<string>,
): readonly LocatedTypeProblem[] {
  recordUnimportedTypeUses(inference, value.region);
  const { problems, unimportedTypeProblems } = inference;
  if (problems.length > 0) return problems;
  const unreported = [...unimportedTypeProblems].filter(([type]) => !reported.has(type));
  for (const [type] of unreported) reported.add(type);
  return unreported.map(([, problem]) => problem);
}

function createInference(solver: TypeSolver, names: NameLookup, broken: boolean): InferenceState {
  return {
    solver,
    names,
    checker: typeChecker,
    locals: new Map(),
    typeVariables: new Map(),
    exprTypes: new Map(),
    patternTypes: new Map(),
    problems: [],
    unimportedTypeProblems: new Map(),
    broken,
    usesUntypedValue: false,
  };
}

function isBroken(value: TopLevel): boolean {
  return value.tag === "value" && value.broken;
}

/**
 * Returns a value's type, or `undefined` if errors prevent inferring it. A value that failed an earlier phase
 * (`broken`) is still inferred, for editor features.
 */
function inferTopLevel(
  inference: InferenceState,
  value: TopLevel,
  assume: (type: Type) => void,
): Type | undefined {
  if (value.tag === "external") {
    const problem = findKindError(inference.solver, value.type);
    if (problem === undefined) return value.type;
    inference.problems.push({ problem, region: value.region });
    return undefined;
  }
  const type = inferDefinition(inference, value, assume);
  if (inference.broken) return undefined;
  if (inference.problems.length === 0 && !inference.usesUntypedValue) return type;
  const declaredType = getDeclaredType(inference, value.value);
  const isDeclaredTypeValid =
    declaredType !== undefined && findKindError(inference.solver, declaredType) === undefined;
  return isDeclaredTypeValid ? declaredType : undefined;
}

/** Copies recorded types into the result, and turns unsolved metas (unification variables) into type variables. */
function copyRecordedTypes<Node>(
  solver: TypeSolver,
  source: ReadonlyMap<Node, Type>,
  destination: Map<Node, Type>,
): void {
  const replaceMetas = (type: Type): Type => {
    const pruned = prune(type);
    if (pruned.tag !== "meta") return mapTypeChildren(pruned, replaceMetas);
    const variable: Type = { tag: "variable", name: freshName(solver, "") };
    setSolution(solver, pruned.meta, variable);
    return variable;
  };
  for (const [node, type] of source) destination.set(node, replaceMetas(type));
}
