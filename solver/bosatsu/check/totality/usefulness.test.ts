import { expect, test } from "vitest";
import type { CorePattern, TypeDeclaration } from "../../tree/core.ts";
import type { Type } from "../../tree/type.ts";
import { charType, constant, functionType, intType, stringType } from "../../tree/type.ts";
import { collectDeclaredTypes } from "../declared-types.ts";
import {
  char,
  constructorPattern,
  createPackageWithTypes,
  data,
  either,
  glob,
  int,
  list,
  namedType,
  standardTypes,
  string,
  text,
  variable,
  wildcard,
} from "./declare.testing.ts";
import { formatPattern } from "./pattern-text.ts";
import type { PatternSpace } from "./space.ts";
import { createSpaceFactory, patternToSpace } from "./space.ts";
import { findUncovered } from "./usefulness.ts";

const anyType: Type = {
  tag: "forall",
  vars: [{ name: "a", kind: { tag: "star" } }],
  body: variable("a"),
};

const types: readonly TypeDeclaration[] = [
  ...standardTypes,
  data("Comparison", [], { LT: [], EQ: [], GT: [] }),
  data("Shape", [], { Point: [], Circle: [intType], Rect: [intType, intType, intType, intType] }),
  data("Nothing", [], { Nothing: [anyType] }),
  data("Never", [], { Again: [namedType("Never")] }),
  data("Result", ["e", "r"], { Err: [variable("e")], Ok: [variable("r")] }),
  data("Box", ["a"], { Box: [functionType([variable("a")], variable("a"))] }),
  data("Many", [], Object.fromEntries(listManyConstructorNames().map((name) => [name, []]))),
];

function listManyConstructorNames(): readonly string[] {
  return Array.from({ length: 30 }, (_, index) => `M${index}`);
}

const declared = collectDeclaredTypes([createPackageWithTypes(...types)]);

/** Returns a few of the shortest missing patterns, or `total` if the patterns are exhaustive. */
function findMissing(type: Type, ...patterns: readonly CorePattern[]): string {
  const spaces = createSpaceFactory();
  const covered = patterns.map((it) => patternToSpace(spaces, it));
  const missing: PatternSpace[] = [];
  for (;;) {
    const result = findUncovered({
      spaces,
      declared,
      type,
      earlierPatterns: [...covered, ...missing],
      within: spaces.any,
      inhabitedOnly: true,
    });
    if (result.tag === "undecided") return "undecided";
    if (result.tag === "covered" || missing.length === 4) break;
    missing.push(result.space);
  }
  if (missing.length === 0) return "total";
  return missing.map((it) => formatPattern(it, ({ name }) => name)).join("; ");
}

const bool = namedType("Bool");
const comparison = namedType("Comparison");
const shape = namedType("Shape");
const bools = namedType("List", bool);
const ints = namedType("List", intType);
const pair = (left: Type, right: Type): Type => namedType("Tuple2", left, right);
const pairPattern = (left: CorePattern, right: CorePattern): CorePattern =>
  constructorPattern("Tuple2", left, right);
const truePattern = constructorPattern("True");
/** The source text of a string wildcard, which matches any text. */
const anyText = ["$", "{_}"].join("");
const falsePattern = constructorPattern("False");

