import { describe, expect, test } from "vitest";
import { findProblems, formatLastValueType } from "./typed.testing.ts";

/** A program and the expected type of its last statement, or the expected errors as `Code line:column`. */
type Row = readonly [source: string, type: string];

function testRows(rows: readonly Row[]): void {
  test.each(rows)("type inference of `%s` gives %s", (source, type) => {
    expect(formatLastValueType(source)).toBe(type);
  });
}

describe("inferred types of names, literals and functions", () => {
  testRows([
    ["x = 1", "Int"],
    ["x = 1.5", "Float64"],
    ["x = .'a'", "Char"],
    ["x = ()", "()"],
    ["x = (1,)", "(Int,)"],
    ['x = (1, ("a", True))', "(Int, (String, Bool))"],
    ["x = y -> y", "forall a. a -> a"],
    ["x = (y, z) -> y", "forall a, b. (a, b) -> a"],
    ["x = ((y, z)) -> y", "forall a, b. ((a, b)) -> a"],
    ["x = () -> 1", "() -> Int"],
    ["x = f -> f(1)", "forall a. (Int -> a) -> a"],
    ["x = f -> g -> y -> g(f(y))", "forall a, b, c. (a -> b) -> (b -> c) -> a -> c"],
    ["x = y -> z -> (z, y)", "forall a, b. a -> b -> (b, a)"],
    ["def f(x)(y): (x, y)", "forall a, b. a -> b -> (a, b)"],
    ["x = None", "forall a. Option[a]"],
    ["x = Some", "forall a. a -> Option[a]"],
    ["x = NonEmptyList(1, [])", "List[Int]"],
    ["x = if True: 1\nelse: 2", "Int"],
    ["def now(): 3\nx = now()", "Int"],
  ]);
});

describe("generalisation of inferred types", () => {
  testRows([
    // A let-bound name can be polymorphic, but an unannotated parameter cannot.
    ['x = (\n  id = y -> y\n  (id(1), id("a"))\n)', "(Int, String)"],
    ["f = y -> (\n  same = z -> [y, z]\n  same\n)", "forall a. a -> a -> List[a]"],
    // A type that depends on an outer parameter is not generalised in the inner binding.
    [
      'f = y -> (\n  pair = z -> (y, z)\n  (pair(1), pair("a"))\n)',
      "forall a. a -> ((a, Int), (a, String))",
    ],
    [
      "def first(xs):\n  match xs:\n    case [x, *_]: Some(x)\n    case []: None",
      "forall a. List[a] -> Option[a]",
    ],
    ["def k(k, a): k", "forall a, b. (a, b) -> a"],
    ["f = x -> []", "forall a, b. a -> List[b]"],
  ]);
});

describe("inferred types of recursive functions", () => {
  testRows([
    [
      "def len(xs):\n  recur xs:\n    case []: 0\n    case [_, *t]: len(t).add(1)",
      "forall a. List[a] -> Int",
    ],
    [
      "def fold(xs, z, f):\n  loop xs:\n    case []: z\n    case [h, *t]: fold(t, f(z, h), f)",
      "forall a, b. (List[a], b, (b, a) -> b) -> b",
    ],
    [
      'x = (\n  def len(xs):\n    recur xs:\n      case []: 0\n      case [_, *t]: len(t).add(1)\n  (len([1]), len(["a"]))\n)',
      "(Int, Int)",
    ],
    // Polymorphic recursion requires a full annotation.
    [
      "enum Nest[a]: End, More(head: a, rest: Nest[(a, a)])\ndef size(n: Nest[a]) -> Int:\n  recur n:\n    case End: 0\n    case More(_, r): size(r).mul(2).add(1)",
      "forall a. Nest[a] -> Int",
    ],
    [
      "enum Nest[a]: End, More(head: a, rest: Nest[(a, a)])\ndef size(n: Nest[a]):\n  recur n:\n    case End: 0\n    case More(_, r): size(r).mul(2).add(1)",
      "ContextualTypeError 5:27",
    ],
  ]);
});

