import type { CoreListItem, CorePattern, Local, LocalId } from "../../tree/core.ts";
import { getLiteralType } from "../../tree/literal-type.ts";
import type { ExpectationReason, TypeProblem } from "../../tree/problem-type.ts";
import type { BoundVariable, Type } from "../../tree/type.ts";
import {
  applyType,
  charType,
  constant,
  isSameConstant,
  mapArgumentsByName,
  stringType,
  unapply,
} from "../../tree/type.ts";
import { generaliseEmpty } from "./generalise.ts";
import type { ConstructorSignature, ExpectedType, InferenceState } from "./inference.ts";
import { instantiate, openExistential, pushForall } from "./quantifiers.ts";
import { addProblem, checkAssignable, unifyOrReport } from "./report.ts";
import { newMeta, newSkolem } from "./solver.ts";
import { readType } from "./type-annotation.ts";
import { substitute } from "./type-walk.ts";

/** Checks a pattern against values of `type`, which may be polymorphic, and binds its names. */
export function checkPattern(inference: InferenceState, pattern: CorePattern, type: Type): void {
  for (const [id, bound] of inferBindings(inference, pattern, type)) {
    inference.locals.set(id, bound.type);
  }
}

type Bindings = ReadonlyMap<LocalId, { readonly name: string; readonly type: Type }>;
type PatternOf<Tag extends CorePattern["tag"]> = Extract<CorePattern, { readonly tag: Tag }>;

const noBindings: Bindings = new Map();
const patternReason: ExpectationReason = { from: "pattern" };

function inferBindings(inference: InferenceState, pattern: CorePattern, type: Type): Bindings {
  inference.patternTypes.set(pattern, type);
  switch (pattern.tag) {
    case "wildcard":
      return noBindings;
    case "bind":
      return createBinding(pattern.local, type);
    case "literal":
      checkPatternType(inference, pattern, getLiteralType(pattern.literal), type);
      return noBindings;
    case "string":
      return inferStringBindings(inference, pattern, type);
    case "list":
      return inferListBindings(inference, pattern, type);
    case "constructor":
      return inferConstructorBindings(inference, pattern, type);
    case "as":
      return inferAsBindings(inference, pattern, type);
    case "union":
      return inferUnionBindings(inference, pattern, type);
    case "annotated":
      return inferAnnotatedBindings(inference, pattern, type);
  }
}

function createBinding({ id, name }: Local, type: Type): Bindings {
  return new Map([[id, { name, type }]]);
}

function mergeBindings(bindingMaps: readonly Bindings[]): Bindings {
  return new Map(bindingMaps.flatMap((bindings) => [...bindings]));
}

/** Checks that a pattern of type `ownType` can match a value of `type`. */
function checkPatternType(
  inference: InferenceState,
  pattern: CorePattern,
  ownType: Type,
  type: Type,
): void {
  inference.patternTypes.set(pattern, ownType);
  checkAssignable(inference, {
    actual: ownType,
    expected: { type, reason: patternReason },
    region: pattern.region,
  });
}

function inferStringBindings(
  inference: InferenceState,
  pattern: PatternOf<"string">,
  type: Type,
): Bindings {
  checkPatternType(inference, pattern, stringType, type);
  return mergeBindings(
    pattern.parts.map((part) => {
      if (part.tag === "text" || part.local === undefined) return noBindings;
      return createBinding(part.local, part.tag === "char" ? charType : stringType);
    }),
  );
}

function inferListBindings(
  inference: InferenceState,
  pattern: PatternOf<"list">,
  type: Type,
): Bindings {
  const item = getItemType(inference, pattern, type);
  const list = applyType(constant("List"), item);
  inference.patternTypes.set(pattern, list);
  return mergeBindings(pattern.items.map((it) => inferItemBindings(inference, it, { item, list })));
}

type ListTypes = { readonly item: Type; readonly list: Type };

function inferItemBindings(
  inference: InferenceState,
  listItem: CoreListItem,
  { item, list }: ListTypes,
): Bindings {
  if (listItem.tag === "item") return inferBindings(inference, listItem.pattern, item);
  return listItem.local === undefined ? noBindings : createBinding(listItem.local, list);
}

function getItemType(inference: InferenceState, pattern: CorePattern, type: Type): Type {
  return getTypeArguments(inference, pattern, type, listOwner)[0] ?? newMeta(inference.solver);
}

/** A type constructor and its parameters. */
type TypeConstructor = { readonly owner: Type; readonly params: readonly BoundVariable[] };

const listOwner: TypeConstructor = {
  owner: constant("List"),
  params: [{ name: "a", kind: { tag: "star" } }],
};

/**
 * Returns the type arguments of `type` as an instance of the type constructor `owner`, or fresh metas (unification
 * variables) if they are unknown. An outer `forall` is moved into the arguments where that gives an equivalent type.
 */
