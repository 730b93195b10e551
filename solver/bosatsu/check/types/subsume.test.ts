import { describe, expect, test } from "vitest";
import { intType, prune, stringType, tupleType } from "../../tree/type.ts";
import { attempt, createSolver, inScope, newMeta } from "./solver.ts";
import { subsume, unify } from "./subsume.ts";
import { createKindLookup, parseTypes } from "./typed.testing.ts";

const declarations = `
struct Inv[a: *](get: a)
struct Sink[a](put: a -> Int)
struct Ghost[a: 👻*](n: Int)
`;

type Relation = "equivalent" | "a subtype" | "a supertype" | "unrelated";

function compareTypes(one: string, other: string): Relation {
  const [left, right] = parseTypes(declarations, [one, other]);
  if (left === undefined || right === undefined) throw new Error("two types are needed");
  const solver = createSolver(createKindLookup(declarations));
  const isSubtype = (actual: typeof left, supertype: typeof left): boolean =>
    inScope(solver, () => attempt(solver, () => subsume(solver, actual, supertype))) === undefined;
  const isLeftSubtype = isSubtype(left, right);
  const isRightSubtype = isSubtype(right, left);
  if (isLeftSubtype && isRightSubtype) return "equivalent";
  if (isLeftSubtype) return "a subtype";
  return isRightSubtype ? "a supertype" : "unrelated";
}

describe("subtyping between polymorphic and existential types", () => {
  const rows: readonly (readonly [string, Relation, string])[] = [
    ["Int", "equivalent", "Int"],
    ["Int", "unrelated", "String"],
    ["Int -> Int", "unrelated", "(Int, Int) -> Int"],
    // A polymorphic type is a subtype of its instances. A type is a subtype of an `exists` type that hides part of it.
    ["forall a. a", "a subtype", "Int"],
    ["Int", "a subtype", "exists a. a"],
    ["forall a. a", "a subtype", "exists a. a"],
    ["forall a. a -> a", "a subtype", "Int -> Int"],
    ["forall a, b. a -> b", "a subtype", "forall a. a -> a"],
    ["forall a, b. (a, b) -> a", "equivalent", "forall y, x. (y, x) -> y"],
    ["forall a, b. (a, b) -> a", "unrelated", "forall a, b. (a, b) -> b"],
    // Quantifiers move in and out of covariant positions.
    ["forall a. List[a]", "equivalent", "List[forall a. a]"],
    ["forall a. Int -> a", "equivalent", "Int -> (forall a. a)"],
    ["exists a. List[a]", "equivalent", "List[exists a. a]"],
    ["List[forall a. a -> a]", "a subtype", "List[Int -> Int]"],
    ["forall a. Option[List[a]]", "a subtype", "Option[List[Int]]"],
    // Functions are contravariant in their parameters.
    ["Int -> Int", "a subtype", "(forall a. a) -> Int"],
    ["(Int -> Int) -> Int", "a subtype", "(forall a. a -> a) -> Int"],
    ["((forall a. a -> a) -> Int) -> Int", "a subtype", "((Int -> Int) -> Int) -> Int"],
    ["(exists a. a) -> Int", "equivalent", "forall a. a -> Int"],
    ["Sink[exists a. a]", "a subtype", "Sink[Int]"],
    ["Sink[forall a. a]", "a supertype", "Sink[Int]"],
    // An invariant parameter requires the same type, and a phantom parameter accepts any.
    ["Inv[forall a. a -> a]", "unrelated", "Inv[Int -> Int]"],
    ["Inv[forall a. a -> a]", "equivalent", "Inv[forall b. b -> b]"],
    ["forall a. Inv[a]", "a subtype", "Inv[forall a. a -> a]"],
    ["forall a. (Inv[a], a)", "a subtype", "(Inv[forall b. b -> b], forall b. b -> b)"],
    ["Inv[Int]", "a subtype", "exists a. Inv[a]"],
    ["Inv[Int]", "unrelated", "Inv[exists a. a]"],
    ["Ghost[Int]", "equivalent", "Ghost[String]"],
    // Each item may hide a different type, so the `exists` cannot move outward.
    ["List[exists a. (a, a -> Int)]", "a supertype", "exists a. List[(a, a -> Int)]"],
    ["(exists a. (a, a -> Int), Int)", "a supertype", "exists a. ((a, a -> Int), Int)"],
    ["Int -> (exists a. (a, a -> Int))", "a supertype", "exists a. (Int -> (a, a -> Int))"],
    // The hidden type may differ between instances of the `forall`.
    [
      "forall a. exists b. (a -> b, b -> a)",
      "a supertype",
      "exists b. (forall a. (a -> b, b -> a))",
    ],
    // Variables of higher kind.
    ["forall a, f: * -> *. f[a]", "a subtype", "forall x. List[x]"],
    ["forall f: * -> *. f[Int]", "a subtype", "forall f: +* -> *. f[Int]"],
    ["forall f: -* -> *. f[Int]", "unrelated", "List[Int]"],
    ["forall f: +* -> *. f[forall a. a]", "equivalent", "forall a, f: +* -> *. f[a]"],
  ];
  test.each(rows)("`%s` is %s compared with `%s`", (one, expected, other) => {
    expect(compareTypes(one, other)).toBe(expected);
  });
});

test("a failed unification inside attempt() leaves its unification variables unsolved", () => {
  const solver = createSolver(createKindLookup(""));
  const meta = newMeta(solver);
  const left = tupleType([meta, meta]);
  const error = attempt(solver, () => unify(solver, left, tupleType([intType, stringType])));
  expect(error).toMatchObject({ reason: "mismatch", actual: intType, expected: stringType });
  expect(prune(meta)).toBe(meta);
  expect(attempt(solver, () => unify(solver, left, tupleType([intType, intType])))).toBeUndefined();
  expect(prune(meta)).toBe(intType);
});
