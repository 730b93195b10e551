import type { ConstructorRef, CoreListItem, CorePattern, CoreStringPart } from "../../tree/core.ts";
import type { Literal } from "../../tree/syntax.ts";
import { predef } from "../../tree/type.ts";
import { qualifyName } from "../declared-types.ts";

/**
 * A pattern viewed as a set of values, without names or annotations. Lists and strings are built from an empty and a
 * non-empty case. Spaces are created only by a `SpaceFactory`, which interns them, so that identically written
 * patterns are the same object with the same `id`.
 */
export type PatternSpace =
  | { readonly tag: "any"; readonly id: number }
  | {
      readonly tag: "case";
      readonly id: number;
      readonly key: CaseKey;
      readonly args: readonly PatternSpace[];
    }
  | { readonly tag: "union"; readonly id: number; readonly alternatives: readonly PatternSpace[] }
  /** Any prefix, followed by a sequence that `tail` matches. */
  | { readonly tag: "glob"; readonly id: number; readonly tail: PatternSpace }
  /** A whole string. It is split into characters only if another pattern in its column destructures strings. */
  | { readonly tag: "text"; readonly id: number; readonly text: string };

/** One way to construct a value. `text` is unique among the cases of all types. */
export type CaseKey = {
  readonly text: string;
  readonly head:
    | { readonly tag: "constructor"; readonly ref: ConstructorRef }
    | { readonly tag: "literal"; readonly literal: Literal }
    /** The two constructors of a string: the empty string, and a character followed by the rest of the string. */
    | { readonly tag: "empty-string" | "character" };
};

/** A vector of spaces, one per column. `matchesAll` is true if it contains every vector. */
export type PatternRow = {
  readonly id: number;
  readonly matchesAll: boolean;
  readonly first: { readonly space: PatternSpace; readonly rest: PatternRow } | undefined;
};

/** A factory that interns spaces and rows. */
export type SpaceFactory = {
  readonly any: PatternSpace;
  readonly emptyRow: PatternRow;
  readonly create: {
    readonly case: (key: CaseKey, args: readonly PatternSpace[]) => PatternSpace;
    readonly union: (alternatives: readonly PatternSpace[]) => PatternSpace;
    readonly glob: (tail: PatternSpace) => PatternSpace;
    readonly text: (text: string) => PatternSpace;
    readonly row: (space: PatternSpace, rest: PatternRow) => PatternRow;
  };
};

export const emptyListKey = constructorKey({ package: predef, name: "EmptyList" });
export const consKey = constructorKey({ package: predef, name: "NonEmptyList" });
export const emptyStringKey: CaseKey = { text: "empty string", head: { tag: "empty-string" } };
export const characterKey: CaseKey = { text: "character", head: { tag: "character" } };

export function constructorKey(ref: ConstructorRef): CaseKey {
  return { text: qualifyName(ref.package, ref.name), head: { tag: "constructor", ref } };
}

/** Returns the key of a literal. In patterns, `-0.0` equals `0.0` and NaN equals NaN. */
export function literalKey(literal: Literal): CaseKey {
  const value = literal.tag === "float" ? literal.value + 0 : literal.value;
  return { text: `${literal.tag} ${value}`, head: { tag: "literal", literal } };
}

export function createSpaceFactory(): SpaceFactory {
  const internedSpaces = new Map<string, PatternSpace>();
  const internedRows = new Map<string, PatternRow>();
  let count = 0;
  const intern = (key: string, make: (id: number) => PatternSpace): PatternSpace => {
    const existing = internedSpaces.get(key);
    if (existing !== undefined) return existing;
    count += 1;
    const created = make(count);
    internedSpaces.set(key, created);
    return created;
  };
  const joinIds = (spaces: readonly PatternSpace[]): string => spaces.map(({ id }) => id).join(" ");
  const any = intern("any", (id) => ({ tag: "any", id }));
  const emptyRow: PatternRow = { id: 0, matchesAll: true, first: undefined };
  return {
    any,
    emptyRow,
    create: {
      case: (key, args) =>
        intern(`case ${joinIds(args)} ${key.text}`, (id) => ({ tag: "case", id, key, args })),
      union: (alternatives) =>
        alternatives.includes(any)
          ? any
          : intern(`union ${joinIds(alternatives)}`, (id) => ({ tag: "union", id, alternatives })),
      glob: (tail) =>
        tail.tag === "any" || tail.tag === "glob"
          ? tail
          : intern(`glob ${tail.id}`, (id) => ({ tag: "glob", id, tail })),
      text: (text) => intern(`text ${text}`, (id) => ({ tag: "text", id, text })),
      row: (space, rest) => {
        const key = `${space.id} ${rest.id}`;
        const existing = internedRows.get(key);
        if (existing !== undefined) return existing;
        const matchesAll = rest.matchesAll && space.tag === "any";
        const created: PatternRow = {
          id: internedRows.size + 1,
          matchesAll,
          first: { space, rest },
        };
        internedRows.set(key, created);
        return created;
      },
    },
  };
}

/** Returns the set of values that a pattern matches. */
export function patternToSpace(spaces: SpaceFactory, pattern: CorePattern): PatternSpace {
  switch (pattern.tag) {
    case "wildcard":
    case "bind":
      return spaces.any;
    case "as":
    case "annotated":
      return patternToSpace(spaces, pattern.pattern);
    case "literal":
      return literalToSpace(spaces, pattern.literal);
    case "constructor": {
      const args = pattern.args.map((arg) => patternToSpace(spaces, arg));
      return spaces.create.case(constructorKey(pattern.ref), args);
    }
    case "union":
      return spaces.create.union(pattern.alternatives.map((it) => patternToSpace(spaces, it)));
    case "list":
      return listToSpace(spaces, pattern.items);
    case "string":
      return stringToSpace(spaces, pattern.parts);
  }
}

function literalToSpace(spaces: SpaceFactory, literal: Literal): PatternSpace {
  if (literal.tag === "string") return spaces.create.text(literal.value);
  return spaces.create.case(literalKey(literal), []);
}

function listToSpace(spaces: SpaceFactory, items: readonly CoreListItem[]): PatternSpace {
  const end = spaces.create.case(emptyListKey, []);
  let space = end;
  for (const item of items.toReversed()) {
    if (item.tag === "item") {
      space = spaces.create.case(consKey, [patternToSpace(spaces, item.pattern), space]);
    } else {
      space = space === end ? spaces.any : spaces.create.glob(space);
    }
  }
  return space;
}

function stringToSpace(spaces: SpaceFactory, parts: readonly CoreStringPart[]): PatternSpace {
  const end = spaces.create.text("");
  let space = end;
  for (const part of parts.toReversed()) {
    if (part.tag === "text") {
      space = prependText(spaces, part.text, space);
    } else if (part.tag === "char") {
      space = spaces.create.case(characterKey, [spaces.any, space]);
    } else {
      space = space === end ? spaces.any : spaces.create.glob(space);
    }
  }
  return space;
}

function prependText(spaces: SpaceFactory, text: string, tail: PatternSpace): PatternSpace {
  if (tail.tag === "text") return spaces.create.text(text + tail.text);
  let space: PatternSpace = tail;
  for (const value of [...text].reverse()) {
    const character = spaces.create.case(literalKey({ tag: "char", value }), []);
    space = spaces.create.case(characterKey, [character, space]);
  }
  return space;
}
