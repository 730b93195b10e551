import type { CheckedPackage, KindedType } from "../../tree/checked.ts";
import type { CorePattern, Expr, LocalId, ResolvedPackage, TopLevel } from "../../tree/core.ts";
import { tidyType } from "../../tree/tidy-type.ts";
import { predef, prune, type Type } from "../../tree/type.ts";
import { createSignatureLookup } from "./constructors.ts";
import { typeChecker } from "./infer.ts";
import { inferDefinition } from "./infer-block.ts";
import { getDeclaredType } from "./infer-sigma.ts";
import type { Inference, LocatedTypeProblem, Names } from "./inference.ts";
import { kindOfParameters } from "./kind.ts";
import { locateUnknownTypes, zonkProblem } from "./report.ts";
import type { TypeSolver } from "./solver.ts";
import { createSolver, freshName, setSolution } from "./solver.ts";
import { findKindError } from "./type-annotation.ts";
import { mapParts, zonk } from "./type-walk.ts";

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
 * Infers the type of each top-level value in order. After an error in a value without a full
 * annotation, values that use it report nothing. Partial types are kept for editors.
 */
export function inferValues(
  resolved: ResolvedPackage,
  types: Types,
  imports: Imports,
): TypedValues {
  const problems: LocatedTypeProblem[] = [];
  const found = {
    valueTypes: new Map<string, Type>(),
    exprTypes: new Map<Expr, Type>(),
    patternTypes: new Map<CorePattern, Type>(),
    localTypes: new Map<LocalId, Type>(),
    problems,
  };
  const getTypes = (packageName: string): Types | undefined =>
    packageName === resolved.name ? types : imports.get(packageName)?.types;
  const kindOfConstant = (packageName: string, name: string) => {
    const kinded = getTypes(packageName)?.get(name);
    if (kinded === undefined) throw new Error(`no kind for ${packageName}::${name}`);
    return kindOfParameters(kinded.params);
  };
  const known = new Set([resolved.name, predef, ...resolved.imports.map((it) => it.package)]);
  const solver = createSolver(kindOfConstant, (packageName) => known.has(packageName));
  const names: Names = {
    global: (ref) =>
      ref.package === resolved.name
        ? found.valueTypes.get(ref.name)
        : imports.get(ref.package)?.valueTypes.get(ref.name),
    constructor: createSignatureLookup(getTypes),
  };
  const reported = new Set<string>();
  for (const value of resolved.values) {
    const inference = newInference(solver, names, isBroken(value));
    const type = typeOfTopLevel(inference, value, (assumed) =>
      found.valueTypes.set(value.name, assumed),
    );
    if (type === undefined) found.valueTypes.delete(value.name);
    else found.valueTypes.set(value.name, tidyType(zonk(type)));
    if (!inference.tainted && !inference.broken) {
      found.problems.push(...collectProblems(inference, value, reported).map(zonkProblem));
    }
    copyRecordedTypes(solver, inference.exprTypes, found.exprTypes);
    copyRecordedTypes(solver, inference.patternTypes, found.patternTypes);
    copyRecordedTypes(solver, inference.locals, found.localTypes);
  }
  return found;
}

/**
 * Returns a value's type errors or, if it has none, the types it uses without an import. Each such type
 * is reported once per package.
 */
function collectProblems(
  inference: Inference,
  value: TopLevel,
  reported: Set<string>,
): readonly LocatedTypeProblem[] {
  locateUnknownTypes(inference, value.region);
  const { problems, unknownTypes } = inference;
  if (problems.length > 0) return problems;
  const fresh = [...unknownTypes].filter(([type]) => !reported.has(type));
  for (const [type] of fresh) reported.add(type);
  return fresh.map(([, found]) => found);
}

function newInference(solver: TypeSolver, names: Names, broken: boolean): Inference {
  return {
    solver,
    names,
    checker: typeChecker,
    locals: new Map(),
    typeVariables: new Map(),
    exprTypes: new Map(),
    patternTypes: new Map(),
    problems: [],
    unknownTypes: new Map(),
    broken,
    tainted: false,
  };
}

function isBroken(value: TopLevel): boolean {
  return value.tag === "value" && value.broken;
}

/**
 * Returns a value's type, or `undefined` if errors hide it. A broken value is still inferred, for
 * editors.
 */
function typeOfTopLevel(
  inference: Inference,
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
  if (inference.problems.length === 0 && !inference.tainted) return type;
  const evident = getDeclaredType(inference, value.value);
  const usable = evident !== undefined && findKindError(inference.solver, evident) === undefined;
  return usable ? evident : undefined;
}

/** Copies recorded types into the result, and turns unsolved metas into type variables. */
function copyRecordedTypes<Node>(
  solver: TypeSolver,
  from: ReadonlyMap<Node, Type>,
  into: Map<Node, Type>,
): void {
  const settled = (type: Type): Type => {
    const pruned = prune(type);
    if (pruned.tag !== "meta") return mapParts(pruned, settled);
    const variable: Type = { tag: "variable", name: freshName(solver, "") };
    setSolution(solver, pruned.meta, variable);
    return variable;
  };
  for (const [node, type] of from) into.set(node, settled(type));
}