describe("checking values against type signatures", () => {
  testRows([
    ["empty: List[a] = []", "forall a. List[a]"],
    ["external f: a -> a", "forall a. a -> a"],
    ["external def f[k, v](x: k, y: v) -> k", "forall k, v. (k, v) -> k"],
    ["def f[k, v](x: k, y: v) -> (v, k): (y, x)", "forall k, v. (k, v) -> (v, k)"],
    ["def f(x: a, y: b) -> a: x", "forall a, b. (a, b) -> a"],
    ["def f(x: a) -> List[a]:\n  def g(y: a) -> List[a]: [x, y]\n  g(x)", "forall a. a -> List[a]"],
    ["def f(x: a):\n  def g[a](y: a) -> a: y\n  (g(x), g(1))", "forall a. a -> (a, Int)"],
    ["def f[a, b](x: a, y: b) -> a: y", "NotUnifiable 1:31"],
    ["def f(x: a) -> a: 1", "NotUnifiable 1:19"],
    ["x: forall a. a -> a = y -> y", "forall a. a -> a"],
    ["x: forall a. a -> a = y -> 1", "NotPolymorphicEnough 1:23"],
    ["def lift[f: * -> *](x: f[Int]) -> f[Int]: x", "forall f: * -> *. f[Int] -> f[Int]"],
  ]);
});

describe("inference with higher-rank types", () => {
  testRows([
    ['f = (g: forall a. a -> a) -> (g(1), g("a"))', "(forall a. a -> a) -> (Int, String)"],
    ['f = g -> (g(1), g("a"))', "ContextualTypeError 1:19"],
    [
      'def both(g: forall a. List[a] -> Int) -> Int: g([1]).add(g(["a"]))\nx = both(length_List)',
      "Int",
    ],
    ["def both(g: forall a. a -> a) -> Int: g(1)\nx = both(y -> y)", "Int"],
    ["def both(g: forall a. a -> a) -> Int: g(1)\nx = both(y -> 1)", "NotPolymorphicEnough 2:10"],
    ["def both(g: forall a. a -> a) -> Int: g(1)\nx = y -> both(y)", "NotPolymorphicEnough 2:15"],
    [
      "def use(f: Int -> (forall a. List[a])) -> List[String]: f(1)\nx = use(_ -> [])",
      "List[String]",
    ],
    // A `forall` on the result type is equivalent to one on the whole function.
    [
      "f: forall a. Int -> List[a] = _ -> []\ng: Int -> (forall a. List[a]) = f",
      "Int -> forall a. List[a]",
    ],
    [
      'struct Poly(run: forall a. a -> a)\nf = p -> (\n  Poly(run) = p\n  (run(1), run("a"))\n)',
      "Poly -> (Int, String)",
    ],
    ["struct Poly(run: forall a. a -> a)\nx = Poly(y -> y)", "Poly"],
    [
      "g: (forall a. List[a]) -> Int = xs -> 1\nh: List[Int] -> Int = g",
      "SubsumptionCheckFailure 2:23",
    ],
    // A parameter without annotation is never polymorphic.
    ["struct Poly(run: forall a. a -> a)\nx = f -> Poly(f)", "NotPolymorphicEnough 2:15"],
  ]);
});

describe("polymorphic types as arguments of types", () => {
  const id = "id: forall a. a -> a = x -> x\n";
  testRows([
    [`${id}x = Some(id)`, "forall a. Option[a -> a]"],
    [`${id}x: Option[forall a. a -> a] = Some(id)`, "Option[forall a. a -> a]"],
    [
      `${id}x: Option[forall a. a -> a] = Some(id)\ny = Some(x)`,
      "Option[Option[forall a. a -> a]]",
    ],
    [`${id}x: Option[forall a. a -> a] = Some(id)\ny = [x, x]`, "List[Option[forall a. a -> a]]"],
    // The expected result type determines the argument's type.
    ["struct I[a: *](get: a)\nx: I[forall a. a -> a] = I(y -> y)", "I[forall a. a -> a]"],
    ["struct I[a: *](get: a)\nx: I[forall a. a -> a] = I(y -> 1)", "NotPolymorphicEnough 2:28"],
    [`${id}x: List[forall a. a -> a] = [id, y -> y]`, "List[forall a. a -> a]"],
    [`${id}x: List[forall a. a -> a] = [id, y -> 1]`, "NotPolymorphicEnough 2:29"],
    // A `forall` can move through a covariant type parameter, but not through an invariant one.
    [
      "struct Inv[a: *](get: a -> a)\nx: forall a. Inv[a] = Inv(y -> y)\ny: Inv[Int] = x",
      "Inv[Int]",
    ],
    [
      "struct Inv[a: *](get: a -> a)\nf = (x: Inv[forall a. List[a]]) -> (x: Inv[List[Int]])",
      "NotUnifiable 2:37",
    ],
    [
      "f = (x: List[forall a. List[a]]) -> (x: List[List[Int]])",
      "List[forall a. List[a]] -> List[List[Int]]",
    ],
  ]);
});

