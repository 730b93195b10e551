import type { Matcher } from "./code.ts";
import { asData, getField } from "./data.ts";
import { equalFloat } from "./float.ts";
import { createListMatcher, type ListParts } from "./pattern-list.ts";
import { createTextMatcher, type TextParts } from "./pattern-text.ts";

/** A pattern with its names turned into slots and its constructors into tags. */
export type SlotPattern =
  | { readonly tag: "any" }
  | { readonly tag: "bind"; readonly slot: number }
  /** Int, String or Char. */
  | { readonly tag: "literal"; readonly value: number | bigint | string }
  | { readonly tag: "float"; readonly value: number }
  | { readonly tag: "boolean"; readonly value: boolean }
  /** `siblings` counts the constructors of the type: with one there is nothing to test. */
  | {
      readonly tag: "tagged";
      readonly index: number;
      readonly siblings: number;
      readonly fields: readonly SlotPattern[];
    }
  | { readonly tag: "list"; readonly parts: ListParts<SlotPattern> }
  | { readonly tag: "text"; readonly parts: TextParts }
  | { readonly tag: "as"; readonly slot: number; readonly pattern: SlotPattern }
  | { readonly tag: "union"; readonly alternatives: readonly SlotPattern[] };

export const wildcardPattern: SlotPattern = { tag: "any" };

/** The matcher for a pattern that tests nothing and binds nothing. */
const matchesAll: Matcher = () => true;

export function isIrrefutable(pattern: SlotPattern): boolean {
  switch (pattern.tag) {
    case "any":
    case "bind":
      return true;
    case "as":
      return isIrrefutable(pattern.pattern);
    case "tagged":
      return pattern.siblings === 1 && pattern.fields.every(isIrrefutable);
    case "union":
      return pattern.alternatives.some(isIrrefutable);
    default:
      return false;
  }
}

export function createMatcher(pattern: SlotPattern): Matcher {
  switch (pattern.tag) {
    case "any":
      return matchesAll;
    case "bind":
      return createBindMatcher(pattern.slot);
    case "literal":
    case "boolean": {
      const literal = pattern.value;
      return (value) => value === literal;
    }
    case "float": {
      const literal = pattern.value;
      return (value) => typeof value === "number" && equalFloat(value, literal);
    }

    case "tagged":
      return createTaggedMatcher(pattern.index, pattern.siblings, pattern.fields);
    case "list":
      return createListMatcher(createItemMatchers(pattern.parts));
    case "text":
      return createTextMatcher(pattern.parts);
    case "as":
      return createAsMatcher(pattern.slot, createMatcher(pattern.pattern));
    case "union": {
      const alternatives = pattern.alternatives.map(createMatcher);
      return (value, frame) => alternatives.some((match) => match(value, frame));
    }
  }
}

export function createItemMatchers(parts: ListParts<SlotPattern>): ListParts<Matcher> {
  return {
    head: parts.head.map(createMatcher),
    globs: parts.globs.map(({ slot, run }) => ({ slot, run: run.map(createMatcher) })),
  };
}

function createBindMatcher(slot: number): Matcher {
  return (value, frame) => {
    frame[slot] = value;
    return true;
  };
}

function createAsMatcher(slot: number, match: Matcher): Matcher {
  return (value, frame) => {
    frame[slot] = value;
    return match(value, frame);
  };
}

function createTaggedMatcher(
  index: number,
  siblings: number,
  fields: readonly SlotPattern[],
): Matcher {
  const match = createFieldsMatcher(fields);
  if (siblings === 1) return match;
  return (value, frame) => asData(value)[0] === index && match(value, frame);
}

type Indexed<Item> = { readonly at: number; readonly target: Item };

/**
 * Returns a matcher that binds names before it tests fields. Binding cannot fail, and the bindings of a failed match
 * are never read.
 */
function createFieldsMatcher(fields: readonly SlotPattern[]): Matcher {
  const binds: Indexed<number>[] = [];
  const tests: Indexed<Matcher>[] = [];
  for (const [index, field] of fields.entries()) {
    const at = index + 1;
    if (field.tag === "bind") binds.push({ at, target: field.slot });
    else if (field.tag !== "any") tests.push({ at, target: createMatcher(field) });
  }
  const bind = bindFields(binds);
  if (tests.length === 0) return bind;
  return (value, frame) => {
    bind(value, frame);
    const data = asData(value);
    for (const { at, target } of tests) {
      if (!target(getField(data, at), frame)) return false;
    }
    return true;
  };
}

/** Binds fields to slots. Unrolled for one and two names. */
function bindFields(binds: readonly Indexed<number>[]): Matcher {
  const [first, second] = binds;
  if (first === undefined) return matchesAll;
  if (second === undefined) {
    return (value, frame) => {
      frame[first.target] = asData(value)[first.at];
      return true;
    };
  }
  if (binds.length === 2) {
    return (value, frame) => {
      const data = asData(value);
      frame[first.target] = data[first.at];
      frame[second.target] = data[second.at];
      return true;
    };
  }
  return (value, frame) => {
    const data = asData(value);
    for (const { at, target } of binds) frame[target] = data[at];
    return true;
  };
}
