import { describe, expect, test } from "vitest";
import { type Compilation, compile } from "../compile.ts";
import { getLineAndColumn, type SourceLocation } from "../tree/source.ts";
import { inspect } from "./inspect.ts";

const cursor = "‸";

/**
 * Describes the name at the cursor mark: its kind, name and type, then its type at this use and its type without
 * aliases if those differ, and its definition.
 */
function inspectAtCursor(marked: string, ...others: readonly string[]): string | undefined {
  const offset = marked.indexOf(cursor);
  const text = `package Main\n${marked.replace(cursor, "")}`;
  const sources = [text, ...others].map((each, index) => ({
    path: `${index}.bosatsu`,
    text: each,
  }));
  const compilation = compile(sources);
  const inspection = inspect(compilation, "0.bosatsu", offset + "package Main\n".length);
  if (inspection === undefined) return undefined;
  const { kind, name, type, here, expanded, definition } = inspection;
  return [
    `${kind} ${name}: ${type}`,
    ...(here === null ? [] : [`here ${here}`]),
    ...(expanded === null ? [] : [`is ${expanded}`]),
    ...(definition === null ? [] : [`from ${formatLocation(compilation, definition)}`]),
  ].join("; ");
}

/** Formats a location. Omits the line for the library, whose line numbers change. */
function formatLocation({ texts }: Compilation, { path, region }: SourceLocation): string {
  if (path.startsWith("library/")) return path;
  return `${path}:${getLineAndColumn(texts.get(path) ?? "", region.start).line}`;
}

describe("inspecting names", () => {
  test.for([
    ["resolves a use of a top-level value", "x = 1\ny = ‸x", "value x: Int; from 0.bosatsu:2"],
    ["resolves a value at its definition", "‸x = 1", "value x: Int; from 0.bosatsu:2"],
    [
      "resolves a name with the cursor at its end",
      "x = 1\ny = (x‸)",
      "value x: Int; from 0.bosatsu:2",
    ],
    [
      "resolves a redefined name to the later definition",
      "x = 1\nx = Some(x)\ny = ‸x",
      "value x: Option[Int]; from 0.bosatsu:3",
    ],
    ["resolves the name of a def", "def ‸id(a): a", "value id: forall a. a -> a; from 0.bosatsu:2"],
    [
      "shows the instantiated type of a polymorphic value at its use",
      "def id(a): a\ny = ‸id(1)",
      "value id: forall a. a -> a; here Int -> Int; from 0.bosatsu:2",
    ],
    ["resolves a parameter", "def f(‸n): n.add(1)", "local n: Int; from 0.bosatsu:2"],
    ["resolves a use of a parameter", "def f(n):\n  ‸n.add(1)", "local n: Int; from 0.bosatsu:2"],
    ["resolves a local value", "x = (\n  a = 'b'\n  ‸a)", "local a: String; from 0.bosatsu:3"],
    [
      "resolves a local def",
      "x = (\n  def g(y): y\n  ‸g(1))",
      "local g: forall a. a -> a; here Int -> Int; from 0.bosatsu:3",
    ],
    [
      "resolves an operator",
      "operator + = add\nx = 1 ‸+ 2",
      "value +: (Int, Int) -> Int; from 0.bosatsu:2",
    ],
    [
      "resolves a library function",
      "x = [1].‸map_List(i -> Some(i))",
      "value map_List: forall a, b. (List[a], a -> b) -> List[b]; here (List[Int], Int -> Option[Int]) -> List[Option[Int]]; from library/predef.bosatsu",
    ],
    [
      "resolves the variable of a comprehension",
      "x = [‸i for i in [1, 2]]",
      "local i: Int; from 0.bosatsu:2",
    ],
    ["shows the type of a literal", "x = ‸12", "expression : Int"],
    ["shows the type of a list", "x = ‸['a']", "expression : List[String]"],
    ["finds nothing in a comment", "x = 1 # ‸x", undefined],
    ["finds nothing on a keyword", "‸def f(x): x", undefined],
  ] as const)("%s", ([, text, expected]) => {
    expect(inspectAtCursor(text)).toBe(expected);
  });
});

describe("inspecting patterns", () => {
  const types = "struct Pair[a](left: a, right: Int)\nenum Opt: No, Yes(it: Int)\n";
  test.for([
    [
      "resolves a name bound by a pattern",
      "def f(p):\n  Pair(‸l, _) = p\n  (l, 1)",
      "local l: a; from 0.bosatsu:5",
    ],
    [
      "resolves a name bound in a match case",
      "def f(p):\n  match p:\n    case Yes(‸n): n\n    case No: 0",
      "local n: Int; from 0.bosatsu:6",
    ],
    [
      "resolves a name in the second alternative of a union",
      "def f(p):\n  (n, 0) | (_, ‸n) = p\n  n",
      "local n: Int; from 0.bosatsu:5",
    ],
    [
      "resolves a name bound by `as`",
      "def f([h, *t] as ‸all): all",
      "local all: List[a]; from 0.bosatsu:4",
    ],
    [
      "resolves a name bound to the rest of a list",
      "def f([_, *‸t] | t): t",
      "local t: List[a]; from 0.bosatsu:4",
    ],
    [
      "resolves a name bound in a string pattern",
      `def f(s):\n  match s:\n    case "a\${‸t}$.{c}": (t, c)\n    case _: ("", .'a')`,
      "local t: String; from 0.bosatsu:6",
    ],
    [
      "resolves a name bound in a guard",
      "def f(o):\n  match 1:\n    case _ if o matches Yes(‸n): n\n    case _: 0",
      "local n: Int; from 0.bosatsu:6",
    ],
    [
      "resolves a constructor",
      "def f(‸Pair(_, r)): r",
      "constructor Pair: forall a. (a, Int) -> Pair[a]; here Pair[a]; from 0.bosatsu:2",
    ],
    ["shows the type of a wildcard", "def f(Yes(‸_) | No): 1", "pattern : Int"],
  ] as const)("%s", ([, text, expected]) => {
    expect(inspectAtCursor(types + text)).toBe(expected);
  });
});

