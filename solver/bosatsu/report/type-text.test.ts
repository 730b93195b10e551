import { describe, expect, test } from "vitest";
import { parseTypes } from "../check/types/typed.testing.ts";
import type { Type } from "../tree/type.ts";
import { applyType, constant, functionType, star, tupleType } from "../tree/type.ts";
import { createTypeFormatter, formatType } from "./type-text.ts";

const declarations = "struct Fix[f](step: f[Fix[f]])";

describe("types are formatted in source syntax", () => {
  const rows: readonly string[] = [
    "Int",
    "()",
    "List[Int]",
    "Dict[String, List[Int]]",
    "(Int, String)",
    "(Int,)",
    "Int -> String",
    "Int -> String -> Bool",
    "(Int -> String) -> Bool",
    "(Int, String) -> Bool",
    "((Int, String)) -> Bool",
    "((Int,)) -> Bool",
    "() -> Int",
    "(Int -> Int, String) -> Bool",
    "List[Int -> Int]",
    "forall a. a -> a",
    "forall k, v. (k, v) -> (v, k)",
    "Int -> forall a. a",
    "(forall a. a -> a) -> Int",
    "List[forall a. a -> a]",
    "exists a. (a, a -> Int)",
    "forall a. a -> exists b. (b, a)",
    "forall f: * -> *. f[Int] -> Int",
    "forall f: +* -> *, a. f[a] -> a",
    "forall f: (* -> *) -> *. f[List]",
    "Fix[List]",
    "Fix[Fn1[Int]]",
  ];
  test.each(rows)("`%s` is printed back unchanged", (text) => {
    const [type] = parseTypes(declarations, [text]);
    expect(type && formatType(type)).toBe(text);
  });
});

describe("type names within one message are unambiguous", () => {
  const skolem = (name: string, id: number): Type => ({
    tag: "skolem",
    name,
    kind: star,
    existential: false,
    id,
  });
  const meta = (id: number): Type => ({
    tag: "meta",
    meta: { id, kind: star, level: 0, solution: undefined },
  });
  const variable = (name: string): Type => ({ tag: "variable", name });
  const forall = (name: string, body: Type): Type => ({
    tag: "forall",
    vars: [{ name, kind: star }],
    body,
  });
  const identity = (type: Type): Type => functionType([type], type);

  const rows: readonly (readonly [string, readonly Type[], readonly string[]])[] = [
    [
      "rename suffixes are dropped",
      [forall("b$7", identity(variable("b$7")))],
      ["forall b. b -> b"],
    ],
    [
      "a generated variable is named with the first free letter",
      [forall("$7", identity(variable("$7")))],
      ["forall a. a -> a"],
    ],
    ["a single unknown type is printed as _", [applyType(constant("List"), meta(4))], ["List[_]"]],
    [
      "several unknown types are numbered",
      [tupleType([meta(4), meta(9), meta(4)])],
      ["(_1, _2, _1)"],
    ],
    [
      "two variables with the same name get different names",
      [skolem("a", 1), skolem("a", 2)],
      ["a", "b"],
    ],
    [
      "a variable has the same name in every type",
      [skolem("a", 1), identity(skolem("a", 1))],
      ["a", "a -> a"],
    ],
    [
      "a bound variable is renamed if it clashes with a free one",
      [skolem("a", 1), forall("a", functionType([variable("a")], skolem("a", 1)))],
      ["a", "forall b. b -> a"],
    ],
    [
      "an inner bound variable is named differently from an outer one",
      [forall("$1", functionType([variable("$1")], forall("$2", identity(variable("$2")))))],
      ["forall a. a -> forall b. b -> b"],
    ],
    [
      "types with the same name are qualified by package",
      [constant("Money", "Shop/A"), constant("Money", "Shop/B"), constant("Int")],
      ["Shop/A::Money", "Shop/B::Money", "Int"],
    ],
  ];
  test.each(rows)("%s", (_, types, texts) => {
    expect(types.map(createTypeFormatter(types))).toEqual(texts);
  });
});