const rows: readonly (readonly [string, string])[] = [
  ["_", findMissing(comparison)],
  ["total", findMissing(comparison, wildcard)],
  [
    "total",
    findMissing(
      comparison,
      constructorPattern("LT"),
      either(constructorPattern("EQ"), constructorPattern("GT")),
    ),
  ],
  ["EQ; GT", findMissing(comparison, constructorPattern("LT"))],
  [
    "Rect(...)",
    findMissing(shape, constructorPattern("Point"), constructorPattern("Circle", wildcard)),
  ],
  [
    "Circle(_)",
    findMissing(
      shape,
      constructorPattern("Point"),
      constructorPattern("Circle", int(3)),
      constructorPattern("Rect", wildcard, wildcard, wildcard, wildcard),
    ),
  ],
  ["_", findMissing(intType, int(1), int(2))],
  ["_", findMissing(charType, char("a"))],
  ["_", findMissing(stringType, text("a"), text("b"))],
  // Both elements of a pair must be covered, and only the uncovered combinations are reported.
  [
    "(True, False)",
    findMissing(
      pair(bool, bool),
      pairPattern(falsePattern, wildcard),
      pairPattern(wildcard, truePattern),
    ),
  ],
  [
    "(LT, _); (GT, _)",
    findMissing(pair(comparison, bool), pairPattern(constructorPattern("EQ"), wildcard)),
  ],
  [
    "total",
    findMissing(
      pair(bool, bool),
      pairPattern(falsePattern, wildcard),
      pairPattern(truePattern, falsePattern),
      pairPattern(truePattern, truePattern),
    ),
  ],
  [
    "None",
    findMissing(
      namedType("Option", bool),
      constructorPattern("Some", truePattern),
      constructorPattern("Some", falsePattern),
    ),
  ],
  [
    "Some(True)",
    findMissing(
      namedType("Option", bool),
      constructorPattern("None"),
      constructorPattern("Some", falsePattern),
    ),
  ],

  ["[]", findMissing(ints, list(wildcard, glob))],
  ["[_, *_]", findMissing(ints, list())],
  ["[]; [_, _, *_]", findMissing(ints, list(wildcard))],
  ["total", findMissing(ints, list(), list(wildcard, glob))],
  ["total", findMissing(ints, list(), list(glob, wildcard, glob))],
  ["total", findMissing(ints, list(), list(glob, wildcard))],
  ["total", findMissing(ints, list(glob))],
  [
    "[]; [False]; [False, False]; [False, False, False]",
    findMissing(bools, list(glob, truePattern, glob)),
  ],
  // A list of Bool has a True somewhere, ends in False, or is empty: nothing is missing.
  ["total", findMissing(bools, list(glob, truePattern, glob), list(glob, falsePattern), list())],
  ["total", findMissing(bools, list(), list(truePattern, glob), list(falsePattern, glob))],
  ["[False, *_]", findMissing(bools, list(), list(truePattern, glob))],
  [
    "total",
    findMissing(
      ints,
      constructorPattern("EmptyList"),
      constructorPattern("NonEmptyList", wildcard, wildcard),
    ),
  ],

  ["total", findMissing(stringType, text(""), string("?*"))],
  ['""', findMissing(stringType, string("?*"))],
  [`"$.{_}${anyText}"`, findMissing(stringType, text(""))],
  [`"$.{_}$.{_}${anyText}"`, findMissing(stringType, text(""), string("?"))],
  ["total", findMissing(stringType, string("*"))],
  [`""; "$.{_}${anyText}"`, findMissing(stringType, string("a*"))],

  // Cases without values need not be covered.
  ["total", findMissing(namedType("Nothing"))],
  ["total", findMissing(namedType("Never"))],
  [
    "total",
    findMissing(namedType("Result", namedType("Never"), bool), constructorPattern("Ok", wildcard)),
  ],
  ["Err(_)", findMissing(namedType("Result", bool, bool), constructorPattern("Ok", wildcard))],
  ["total", findMissing(namedType("List", namedType("Never")), list())],
  [
    "total",
    findMissing(
      namedType("Option", functionType([intType], namedType("Nothing"))),
      constructorPattern("None"),
    ),
  ],
  [
    "Some(_)",
    findMissing(
      namedType("Option", functionType([namedType("Never")], namedType("Never"))),
      constructorPattern("None"),
    ),
  ],
  // A type variable or an external type may have values, so its case must be covered.
  [
    "Err(_)",
    findMissing(namedType("Result", variable("e"), bool), constructorPattern("Ok", wildcard)),
  ],
  [
    "Err(_)",
    findMissing(namedType("Result", constant("Handle"), bool), constructorPattern("Ok", wildcard)),
  ],
];

for (const [index, [expected, actual]] of rows.entries()) {
  test(`the exhaustiveness check of example match ${index} lists its missing patterns, or "total" if there are none: ${expected}`, () =>
    expect(actual).toBe(expected));
}

test("a match need not cover a constructor whose field has a universally quantified type, because that type has no values", () => {
  const polymorphic = (body: Type): Type => ({
    tag: "forall",
    vars: [{ name: "e", kind: { tag: "star" } }],
    body,
  });
  const typeUsingVariable = polymorphic(namedType("Result", variable("e"), bool));
  expect(findMissing(typeUsingVariable, constructorPattern("Ok", wildcard))).toBe("total");
  const typeIgnoringVariable = polymorphic(namedType("Result", bool, bool));
  expect(findMissing(typeIgnoringVariable, constructorPattern("Ok", wildcard))).toBe("Err(_)");
});

test("checks exhaustiveness of a match on three columns of thirty constructors each without giving up", () => {
  const many = namedType("Many");
  const triple = namedType("Tuple3", many, many, many);
  const triplePattern = (...args: readonly CorePattern[]): CorePattern =>
    constructorPattern("Tuple3", ...args);
  const diagonal = listManyConstructorNames().map((name) =>
    triplePattern(constructorPattern(name), constructorPattern(name), constructorPattern(name)),
  );
  const firstColumnPatterns = listManyConstructorNames().flatMap((name) => [
    triplePattern(constructorPattern(name), wildcard, wildcard),
  ]);
  expect(findMissing(triple, ...diagonal, ...firstColumnPatterns)).toBe("total");
  expect(findMissing(triple, ...diagonal, ...firstColumnPatterns.slice(1))).toMatch(
    /^\(M0, M1, _\);/,
  );
  expect(findMissing(triple, ...diagonal, triplePattern(wildcard, wildcard, wildcard))).toBe(
    "total",
  );
});

test("the exhaustiveness check does not overflow the stack on a pattern of ten thousand items", () => {
  const items = Array.from({ length: 10_000 }, () => int(7));
  expect(findMissing(ints, list(...items), list(glob))).toBe("total");
  expect(findMissing(ints, list(...items), list(), list(int(7), glob))).toBe("[_, *_]");
  expect(findMissing(stringType, string(`${"x".repeat(10_000)}*`), text(""))).toContain("$.{_}");
});