describe("inferred types of matches and patterns", () => {
  testRows([
    ["f = o -> o matches Some(1)", "Option[Int] -> Bool"],
    [
      "def f(xs):\n  match xs:\n    case [a, *b, c]: Some((a, b, c))\n    case _: None",
      "forall a. List[a] -> Option[(a, List[a], a)]",
    ],
    [
      `def f(s):\n  match s:\n    case "\${a}-$.{c}": Some((a, c))\n    case _: None`,
      "String -> Option[(String, Char)]",
    ],
    [
      "def f(o):\n  match o:\n    case Some(x) as all: (x, all)\n    case None: (1, o)",
      "Option[Int] -> (Int, Option[Int])",
    ],
    // A name bound to a constructor without fields can be used with other type arguments.
    [
      "def f(o: Option[a], b: b) -> Option[b]:\n  match o:\n    case Some(_): Some(b)\n    case None as n: n",
      "forall a, b. (Option[a], b) -> Option[b]",
    ],
    [
      "def f(xs: List[a], b: b) -> List[b]:\n  match xs:\n    case [] as e: e\n    case _: [b]",
      "forall a, b. (List[a], b) -> List[b]",
    ],
    ["enum E: A(x: Int), B(x: Int)\ndef f(e):\n  match e:\n    case A(x) | B(x): x", "E -> Int"],
    [
      "enum E: A(x: Int), B\ndef f(e):\n  match e:\n    case A(x) | B: x",
      "UnionPatternBindMismatch 4:10",
    ],
    [
      "enum E: A(x: Int), B(x: String)\ndef f(e):\n  match e:\n    case A(x) | B(x): x",
      "NotUnifiable 4:17",
    ],
    ["def f(p: (Int, String)):\n  (a, b: Int) = p\n  a", "ContextualTypeError 2:7"],
    ["def f(x):\n  match x:\n    case y if y: 1\n    case _: 2", "Bool -> Int"],
    [
      "def f(x):\n  match x:\n    case y if y matches Some(z) if z.eq_Int(1): z\n    case _: 2",
      "Option[Int] -> Int",
    ],
    ['x = match 1:\n  case "a": 2\n  case _: 3', "ContextualTypeError 2:8"],
    ["def f(x: Int):\n  match x:\n    case Some(_) | None: 1", "ContextualTypeError 3:10"],
    // A polymorphic value stays polymorphic when it is matched.
    ["x = match []:\n  case [y, *_]: Some(y)\n  case []: None", "forall a. Option[a]"],
    [
      'id: forall a. Option[a -> a] = Some(y -> y)\nx = match id:\n  case Some(f): (f(1), f("a"))\n  case None: (2, "b")',
      "(Int, String)",
    ],
  ]);
});

describe("the common type of branches", () => {
  testRows([
    ['x = 1 if True else "a"', "NotUnifiable 1:20"],
    ['x: Int = 1 if True else "a"', "ContextualTypeError 1:25"],
    ["x = if 1: 2\nelse: 3", "NotUnifiable 1:8"],
    // The branch with the most general type does not have to come first.
    [
      "id: Option[forall a. a -> a] = Some(y -> y)\ninc: Option[Int -> Int] = None\nx = b -> id if b else inc",
      "Bool -> Option[Int -> Int]",
    ],
    [
      "id: Option[forall a. a -> a] = Some(y -> y)\ninc: Option[Int -> Int] = None\nx = b -> inc if b else id",
      "Bool -> Option[Int -> Int]",
    ],
  ]);
});

