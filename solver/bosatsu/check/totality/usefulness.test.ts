import { expect, test } from "vitest";
import type { CorePattern, TypeDeclaration } from "../../tree/core.ts";
import type { Type } from "../../tree/type.ts";
import { charType, constant, functionType, intType, stringType } from "../../tree/type.ts";
import { collectDeclaredTypes } from "../declared-types.ts";
import {
  char,
  constructorPattern,
  data,
  either,
  glob,
  int,
  list,
  namedType,
  packageDeclaring,
  standardTypes,
  string,
  text,
  variable,
  wild,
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
  data("Many", [], Object.fromEntries(manyNames().map((name) => [name, []]))),
];

function manyNames(): readonly string[] {
  return Array.from({ length: 30 }, (_, index) => `M${index}`);
}

const declared = collectDeclaredTypes([packageDeclaring(...types)]);

/** Returns a few of the shortest missing patterns, or `total`. */
function findMissing(type: Type, ...patterns: readonly CorePattern[]): string {
  const spaces = createSpaceFactory();
  const taken = patterns.map((it) => patternToSpace(spaces, it));
  const found: PatternSpace[] = [];
  for (;;) {
    const answer = findUncovered({
      spaces,
      declared,
      type,
      taken: [...taken, ...found],
      within: spaces.any,
      inhabitedOnly: true,
    });
    if (answer.tag === "undecided") return "undecided";
    if (answer.tag === "covered" || found.length === 4) break;
    found.push(answer.space);
  }
  if (found.length === 0) return "total";
  return found.map((it) => formatPattern(it, ({ name }) => name)).join("; ");
}

const bool = namedType("Bool");
const comparison = namedType("Comparison");
const shape = namedType("Shape");
const bools = namedType("List", bool);
const ints = namedType("List", intType);
const pair = (left: Type, right: Type): Type => namedType("Tuple2", left, right);
const two = (left: CorePattern, right: CorePattern): CorePattern =>
  constructorPattern("Tuple2", left, right);
const yes = constructorPattern("True");
/** Any text, as a string pattern has it. */
const anyText = ["$", "{_}"].join("");
const no = constructorPattern("False");

const rows: readonly (readonly [string, string])[] = [
  ["_", findMissing(comparison)],
  ["total", findMissing(comparison, wild)],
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
    findMissing(shape, constructorPattern("Point"), constructorPattern("Circle", wild)),
  ],
  [
    "Circle(_)",
    findMissing(
      shape,
      constructorPattern("Point"),
      constructorPattern("Circle", int(3)),
      constructorPattern("Rect", wild, wild, wild, wild),
    ),
  ],
  ["_", findMissing(intType, int(1), int(2))],
  ["_", findMissing(charType, char("a"))],
  ["_", findMissing(stringType, text("a"), text("b"))],
  // Neither element may be left out, and only what is left out is named.
  ["(True, False)", findMissing(pair(bool, bool), two(no, wild), two(wild, yes))],
  ["(LT, _); (GT, _)", findMissing(pair(comparison, bool), two(constructorPattern("EQ"), wild))],
  ["total", findMissing(pair(bool, bool), two(no, wild), two(yes, no), two(yes, yes))],
  [
    "None",
    findMissing(
      namedType("Option", bool),
      constructorPattern("Some", yes),
      constructorPattern("Some", no),
    ),
  ],
  [
    "Some(True)",
    findMissing(
      namedType("Option", bool),
      constructorPattern("None"),
      constructorPattern("Some", no),
    ),
  ],

  ["[]", findMissing(ints, list(wild, glob))],
  ["[_, *_]", findMissing(ints, list())],
  ["[]; [_, _, *_]", findMissing(ints, list(wild))],
  ["total", findMissing(ints, list(), list(wild, glob))],
  ["total", findMissing(ints, list(), list(glob, wild, glob))],
  ["total", findMissing(ints, list(), list(glob, wild))],
  ["total", findMissing(ints, list(glob))],
  ["[]; [False]; [False, False]; [False, False, False]", findMissing(bools, list(glob, yes, glob))],
  // A list of Bool has a True somewhere, ends in False, or is empty: nothing is missing.
  ["total", findMissing(bools, list(glob, yes, glob), list(glob, no), list())],
  ["total", findMissing(bools, list(), list(yes, glob), list(no, glob))],
  ["[False, *_]", findMissing(bools, list(), list(yes, glob))],
  [
    "total",
    findMissing(
      ints,
      constructorPattern("EmptyList"),
      constructorPattern("NonEmptyList", wild, wild),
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
    findMissing(namedType("Result", namedType("Never"), bool), constructorPattern("Ok", wild)),
  ],
  ["Err(_)", findMissing(namedType("Result", bool, bool), constructorPattern("Ok", wild))],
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
  // Nothing is known of a variable, nor of a type that its host declares.
  ["Err(_)", findMissing(namedType("Result", variable("e"), bool), constructorPattern("Ok", wild))],
  [
    "Err(_)",
    findMissing(namedType("Result", constant("Handle"), bool), constructorPattern("Ok", wild)),
  ],
];

for (const [index, [expected, actual]] of rows.entries()) {
  test(`the missing patterns of row ${index} are: ${expected}`, () =>
    expect(actual).toBe(expected));
}

test("a quantified scrutinee passes its variable to the fields that mention it", () => {
  const polymorphic = (body: Type): Type => ({
    tag: "forall",
    vars: [{ name: "e", kind: { tag: "star" } }],
    body,
  });
  const mentions = polymorphic(namedType("Result", variable("e"), bool));
  expect(findMissing(mentions, constructorPattern("Ok", wild))).toBe("total");
  const phantom = polymorphic(namedType("Result", bool, bool));
  expect(findMissing(phantom, constructorPattern("Ok", wild))).toBe("Err(_)");
});

test("decides a match on three columns of thirty constructors", () => {
  const many = namedType("Many");
  const triple = namedType("Tuple3", many, many, many);
  const three = (...args: readonly CorePattern[]): CorePattern =>
    constructorPattern("Tuple3", ...args);
  const diagonal = manyNames().map((name) =>
    three(constructorPattern(name), constructorPattern(name), constructorPattern(name)),
  );
  const planes = manyNames().flatMap((name) => [three(constructorPattern(name), wild, wild)]);
  expect(findMissing(triple, ...diagonal, ...planes)).toBe("total");
  expect(findMissing(triple, ...diagonal, ...planes.slice(1))).toMatch(/^\(M0, M1, _\);/);
  expect(findMissing(triple, ...diagonal, three(wild, wild, wild))).toBe("total");
});

test("a pattern of ten thousand items does not overflow the stack", () => {
  const items = Array.from({ length: 10_000 }, () => int(7));
  expect(findMissing(ints, list(...items), list(glob))).toBe("total");
  expect(findMissing(ints, list(...items), list(), list(int(7), glob))).toBe("[_, *_]");
  expect(findMissing(stringType, string(`${"x".repeat(10_000)}*`), text(""))).toContain("$.{_}");
});
