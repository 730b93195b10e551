import type { CoreListItem, CorePattern, CoreStringPart, LocalId } from "../../tree/core.ts";
import type { DeclaredTypes } from "../declared-types.ts";
import { getConstructors } from "../declared-types.ts";
import type { Formula } from "./formula.ts";
import { always, and, atLeast, equal, never, not, or } from "./formula.ts";
import { linearConstant, linearVariable } from "./linear.ts";
import type { SymbolicValue, SymbolicVariables } from "./symbol.ts";
import {
  asBool,
  asInt,
  asOrder,
  createFreshOpaque,
  createProposition,
  getLengthVariable,
  getOpaquePart,
  isCase,
  isLiteral,
  isPredef,
  toOpaque,
} from "./symbol.ts";

/** The context of `lowerPattern`. `bind` receives the symbolic value of each name. */
export type PatternReader = {
  readonly variables: SymbolicVariables;
  readonly declared: DeclaredTypes;
  readonly bind: (pattern: Binder, value: SymbolicValue) => void;
};

/** A name at its binding site. */
export type Binder = { readonly id: LocalId; readonly name: string };

/** Returns the condition under which a value matches a pattern, and binds the pattern's names. */
export function lowerPattern(
  reader: PatternReader,
  pattern: CorePattern,
  value: SymbolicValue,
): Formula {
  switch (pattern.tag) {
    case "wildcard":
      return always;
    case "bind":
      reader.bind(pattern.local, value);
      return always;
    case "as":
      reader.bind(pattern.local, value);
      return lowerPattern(reader, pattern.pattern, value);
    case "annotated":
      return lowerPattern(reader, pattern.pattern, value);
    case "literal":
      return isLiteral(reader.variables, value, pattern.literal);
    case "constructor":
      return lowerConstructorPattern(reader, pattern, value);
    case "list":
      return lowerListPattern(reader, pattern.items, value);
    case "string":
      return lowerStringPattern(reader, pattern.parts);
    case "union":
      return lowerUnionPattern(reader, pattern.alternatives, value);
  }
}

type ConstructorPattern = Extract<CorePattern, { readonly tag: "constructor" }>;

function lowerConstructorPattern(
  reader: PatternReader,
  pattern: ConstructorPattern,
  value: SymbolicValue,
): Formula {
  const { ref, args } = pattern;
  const { variables } = reader;
  if (isPredef(ref, "True", "False")) {
    const holds = asBool(variables, value);
    if (holds !== undefined) return ref.name === "True" ? holds : not(holds);
  }
  if (isPredef(ref, "LT", "EQ", "GT")) {
    const order = asOrder(variables, value);
    const byName = { LT: order?.less, EQ: order?.equal, GT: order?.greater };
    const holds = new Map(Object.entries(byName)).get(ref.name);
    if (holds !== undefined) return holds;
  }
  if (isPredef(ref, "EmptyList")) return lowerListPattern(reader, [], value);
  if (isPredef(ref, "NonEmptyList")) return lowerConsPattern(reader, args, value);
  return lowerDataPattern(reader, pattern, value);
}

function lowerDataPattern(
  reader: PatternReader,
  { ref, args }: ConstructorPattern,
  value: SymbolicValue,
): Formula {
  if (value.tag === "data") {
    const same = value.ref.package === ref.package && value.ref.name === ref.name;
    const parts = args.map((arg, at) =>
      lowerPattern(reader, arg, value.args[at] ?? createFreshOpaque(reader.variables)),
    );
    return same ? and(...parts) : never;
  }
  const found = reader.declared.constructor(ref);
  const count = getConstructors(found?.type)?.length;
  const at = toOpaque(reader.variables, value);
  const builtByConstructor =
    found === undefined || count === undefined
      ? createProposition(reader.variables, `${at.key} is ${ref.package} ${ref.name}`)
      : isCase(reader.variables, at, { index: found.variant.index, count });
  const parts = args.map((arg, index) =>
    lowerPattern(reader, arg, getOpaquePart(at, `${ref.name}.${index}`)),
  );
  return and(builtByConstructor, ...parts);
}