describe("existential types", () => {
  const existentialDeclaration = "enum Shown[r]:\n  Pack[b](value: b, show: b -> r)\n";
  testRows([
    [`${existentialDeclaration}x = Pack`, "forall a, b. (a, a -> b) -> Shown[b]"],
    [`${existentialDeclaration}x = Pack(1, int_to_String)`, "Shown[String]"],
    [
      `${existentialDeclaration}x = [Pack(1, int_to_String), Pack("a", s -> s)]`,
      "List[Shown[String]]",
    ],
    [
      `${existentialDeclaration}f = s -> match s:\n  case Pack(v, show): show(v)`,
      "forall a. Shown[a] -> a",
    ],
    // A value of the hidden type can be returned as an existential, although callers cannot use it.
    [
      `${existentialDeclaration}f = s -> match s:\n  case Pack(v, _): v`,
      "forall a. Shown[a] -> exists b. b",
    ],
    [
      `${existentialDeclaration}f = s -> match s:\n  case Pack(v, show): (v, show)`,
      "forall a. Shown[a] -> exists b. (b, b -> a)",
    ],
    // Each branch closes its own hidden type, so the branches agree.
    [
      "enum Two:\n  A[a](value: a)\n  B[b](value: b)\nf = t -> match t:\n  case A(v): v\n  case B(v): v",
      "Two -> exists a. a",
    ],
    // The scrutinee's hidden type cannot escape into a type that the match is checked against.
    [
      "struct Box[a](get: a)\nx: exists a. Box[a] = Box(1)\ny = (xs -> [*xs])(match x:\n  case Box(v): [v])",
      "HiddenTypeEscapes 4:17",
    ],
    // Each match on an existential opens a distinct type, even for the same value.
    [
      `${existentialDeclaration}f = (s, t) -> match (s, t):\n  case (Pack(v, _), Pack(_, show)): show(v)`,
      "ContextualTypeError 4:42",
    ],
    [
      `${existentialDeclaration}def open(s):\n  match s:\n    case Pack(v, show): (v, show)\ndef f(s, t):\n  (v, _) = open(s)\n  (_, show) = open(t)\n  show(v)`,
      "ContextualTypeError 9:8",
    ],
    // The item type is created outside the match on `s`, so the type that `s` hides would escape into it.
    [
      `${existentialDeclaration}f = (b, s) -> (match b:\n  case _: xs -> [*xs])(match s:\n  case Pack(v, _): [v])`,
      "HiddenTypeEscapes 5:21",
    ],
    // The hidden type may depend on the argument, so the `exists` cannot move outside the function type.
    [
      `${existentialDeclaration}f = g -> s -> match s:\n  case Pack(v, _): g(v)`,
      "HiddenTypeEscapes 4:22",
    ],
    ["struct Box[a](get: a)\nx: exists a. Box[a] = Box(1)", "exists a. Box[a]"],
    ["struct Box[a](get: a)\nx: exists a. Box[a] = Box(1)\ny: Box[Int] = x", "NotUnifiable 3:15"],
    [
      'struct Box[a](get: a)\nx: List[exists a. Box[a]] = [Box(1), Box("a")]',
      "List[exists a. Box[a]]",
    ],
    ['struct Box[a](get: a)\nx = b -> (Box(1) if b else Box("a"))', "NotUnifiable 2:28"],
    [
      'struct Box[a](get: a)\ndef f(b) -> exists a. Box[a]:\n  if b: Box(1)\n  else: Box("a")',
      "Bool -> exists a. Box[a]",
    ],
    ["struct Box[a](get: a)\nx: exists a. Box[a] = Box(1)\ny = [x, x]", "List[exists a. Box[a]]"],
    [
      "struct Box[a](get: a)\nxs: List[exists a. Box[a]] = []\nn = xs.map_List(b -> match b:\n  case Box(v): Some(v))",
      "List[exists a. Option[a]]",
    ],
  ]);
});

describe("inferred types of lists and dicts", () => {
  testRows([
    ["x = []", "forall a. List[a]"],
    ["x = [1, *[2]]", "List[Int]"],
    ["x = [1, *2]", "ContextualTypeError 1:10"],
    ['x = [1, "a", 2]', "ContextualTypeError 1:9"],
    ["x = [y for y in [1, 2] if y.eq_Int(1)]", "List[Int]"],
    ["x = [y -> y, add(1, 1)]", "ContextualTypeError 1:14"],
    ['x = {"a": 1}', "Dict[String, Int]"],
  ]);
});

describe("kinds in expressions", () => {
  testRows([
    ["external x: List", "KindExpectedType 1:1"],
    ["x: List = []", "KindExpectedType 1:4"],
    ["x: Int[String] = 1", "KindCannotTyApply 1:4"],
    ["f = (x: Option[List]) -> 1", "KindInvalidApply 1:6"],
    ["def f[g: +* -> *](x: g[Int]) -> g[Int]: x\nx = f([1])", "List[Int]"],
    [
      "struct Inv[a: *](get: a -> a)\ndef f[g: +* -> *](x: g[Int]) -> g[Int]: x\nx = f(Inv(y -> y))",
      "KindMismatch 3:7",
    ],
    [
      "struct Inv[a: *](get: a -> a)\ndef f[g: * -> *](x: g[Int]) -> g[Int]: x\nx = f(Inv(y -> y))",
      "Inv[Int]",
    ],
    [
      "struct Fun[f: * -> *](map: forall a, b. (f[a], a -> b) -> f[b])\nx = Fun(map_List)",
      "Fun[List]",
    ],
  ]);
});