describe("inspecting records", () => {
  const types = "struct Pair[a](left: a, right: Int = 2)\n";
  test.for([
    ["resolves a field at its declaration", "struct P(‸x: Int)", "field x: Int; from 0.bosatsu:3"],
    [
      "resolves a constructor at its declaration",
      "enum E[a]: A, ‸B(x: a)",
      "constructor B: forall a. a -> E[a]; from 0.bosatsu:3",
    ],
    [
      "resolves a field name in a record literal",
      "x = Pair { ‸left: 'a' }",
      "field left: a; here String; from 0.bosatsu:2",
    ],
    [
      "resolves a field's value in a record literal",
      "v = 'a'\nx = Pair { left: ‸v }",
      "value v: String; from 0.bosatsu:3",
    ],
    [
      "resolves a field name in a record update",
      "p = Pair('a', 1)\nx = Pair { ‸right: 3, ..p }",
      "field right: Int; from 0.bosatsu:2",
    ],
    [
      "resolves the base record of an update",
      "p = Pair('a', 1)\nx = Pair { right: 3, ..‸p }",
      "value p: Pair[String]; from 0.bosatsu:3",
    ],
    [
      "resolves a field name in a record pattern",
      "def f(Pair { ‸left: l, ... }): l.add(1)",
      "field left: a; here Int; from 0.bosatsu:2",
    ],
    [
      "resolves a shorthand field in a pattern as a local",
      "def f(Pair { ‸left, ... }): left.add(1)",
      "local left: Int; from 0.bosatsu:3",
    ],
  ] as const)("%s", ([, text, expected]) => {
    expect(inspectAtCursor(types + text)).toBe(expected);
  });
});

describe("inspecting types with aliases", () => {
  const types = "type Named[a] = List[(String, a)]\ntype Two[a] = (a, a) -> a\ntype Number = Int\n";
  test.for([
    [
      "shows the alias in an annotated type",
      "def ‸f(x: Named[Int]): x",
      "value f: Named[Int] -> Named[Int]; is List[(String, Int)] -> List[(String, Int)]; from 0.bosatsu:5",
    ],
    [
      "shows the alias in an inferred type",
      "‸x = [('a', [('b', 1)])]",
      "value x: Named[Named[Int]]; is List[(String, List[(String, Int)])]; from 0.bosatsu:5",
    ],
    [
      "skips an alias that consists only of functions and tuples",
      "‸x = add",
      "value x: (Int, Int) -> Int; from 0.bosatsu:5",
    ],
    ["skips an alias that only renames a type", "‸x = 1", "value x: Int; from 0.bosatsu:5"],
  ] as const)("%s", ([, text, expected]) => {
    expect(inspectAtCursor(types + text)).toBe(expected);
  });
});

describe("inspecting files with errors", () => {
  test.for([
    [
      "resolves a name despite a type error in another value",
      "x = 1.add('a')\n‸y = 2",
      "value y: Int; from 0.bosatsu:3",
    ],
    [
      "resolves a name despite a type error in the same value",
      "def f(a):\n  b = add(‸a, 1)\n  b.and_Bool(True)",
      "local a: Int; from 0.bosatsu:2",
    ],
    [
      "shows a fully general type for a local that cannot be inferred",
      "def f(a):\n  ‸g = nope(a)\n  (g, 1)",
      "local g: forall a. a; from 0.bosatsu:3",
    ],
    [
      "resolves a name despite an unknown name in the same value",
      "def f(a):\n  b = (nope, add(‸a, 1))\n  b",
      "local a: Int; from 0.bosatsu:2",
    ],
    [
      "resolves a name despite an unknown constructor",
      "def f(a):\n  b = (Nope(1), add(‸a, 1))\n  b",
      "local a: Int; from 0.bosatsu:2",
    ],
    [
      "shows a fully general type for a value defined by an unknown name",
      "x = nope\ny = ‸x",
      "value x: forall a. a; from 0.bosatsu:2",
    ],
    [
      "resolves a name despite a syntax error in another statement",
      "x = = 1\n‸y = 2",
      "value y: Int; from 0.bosatsu:3",
    ],
    [
      "resolves a name despite a lint",
      "def f(x):\n  unused = ‸x\n  1",
      "local x: a; from 0.bosatsu:2",
    ],
  ] as const)("%s", ([, text, expected]) => {
    expect(inspectAtCursor(text)).toBe(expected);
  });
});

test("resolves a name defined in another file", () => {
  const money =
    "package Money\nexport Coin(), double\nstruct Coin(size: Int)\ndef double(Coin(n)): Coin(n.mul(2))";
  expect(
    inspectAtCursor("from Money import Coin, double as twice\nx = ‸twice(Coin(1))", money),
  ).toBe("value twice: Coin -> Coin; from 1.bosatsu:4");
  expect(inspectAtCursor("from Money import ‸Coin\nx = Coin(1)", money)).toBe(
    "constructor Coin: Int -> Coin; from 1.bosatsu:3",
  );
});

test("finds nothing for a path that is not among the sources", () => {
  expect(inspect(compile([]), "a.bosatsu", 0)).toBeUndefined();
});
