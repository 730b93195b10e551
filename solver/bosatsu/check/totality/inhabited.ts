import type { ConstructorDeclaration } from "../../tree/core.ts";
import type { BoundVariable, Type } from "../../tree/type.ts";
import { asFunction, predef, unapply } from "../../tree/type.ts";
import type { DataType, DeclaredTypes } from "../declared-types.ts";
import { asDataType, getConstructors, getFieldTypes, typeKey } from "../declared-types.ts";

/** Whether a type has values. Callers treat `unknown` like `inhabited`. */
export type Inhabitedness = "inhabited" | "uninhabited" | "unknown";

/** Beyond this many steps, or this nesting depth, the answer is `unknown`, because recursive types can grow. */
const stepsMax = 2_000;
const depthMax = 60;

/** Only this many quantified variables are tried as both inhabited and uninhabited. The rest are `unknown`. */
const triedVariablesMax = 4;

const hostTypes: ReadonlySet<string> = new Set(["Int", "Float64", "String", "Char"]);

type SearchContext = {
  readonly declared: DeclaredTypes;
  /**
   * The types that are being visited. Meeting one again means that building its value would require a smaller value of
   * the same type.
   */
  readonly visiting: Set<string>;
  /** The current assumption for each quantified variable. */
  readonly assumed: ReadonlyMap<string, Inhabitedness>;
  readonly steps: { left: number };
};

/**
 * Decides whether a type has values, by reading it as a Boolean proposition: a type that reads as false has none. A
 * declared type is a least fixed point, `forall` is a conjunction and `exists` is a disjunction.
 */
export function checkInhabited(declared: DeclaredTypes, type: Type): Inhabitedness {
  const steps = { left: stepsMax };
  return search({ declared, visiting: new Set(), assumed: new Map(), steps }, type);
}

function search(context: SearchContext, type: Type): Inhabitedness {
  context.steps.left -= 1;
  if (context.steps.left < 0) return "unknown";
  switch (type.tag) {
    case "variable":
      return context.assumed.get(type.name) ?? "unknown";
    case "skolem":
    case "meta":
      return "unknown";
    case "forall":
      return conjoin(searchQuantified(context, type.vars, type.body));
    case "exists":
      return disjoin(searchQuantified(context, type.vars, type.body));
    case "constant":
    case "apply":
      return searchAppliedType(context, type);
  }
}

/** Yields the result for the body under each combination of assuming the quantified variables inhabited or uninhabited. */
function* searchQuantified(
  context: SearchContext,
  vars: readonly BoundVariable[],
  body: Type,
): Iterable<Inhabitedness> {
  const enumeratedVariables = vars
    .filter(({ kind }) => kind.tag === "star")
    .slice(0, triedVariablesMax);
  for (let combination = 0; combination < 2 ** enumeratedVariables.length; combination += 1) {
    const assumed = new Map(context.assumed);
    for (const { name } of vars) assumed.set(name, "unknown");
    for (const [bit, { name }] of enumeratedVariables.entries()) {
      assumed.set(name, Math.floor(combination / 2 ** bit) % 2 === 0 ? "uninhabited" : "inhabited");
    }
    yield search({ ...context, assumed }, body);
  }
}

function searchAppliedType(context: SearchContext, type: Type): Inhabitedness {
  const fn = asFunction(type);
  if (fn !== undefined) return searchFunctionType(context, fn.params, fn.result);
  const { head } = unapply(type);
  if (head.tag === "constant" && head.package === predef && hostTypes.has(head.name)) {
    return "inhabited";
  }
  const data = asDataType(context.declared, type);
  const constructors = getConstructors(data?.declaration);
  if (data === undefined || constructors === undefined) return "unknown";
  return searchDataType(context, data, constructors, type);
}

function searchDataType(
  context: SearchContext,
  data: DataType,
  constructors: readonly ConstructorDeclaration[],
  type: Type,
): Inhabitedness {
  const key = getStateKey(context, type);
  if (context.visiting.has(key)) return "uninhabited";
  if (context.visiting.size >= depthMax) return "unknown";
  context.visiting.add(key);
  const combined = disjoin(constructors.map((it) => searchConstructor(context, data, it)));
  context.visiting.delete(key);
  return combined;
}

function searchConstructor(
  context: SearchContext,
  data: DataType,
  variant: ConstructorDeclaration,
): Inhabitedness {
  const assumptions = new Map(context.assumed);
  for (const { name } of variant.existentials) assumptions.set(name, "unknown");
  const fieldContext =
    variant.existentials.length === 0 ? context : { ...context, assumed: assumptions };
  return conjoin(getFieldTypes(data, variant).map((field) => search(fieldContext, field)));
}

/** Returns a key for a type together with the current assumptions. */
function getStateKey(context: SearchContext, type: Type): string {
  const assumed = [...context.assumed].map(([name, state]) => `${name}=${state}`);
  return `${typeKey(type)} ${assumed.join(",")}`;
}

function searchFunctionType(
  context: SearchContext,
  params: readonly Type[],
  result: Type,
): Inhabitedness {
  const resultState = search(context, result);
  if (resultState === "inhabited") return "inhabited";
  const paramsState = conjoin(params.map((param) => search(context, param)));
  if (paramsState === "uninhabited") return "inhabited";
  return resultState === "uninhabited" && paramsState === "inhabited" ? "uninhabited" : "unknown";
}

function conjoin(parts: Iterable<Inhabitedness>): Inhabitedness {
  let combined: Inhabitedness = "inhabited";
  for (const part of parts) {
    if (part === "uninhabited") return "uninhabited";
    if (part === "unknown") combined = "unknown";
  }
  return combined;
}

function disjoin(parts: Iterable<Inhabitedness>): Inhabitedness {
  let combined: Inhabitedness = "uninhabited";
  for (const part of parts) {
    if (part === "inhabited") return "inhabited";
    if (part === "unknown") combined = "unknown";
  }
  return combined;
}