describe("type errors", () => {
  testRows([
    ["x = add(1)", "ArityMismatch 1:5"],
    ["x = 1.add()", "ArityMismatch 1:7"],
    ["x = Some(1, 2)", "ConstructorArityMismatch 1:5"],
    [`f = g -> g(${Array.from({ length: 33 }, () => "1").join(", ")})`, "ArityTooLarge 1:10"],
    ["f = x -> x(x)", "UnexpectedMeta 1:10"],
    ["x = 1(2)", "NotUnifiable 1:5"],
    ["x = [1].map_List((a, b) -> a)", "ArityMismatch 1:18"],
    // Errors are reported for every argument, branch, binding and value, not only the first.
    ['x = add("a", "b")', "ContextualTypeError 1:9, ContextualTypeError 1:14"],
    ['x: Int = "a"\ny: String = 1', "NotUnifiable 1:10, NotUnifiable 2:13"],
    ['x = (\n  a: Int = "a"\n  b: String = 1\n  (a, b)\n)', "NotUnifiable 2:12, NotUnifiable 3:15"],
    // A value that depends on an invalid value gets no error, unless the invalid value has a type annotation.
    ['x = add(1, "a")\ny = concat_String(x)', "ContextualTypeError 1:12"],
    ['x: Int = "a"\ny = concat_String(x)', "NotUnifiable 1:10, ContextualTypeError 2:19"],
  ]);
});

test("a type error message states the actual type, the expected type and the reason", () => {
  const rows: readonly (readonly [string, string])[] = [
    ['x: Int = "a"', "Expected `Int` because of the type annotation, but found `String`."],
    ['x = add(1, "a")', "Argument 2 of `add` must have type `Int`, but found `String`."],
    ["x = if 1: 2\nelse: 3", "A condition must have type `Bool`, but found `Int`."],
    ['x = [1, "a"]', "Item 2 of this list must have type `Int`, but found `String`."],
    [
      'def f(x) -> Int:\n  match x:\n    case _: "a"',
      "This branch has type `String`, but the `match` must have type `Int` because of its annotation.",
    ],
    ["x: Int = Some(1)", "Use `match` to handle `Some(x)` and `None`"],
    ["x: Option[Int] = 1", "Wrap it with `Some(...)`."],
    ["f = x -> x(x)", "Cannot construct an infinite type"],
    ["f: forall a. a -> a = x -> 1", "it works only when `a` is `Int`"],
    [`x = "\${1}"`, "An interpolated value must have type `String`, but found `Int`."],
    ["x = {1: 2}", "A key of this dict must have type `String`, but found `Int`."],
    ['x = {"a": 1, "b": "c"}', "A value of this dict must have type `String`, but found `Int`."],
    ["x = [y for y in 1]", "The source of a comprehension must have type"],
    [
      `x = "\${1 if True else 'a'}"`,
      "This branch has type `Int`, but the `if` must have type `String`, as an interpolated value.",
    ],
    [
      "struct Foo(a: Int)\nx = Foo(match 1: case _: Some(1))",
      "This branch has type `Option[Int]`, but the `match` must have type `Int`, as the argument of `Foo`.",
    ],
    [
      "x = 1(2)",
      "This value is called with 1 argument, but its type `Int` is not a function type.",
    ],
    ['x: (Int, Int) = (1, "a")', "The mismatch is between `String` and `Int`."],
    ["f = (x: Int -> Int) -> (x: Int -> String)", "The mismatch is between `Int` and `String`."],
    [
      "f = (x: List[(Int, String)]) -> (x: List[(Int, Int)])",
      "The mismatch is between `String` and `Int`.",
    ],
    ["def f(x: a) -> a: 1", "`a` is a type variable"],
    ["x = add(1)", "`add` takes 2 arguments, but is called with 1."],
    ["external x: List", "`List` is not a value type: it needs 1 type argument."],
  ];
  for (const [source, messagePart] of rows) {
    const [problem] = findProblems(source);
    expect(problem?.message, source).toContain(messagePart);
  }
});