/** Lowers `NonEmptyList(h, t)` like `[h, *t]`. */
function lowerConsPattern(
  reader: PatternReader,
  [head, tail]: readonly CorePattern[],
  value: SymbolicValue,
): Formula {
  const { variables } = reader;
  const at = toOpaque(variables, value);
  const parts = [atLeast(getLengthVariable(variables, at), linearConstant(1n))];
  if (head !== undefined) parts.push(lowerPattern(reader, head, getOpaquePart(at, "item 0")));
  if (tail !== undefined) parts.push(lowerPattern(reader, tail, getOpaquePart(at, "from 1")));
  return and(...parts);
}

/**
 * Lowers a list pattern. Items before the first glob are indexed from the front and those after the
 * last from the back. Anything between two globs is a fresh opaque value.
 */
function lowerListPattern(
  reader: PatternReader,
  items: readonly CoreListItem[],
  value: SymbolicValue,
): Formula {
  const { variables } = reader;
  const at = toOpaque(variables, value);
  const globs = items.flatMap((item, index) => (item.tag === "glob" ? [index] : []));
  const [first = items.length] = globs;
  const last = globs.at(-1) ?? items.length;
  const placeAt = (index: number): SymbolicValue => {
    if (index < first) return getOpaquePart(at, `item ${index}`);
    if (index > last) return getOpaquePart(at, `item ${index - items.length}`);
    if (globs.length > 1) return createFreshOpaque(variables);
    return getOpaquePart(at, `from ${first} to ${first + 1 - items.length}`);
  };
  const parts = items.map((item, index) => {
    if (item.tag === "item") return lowerPattern(reader, item.pattern, placeAt(index));
    if (item.local !== undefined) reader.bind(item.local, placeAt(index));
    return always;
  });
  const count = linearConstant(BigInt(items.length - globs.length));
  const length = getLengthVariable(variables, at);
  if (globs.length === 0) return and(equal(length, count), ...parts);
  if (globs.length > 1) parts.push(createProposition(variables, createFreshOpaque(variables).key));
  return and(atLeast(length, count), ...parts);
}

function lowerStringPattern(reader: PatternReader, parts: readonly CoreStringPart[]): Formula {
  const { variables } = reader;
  for (const part of parts) {
    if (part.tag !== "text" && part.local !== undefined) {
      reader.bind(part.local, createFreshOpaque(variables));
    }
  }
  const fixed = parts.filter((part) => part.tag !== "text" || part.text !== "");
  const [only] = fixed;
  if (fixed.length === 1 && only?.tag === "glob") return always;
  return createProposition(variables, createFreshOpaque(variables).key);
}

/**
 * Lowers `p | q`. Each name is a fresh value that equals what some matching alternative binds, since a
 * guard may decide which. Values of other types than Int are numbered too, equal values alike.
 */
function lowerUnionPattern(
  reader: PatternReader,
  alternatives: readonly CorePattern[],
  value: SymbolicValue,
): Formula {
  const bound = new Map<LocalId, Binder>();
  const read = alternatives.map((alternative) => {
    const values = new Map<LocalId, SymbolicValue>();
    const bind: PatternReader["bind"] = (local, value) => {
      bound.set(local.id, local);
      values.set(local.id, value);
    };
    return { matches: lowerPattern({ ...reader, bind }, alternative, value), values };
  });
  const any = or(...read.map(({ matches }) => matches));
  for (const [id, local] of bound) {
    const mergedValue = createFreshOpaque(reader.variables);
    reader.bind(local, mergedValue);
    const mergedSum = linearVariable(mergedValue.key);
    const choices = read.map(({ matches, values }) => {
      const value = values.get(id);
      const alternativeSum = value === undefined ? undefined : asInt(value);
      return alternativeSum === undefined
        ? matches
        : and(matches, equal(mergedSum, alternativeSum));
    });
    reader.variables.laws.set(mergedValue.key, or(not(any), ...choices));
  }
  return any;
}
