import type { Matcher } from "./code.ts";
import { asData, getField } from "./data.ts";
import { equalFloat } from "./float.ts";
import { createListMatcher, type SequenceParts } from "./pattern-list.ts";
import { createTextMatcher, type TextParts } from "./pattern-text.ts";

/** A pattern with its names turned into slots and its constructors into tags. */
export type SlotPattern =
  | { readonly tag: "any" }
  | { readonly tag: "bind"; readonly slot: number }
  /** Int, String or Char. */
  | { readonly tag: "literal"; readonly value: number | bigint | string }
  | { readonly tag: "float"; readonly value: number }
  | { readonly tag: "boolean"; readonly value: boolean }
  /**
   * A constructor pattern. `constructorCount` is the number of constructors of its type. If there is only one, the tag
   * needs no test.
   */
  | {
      readonly tag: "tagged";
      readonly index: number;
      readonly constructorCount: number;
      readonly fields: readonly SlotPattern[];
    }
  | { readonly tag: "list"; readonly parts: SequenceParts<SlotPattern> }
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
      return pattern.constructorCount === 1 && pattern.fields.every(isIrrefutable);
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
      return createTaggedMatcher(pattern.index, pattern.constructorCount, pattern.fields);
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

export function createItemMatchers(parts: SequenceParts<SlotPattern>): SequenceParts<Matcher> {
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
  constructorCount: number,
  fields: readonly SlotPattern[],
): Matcher {
  const match = createFieldsMatcher(fields);
  if (constructorCount === 1) return match;
  return (value, frame) => asData(value)[0] === index && match(value, frame);
}

type FieldEntry<Item> = { readonly fieldIndex: number; readonly target: Item };

/**
 * Returns a matcher that binds names before it tests fields. Binding cannot fail, and the bindings of a failed match
 * are never read.
 */
function createFieldsMatcher(fields: readonly SlotPattern[]): Matcher {
  const binds: FieldEntry<number>[] = [];
  const tests: FieldEntry<Matcher>[] = [];
  for (const [index, field] of fields.entries()) {
    const fieldIndex = index + 1;
    if (field.tag === "bind") binds.push({ fieldIndex, target: field.slot });
    else if (field.tag !== "any") tests.push({ fieldIndex, target: createMatcher(field) });
  }
  const bind = createFieldBinder(binds);
  if (tests.length === 0) return bind;
  return (value, frame) => {
    bind(value, frame);
    const data = asData(value);
    for (const { fieldIndex, target } of tests) {
      if (!target(getField(data, fieldIndex), frame)) return false;
    }
    return true;
  };
}

/** Binds fields to slots. Unrolled for one and two names. */
function createFieldBinder(binds: readonly FieldEntry<number>[]): Matcher {
  const [first, second] = binds;
  if (first === undefined) return matchesAll;
  if (second === undefined) {
    return (value, frame) => {
      frame[first.target] = asData(value)[first.fieldIndex];
      return true;
    };
  }
  if (binds.length === 2) {
    return (value, frame) => {
      const data = asData(value);
      frame[first.target] = data[first.fieldIndex];
      frame[second.target] = data[second.fieldIndex];
      return true;
    };
  }
  return (value, frame) => {
    const data = asData(value);
    for (const { fieldIndex, target } of binds) frame[target] = data[fieldIndex];
    return true;
  };
}
