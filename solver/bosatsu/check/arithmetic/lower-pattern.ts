import type { CoreListItem, CorePattern, CoreStringPart, LocalId } from "../../tree/core.ts";
import type { DeclaredTypes } from "../declared-types.ts";
import { getConstructors } from "../declared-types.ts";
import type { Formula } from "./formula.ts";
import { always, and, atLeast, equal, never, not, or } from "./formula.ts";
import { linearConstant, linearVariable } from "./linear.ts";
import type { SymbolicValue, SymbolicVariables } from "./symbol.ts";
import {
  asBool,
  asComparison,
  asInt,
  createConstructorTest,
  createFreshOpaque,
  createLiteralTest,
  createProposition,
  getLengthVariable,
  getOpaquePart,
  isPredef,
  toOpaque,
} from "./symbol.ts";

/** The context of `lowerPattern`. `bind` receives the symbolic value of each name. */
export type PatternContext = {
  readonly variables: SymbolicVariables;
  readonly declared: DeclaredTypes;
  readonly bind: (pattern: Binder, value: SymbolicValue) => void;
};

/** A name at its binding site. */
export type Binder = { readonly id: LocalId; readonly name: string };

/** Returns the condition under which a value matches a pattern, and binds the pattern's names. */
export function lowerPattern(
  context: PatternContext,
  pattern: CorePattern,
  value: SymbolicValue,
): Formula {
  switch (pattern.tag) {
    case "wildcard":
      return always;
    case "bind":
      context.bind(pattern.local, value);
      return always;
    case "as":
      context.bind(pattern.local, value);
      return lowerPattern(context, pattern.pattern, value);
    case "annotated":
      return lowerPattern(context, pattern.pattern, value);
    case "literal":
      return createLiteralTest(context.variables, value, pattern.literal);
    case "constructor":
      return lowerConstructorPattern(context, pattern, value);
    case "list":
      return lowerListPattern(context, pattern.items, value);
    case "string":
      return lowerStringPattern(context, pattern.parts);
    case "union":
      return lowerUnionPattern(context, pattern.alternatives, value);
  }
}

type ConstructorPattern = Extract<CorePattern, { readonly tag: "constructor" }>;

function lowerConstructorPattern(
  context: PatternContext,
  pattern: ConstructorPattern,
  value: SymbolicValue,
): Formula {
  const { ref, args } = pattern;
  const { variables } = context;
  if (isPredef(ref, "True", "False")) {
    const holds = asBool(variables, value);
    if (holds !== undefined) return ref.name === "True" ? holds : not(holds);
  }
  if (isPredef(ref, "LT", "EQ", "GT")) {
    const comparison = asComparison(variables, value);
    const byName = { LT: comparison?.less, EQ: comparison?.equal, GT: comparison?.greater };
    const holds = new Map(Object.entries(byName)).get(ref.name);
    if (holds !== undefined) return holds;
  }
  if (isPredef(ref, "EmptyList")) return lowerListPattern(context, [], value);
  if (isPredef(ref, "NonEmptyList")) return lowerConsPattern(context, args, value);
  return lowerDataPattern(context, pattern, value);
}

function lowerDataPattern(
  context: PatternContext,
  { ref, args }: ConstructorPattern,
  value: SymbolicValue,
): Formula {
  if (value.tag === "data") {
    const isSameConstructor = value.ref.package === ref.package && value.ref.name === ref.name;
    const parts = args.map((arg, index) =>
      lowerPattern(context, arg, value.args[index] ?? createFreshOpaque(context.variables)),
    );
    return isSameConstructor ? and(...parts) : never;
  }
  const declaration = context.declared.constructor(ref);
  const count = getConstructors(declaration?.type)?.length;
  const opaque = toOpaque(context.variables, value);
  const builtByConstructor =
    declaration === undefined || count === undefined
      ? createProposition(context.variables, `${opaque.key} is ${ref.package} ${ref.name}`)
      : createConstructorTest(context.variables, opaque, {
          index: declaration.variant.index,
          count,
        });
  const parts = args.map((arg, index) =>
    lowerPattern(context, arg, getOpaquePart(opaque, `${ref.name}.${index}`)),
  );
  return and(builtByConstructor, ...parts);
}