function getTypeArguments(
  inference: InferenceState,
  pattern: CorePattern,
  type: Type,
  { owner, params }: TypeConstructor,
): readonly Type[] {
  const { solver } = inference;
  const opened = openExistential(solver, instantiate(solver, pushForall(solver, type)));
  const applied = unapply(opened);
  if (isSameConstant(applied.head, owner) && applied.args.length === params.length)
    return applied.args;
  const args = params.map(({ kind }) => newMeta(solver, kind));
  const ownType = applyType(owner, ...args);
  unifyOrReport(inference, {
    actual: ownType,
    expected: { type: opened, reason: patternReason },
    region: pattern.region,
  });
  return args;
}

function inferConstructorBindings(
  inference: InferenceState,
  pattern: PatternOf<"constructor">,
  type: Type,
): Bindings {
  const signature = inference.names.constructor(pattern.ref);
  const args = getTypeArguments(inference, pattern, type, signature);
  inference.patternTypes.set(pattern, applyType(signature.owner, ...args));
  const fields = instantiateFields(inference, signature, args);
  return mergeBindings(
    pattern.args.map((arg, index) =>
      inferBindings(inference, arg, fields[index] ?? newMeta(inference.solver)),
    ),
  );
}

/** Returns the types of a constructor's fields, with fresh skolems for its existentials. */
function instantiateFields(
  inference: InferenceState,
  { params, existentials, fields }: ConstructorSignature,
  args: readonly Type[],
): readonly Type[] {
  const { solver } = inference;
  const typeArguments = mapArgumentsByName(params, args);
  const existentialSkolems = existentials.map((bound): readonly [string, Type] => [
    bound.name,
    newSkolem(solver, bound, { from: "hidden" }),
  ]);
  const replacements = new Map([...typeArguments, ...existentialSkolems]);
  return fields.map((field) => substitute(field, replacements));
}

function inferAsBindings(
  inference: InferenceState,
  pattern: PatternOf<"as">,
  type: Type,
): Bindings {
  const inner = inferBindings(inference, pattern.pattern, type);
  const ownType = isEmptyCase(pattern.pattern) ? generaliseEmpty(inference.solver, type) : type;
  return mergeBindings([inner, createBinding(pattern.local, ownType)]);
}

/** Recognizes `[]` and constructors without fields, which hold no value of the type's parameters. */
function isEmptyCase(pattern: CorePattern): boolean {
  switch (pattern.tag) {
    case "as":
    case "annotated":
      return isEmptyCase(pattern.pattern);
    case "list":
      return pattern.items.length === 0;
    case "constructor":
      return pattern.args.length === 0;
    default:
      return false;
  }
}

/** Checks that all alternatives bind the same names, and that each name has the same type in every alternative. */
function inferUnionBindings(
  inference: InferenceState,
  pattern: PatternOf<"union">,
  type: Type,
): Bindings {
  const problemCount = inference.problems.length;
  const [first, ...rest] = pattern.alternatives.map((it) => ({
    region: it.region,
    // After one alternative fails, the others would only repeat the error.
    bindings: inferBindings(
      inference,
      it,
      inference.problems.length === problemCount ? type : newMeta(inference.solver),
    ),
  }));
  if (first === undefined) throw new Error("a union has alternatives");
  const ids = new Set([first, ...rest].flatMap(({ bindings }) => [...bindings.keys()]));
  const shared = [...ids].filter((id) => [first, ...rest].every((it) => it.bindings.has(id)));
  if (shared.length < ids.size) reportUnsharedNames(inference, pattern, [first, ...rest]);
  for (const id of shared) {
    const firstBinding = first.bindings.get(id);
    if (firstBinding === undefined) continue;
    for (const { bindings, region } of rest) {
      const actual = bindings.get(id)?.type ?? firstBinding.type;
      const reason: ExpectationReason = { from: "alternative", name: firstBinding.name };
      unifyOrReport(inference, {
        actual,
        expected: { type: firstBinding.type, reason },
        region,
      });
    }
  }
  return mergeBindings([...rest.map(({ bindings }) => bindings).reverse(), first.bindings]);
}

function reportUnsharedNames(
  inference: InferenceState,
  { region }: CorePattern,
  alternatives: readonly { readonly bindings: Bindings }[],
): void {
  const names = new Map(
    alternatives.flatMap(({ bindings }) => [...bindings].map(([id, { name }]) => [id, name])),
  );
  const missing = [...names].filter(([id]) => alternatives.some((it) => !it.bindings.has(id)));
  const problem: TypeProblem = {
    code: "UnionPatternBindMismatch",
    names: missing.map(([, name]) => name),
  };
  addProblem(inference, problem, region);
}

/**
 * Checks that the matched type fits the annotation, and binds the pattern's names at the annotated
 * type.
 */
function inferAnnotatedBindings(
  inference: InferenceState,
  pattern: PatternOf<"annotated">,
  type: Type,
): Bindings {
  const { region } = pattern;
  const annotation = readType(inference, pattern.type, region);
  inference.patternTypes.set(pattern, annotation);
  const expected: ExpectedType = { type: annotation, reason: { from: "pattern-annotation" } };
  checkAssignable(inference, { actual: type, expected, region });
  return inferBindings(inference, pattern.pattern, annotation);
}
