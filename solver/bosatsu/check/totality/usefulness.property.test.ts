import fc from "fast-check";
import { expect, test } from "vitest";
import type { CorePattern, CoreStringPart } from "../../tree/core.ts";
import type { Type } from "../../tree/type.ts";
import { intType, stringType } from "../../tree/type.ts";
import { collectDeclaredTypes } from "../declared-types.ts";
import {
  constructorPattern,
  either,
  glob,
  int,
  list,
  namedType,
  packageDeclaring,
  standardTypes,
  string,
  text,
  wildcard,
} from "./declare.testing.ts";
import { createOverlapIndex } from "./overlap.ts";
import { createSpaceFactory, patternToSpace } from "./space.ts";
import { findUncovered } from "./usefulness.ts";

/** An untyped value: a list, a string, a number, or a constructor name with fields. */
type Value =
  | readonly Value[]
  | string
  | number
  | { readonly made: string; readonly of: readonly Value[] };

type Domain = {
  readonly type: Type;
  readonly values: readonly Value[];
  readonly pattern: fc.Arbitrary<CorePattern>;
};

const declared = collectDeclaredTypes([packageDeclaring(...standardTypes)]);

const ints: Domain = {
  type: intType,
  values: [0, 1, 2, 3],
  pattern: fc.oneof(fc.integer({ min: 0, max: 2 }).map(int), fc.constant(wildcard)),
};

const bools: Domain = {
  type: namedType("Bool"),
  values: ["False", "True"].map((name) => ({ made: name, of: [] })),
  pattern: fc.oneof(
    fc.constantFrom("False", "True").map((it) => constructorPattern(it)),
    fc.constant(wildcard),
  ),
};

const shortStrings = allSequences(["a", "b", "z"], 4).map((word) => word.join(""));

const strings: Domain = {
  type: stringType,
  values: allSequences(["a", "b", "z"], 5).map((word) => word.join("")),
  pattern: fc.oneof(
    fc.constantFrom("", "a", "ab", "ba").map(text),
    fc
      .array(fc.constantFrom("a", "b", "*", "?"), { maxLength: 4 })
      .map((parts) => string(parts.join("").replace(/\*+/g, "*"))),
    fc.constant(wildcard),
  ),
};

function options(inner: Domain): Domain {
  return {
    type: namedType("Option", inner.type),
    values: [{ made: "None", of: [] }, ...inner.values.map((it) => ({ made: "Some", of: [it] }))],
    pattern: fc.oneof(
      fc.constant(constructorPattern("None")),
      withUnions(inner.pattern).map((it) => constructorPattern("Some", it)),
      fc.constant(wildcard),
    ),
  };
}

function pairs(left: Domain, right: Domain): Domain {
  return {
    type: namedType("Tuple2", left.type, right.type),
    values: left.values.flatMap((one) =>
      right.values.map((two) => ({ made: "Tuple2", of: [one, two] })),
    ),
    pattern: fc.oneof(
      fc
        .tuple(withUnions(left.pattern), withUnions(right.pattern))
        .map(([one, two]) => constructorPattern("Tuple2", one, two)),
      fc.constant(wildcard),
    ),
  };
}

function lists(inner: Domain, length: number): Domain {
  return {
    type: namedType("List", inner.type),
    values: allSequences(inner.values, length),
    pattern: fc.oneof(
      fc
        .array(fc.oneof(inner.pattern, fc.constant(glob)), { maxLength: 4 })
        .map((items) =>
          list(...items.filter((it, index) => it !== glob || items[index - 1] !== glob)),
        ),
      fc.constant(wildcard),
    ),
  };
}

function allSequences<Item>(items: readonly Item[], length: number): readonly (readonly Item[])[] {
  if (length === 0) return [[]];
  const shorter = allSequences(items, length - 1);
  const longest = shorter.filter((it) => it.length === length - 1);
  return [...shorter, ...longest.flatMap((word) => items.map((item) => [...word, item]))];
}