/** Lowers `NonEmptyList(h, t)` like `[h, *t]`. */
function lowerConsPattern(
  context: PatternContext,
  [head, tail]: readonly CorePattern[],
  value: SymbolicValue,
): Formula {
  const { variables } = context;
  const opaque = toOpaque(variables, value);
  const parts = [atLeast(getLengthVariable(variables, opaque), linearConstant(1n))];
  if (head !== undefined) parts.push(lowerPattern(context, head, getOpaquePart(opaque, "item 0")));
  if (tail !== undefined) parts.push(lowerPattern(context, tail, getOpaquePart(opaque, "from 1")));
  return and(...parts);
}

/**
 * Lowers a list pattern. Items before the first glob (a `*rest` item) are indexed from the front of the list, and
 * items after the last glob from the back. Anything between two globs is a fresh opaque value.
 */
function lowerListPattern(
  context: PatternContext,
  items: readonly CoreListItem[],
  value: SymbolicValue,
): Formula {
  const { variables } = context;
  const opaque = toOpaque(variables, value);
  const globs = items.flatMap((item, index) => (item.tag === "glob" ? [index] : []));
  const [first = items.length] = globs;
  const last = globs.at(-1) ?? items.length;
  const getItemValue = (index: number): SymbolicValue => {
    if (index < first) return getOpaquePart(opaque, `item ${index}`);
    if (index > last) return getOpaquePart(opaque, `item ${index - items.length}`);
    if (globs.length > 1) return createFreshOpaque(variables);
    return getOpaquePart(opaque, `from ${first} to ${first + 1 - items.length}`);
  };
  const parts = items.map((item, index) => {
    if (item.tag === "item") return lowerPattern(context, item.pattern, getItemValue(index));
    if (item.local !== undefined) context.bind(item.local, getItemValue(index));
    return always;
  });
  const count = linearConstant(BigInt(items.length - globs.length));
  const length = getLengthVariable(variables, opaque);
  if (globs.length === 0) return and(equal(length, count), ...parts);
  if (globs.length > 1) parts.push(createProposition(variables, createFreshOpaque(variables).key));
  return and(atLeast(length, count), ...parts);
}

function lowerStringPattern(context: PatternContext, parts: readonly CoreStringPart[]): Formula {
  const { variables } = context;
  for (const part of parts) {
    if (part.tag !== "text" && part.local !== undefined) {
      context.bind(part.local, createFreshOpaque(variables));
    }
  }
  const nonEmptyParts = parts.filter((part) => part.tag !== "text" || part.text !== "");
  const [only] = nonEmptyParts;
  if (nonEmptyParts.length === 1 && only?.tag === "glob") return always;
  return createProposition(variables, createFreshOpaque(variables).key);
}

/**
 * Lowers the union pattern `p | q`. Each bound name gets a fresh variable that equals its value in any one of the
 * matching alternatives, since a guard may decide which alternative applies. Values that are not Ints are also
 * represented by numbers, such that equal values have equal numbers.
 */
function lowerUnionPattern(
  context: PatternContext,
  alternatives: readonly CorePattern[],
  value: SymbolicValue,
): Formula {
  const bound = new Map<LocalId, Binder>();
  const loweredAlternatives = alternatives.map((alternative) => {
    const values = new Map<LocalId, SymbolicValue>();
    const bind: PatternContext["bind"] = (local, value) => {
      bound.set(local.id, local);
      values.set(local.id, value);
    };
    return { matches: lowerPattern({ ...context, bind }, alternative, value), values };
  });
  const anyMatches = or(...loweredAlternatives.map(({ matches }) => matches));
  for (const [id, local] of bound) {
    const mergedValue = createFreshOpaque(context.variables);
    context.bind(local, mergedValue);
    const mergedSum = linearVariable(mergedValue.key);
    const choices = loweredAlternatives.map(({ matches, values }) => {
      const value = values.get(id);
      const alternativeSum = value === undefined ? undefined : asInt(value);
      return alternativeSum === undefined
        ? matches
        : and(matches, equal(mergedSum, alternativeSum));
    });
    context.variables.axioms.set(mergedValue.key, or(not(anyMatches), ...choices));
  }
  return anyMatches;
}