function withUnions(pattern: fc.Arbitrary<CorePattern>): fc.Arbitrary<CorePattern> {
  return fc.oneof(
    pattern,
    fc.tuple(pattern, pattern).map(([one, two]) => either(one, two)),
  );
}

/** Returns whether a pattern matches a value, by the most direct method. */
function matchesValue(pattern: CorePattern, value: Value): boolean {
  switch (pattern.tag) {
    case "wildcard":
    case "bind":
      return true;
    case "as":
    case "annotated":
      return matchesValue(pattern.pattern, value);
    case "literal":
      return String(pattern.literal.value) === String(value);
    case "union":
      return pattern.alternatives.some((it) => matchesValue(it, value));
    case "constructor":
      return (
        typeof value === "object" &&
        "made" in value &&
        value.made === pattern.ref.name &&
        pattern.args.every((it, index) => matchesValue(it, value.of[index] ?? 0))
      );
    case "list":
      return matchesItems(pattern.items, isSequence(value) ? value : []);
    case "string":
      return stringPattern(pattern.parts).test(String(value));
  }
}

function isSequence(value: Value): value is readonly Value[] {
  return Array.isArray(value);
}

type ListItems = Extract<CorePattern, { readonly tag: "list" }>["items"];

function matchesItems(items: ListItems, values: readonly Value[]): boolean {
  const [item, ...others] = items;
  if (item === undefined) return values.length === 0;
  if (item.tag === "glob") {
    return [...values, 0].some((_, skipped) => matchesItems(others, values.slice(skipped)));
  }
  const [first, ...rest] = values;
  return first !== undefined && matchesValue(item.pattern, first) && matchesItems(others, rest);
}

function stringPattern(parts: readonly CoreStringPart[]): RegExp {
  const source = parts.map((part) => {
    if (part.tag === "text") return part.text;
    return part.tag === "char" ? "." : ".*";
  });
  return new RegExp(`^${source.join("")}$`, "s");
}

const domains: readonly (readonly [string, Domain])[] = [
  ["Int", ints],
  ["Option[Option[Bool]]", options(options(bools))],
  ["(Option[Int], Bool)", pairs(options(ints), bools)],
  ["((Bool, Int), Option[Bool])", pairs(pairs(bools, ints), options(bools))],
  ["List[Bool]", lists(bools, 7)],
  ["List[Option[Bool]]", lists(options(bools), 4)],
  ["String", strings],
  ["(List[Bool], String)", pairs(lists(bools, 4), { ...strings, values: shortStrings })],
];

for (const [name, { type, values, pattern }] of domains) {
  const rows = fc.array(withUnions(pattern), { maxLength: 5 });
  const options = { numRuns: 300, seed: 20 };

  test(`property: for ${name}, missing values are reported if and only if some value matches no pattern`, () => {
    fc.assert(
      fc.property(rows, (patterns) => {
        const spaces = createSpaceFactory();
        const result = findUncovered({
          spaces,
          declared,
          type,
          taken: patterns.map((it) => patternToSpace(spaces, it)),
          within: spaces.any,
          inhabitedOnly: true,
        });
        const hasUncovered = values.some(
          (value) => !patterns.some((it) => matchesValue(it, value)),
        );
        expect(result.tag).toBe(hasUncovered ? "left" : "covered");
      }),
      options,
    );
  });

  test(`property: for ${name}, a pattern is reachable if and only if it is the first match for some value`, () => {
    fc.assert(
      fc.property(rows, withUnions(pattern), (earlierPatterns, last) => {
        const spaces = createSpaceFactory();
        const within = patternToSpace(spaces, last);
        const overlaps = createOverlapIndex();
        for (const it of earlierPatterns) overlaps.add(patternToSpace(spaces, it));
        const result = findUncovered({
          spaces,
          declared,
          type,
          taken: overlaps.findCandidates(within),
          within,
          inhabitedOnly: false,
        });
        const isReachable = values.some(
          (value) =>
            matchesValue(last, value) && !earlierPatterns.some((it) => matchesValue(it, value)),
        );
        expect(result.tag).toBe(isReachable ? "left" : "covered");
      }),
      options,
    );
  });
}
