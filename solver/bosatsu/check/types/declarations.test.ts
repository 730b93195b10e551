import { describe, expect, test } from "vitest";
import { formatKind } from "../../report/kind-text.ts";
import { buildConstructorKind } from "./kind.ts";
import { findProblems, inferStatements } from "./typed.testing.ts";

/** Returns the kind of the last declared type, or the codes and positions of the problems. */
function formatLastKind(declarations: string): string {
  const problems = findProblems(declarations);
  if (problems.length > 0) return problems.map(({ codeAndPosition }) => codeAndPosition).join(", ");
  const last = [...inferStatements(declarations).kinded.types.values()].at(-1);
  return last === undefined ? "no type" : formatKind(buildConstructorKind(last.params));
}

describe("kinds and variances of declared types", () => {
  const rows: readonly (readonly [string, string])[] = [
    ["struct A", "*"],
    ["struct A(x: Int)", "*"],
    ["struct A(x)", "+* -> *"],
    ["struct A[a](x: a -> Int)", "-* -> *"],
    ["struct A[a](x: a -> a)", "* -> *"],
    ["struct A[a](x: (a -> Int) -> Int)", "+* -> *"],
    ["struct A[a](n: Int)", "👻* -> *"],
    ["struct A[a, b](x: (a, b) -> b)", "-* -> * -> *"],
    ["enum A[a]: L, N(left: A[a], value: a, right: A[a])", "+* -> *"],
    ["enum A[a]: L, N(f: a -> Int, rest: A[a])", "-* -> *"],
    ["struct A[a](x: Order[a])", "-* -> *"],
    ["struct A[k, v](x: Dict[k, v])", "* -> +* -> *"],
    ["struct A[a](x: List[Order[a]])", "-* -> *"],
    ["struct A[a](x: forall b. a -> b)", "-* -> *"],
    // An external type has no fields to infer from, so its parameters are invariant unless declared otherwise.
    ["external struct A[a]", "* -> *"],
    ["external struct A[a: +*, b: -*]", "+* -> -* -> *"],
    // A higher-kinded parameter gets the kind that accepts the most types, even if another would give a narrower
    // variance.
    ["struct A(x: f[Int])", "+(* -> *) -> *"],
    ["struct A[f, a](x: f[a])", "+(* -> *) -> * -> *"],
    // Unlisted parameters are ordered by their first occurrence.
    ["struct A(x: f[a])", "+(* -> *) -> * -> *"],
    ["struct A[f: +* -> *, a: +*](x: f[a])", "(+* -> *) -> +* -> *"],
    ["struct A[f](map: forall a, b. (f[a], a -> b) -> f[b])", "(* -> *) -> *"],
    ["enum A[f, a]: Pure(a: a), Roll(more: f[A[f, a]])", "+(+* -> *) -> +* -> *"],
    ["struct A(x: t[List])", "+((* -> *) -> *) -> *"],
    ["struct Fun[f: +* -> *](x: f[Int])\nstruct A[f](x: Fun[f])", "(+* -> *) -> *"],
    // Declared variances are taken as given.
    ["struct A[a: *](x: a)", "* -> *"],
    ["struct A[a: +*](x: a)", "+* -> *"],
    ["struct A[a: 👻*](n: Int)", "👻* -> *"],
    ["enum A[a]: V[b](x: b, f: b -> a)", "+* -> *"],
    ["enum A[a]: V[g](x: g[a])", "* -> *"],
  ];
  test.each(rows)("`%s` has kind %s", (source, kind) => {
    expect(formatLastKind(source)).toBe(kind);
  });
});

describe("invalid type declarations", () => {
  const rows: readonly (readonly [string, string, string])[] = [
    [
      "struct W(f: W -> Int)",
      "KindInferenceError 1:1",
      "`W` refers to itself in a contravariant position",
    ],
    ["struct W(fn: W[a, b] -> a -> b)", "KindInferenceError 1:1", "refers to itself"],
    ["struct W(f: Order[W])", "KindInferenceError 1:1", "refers to itself"],
    [
      "struct I[a: *](x: a)\nstruct W(f: I[W])",
      "KindInferenceError 2:1",
      "in an invariant position",
    ],
    [
      "struct A[a: +*](f: a -> Int)",
      "KindInferenceError 1:1",
      "uses its parameter `a` as contravariant",
    ],
    ["struct A[a: 👻*](x: a)", "KindInferenceError 1:1", "declares it phantom"],
    ["struct A(x: List[List])", "KindInferenceError 1:1", "`List` has kind `* -> *`"],
    ["struct A(x: List)", "KindInferenceError 1:1", "For example `List[Int]`."],
    ["struct A(x: Int[Int])", "KindInferenceError 1:1", "too many type arguments"],
    ["struct A(x: f[f])", "KindInferenceError 1:1", "take itself as an argument"],
    ["struct A(x: f[Int], y: f)", "KindInferenceError 1:1", "kind"],
    [
      "struct F[f: +* -> *](x: f[Int])\nstruct A(x: F[Order])",
      "KindInferenceError 2:1",
      "`Order` has kind `-* -> *`",
    ],
    // A type that depends on an invalid type gets no error of its own.
    ["struct W(f: W -> Int)\nstruct V(w: W, v: List[List])", "KindInferenceError 1:1", "`W`"],
    [
      "struct W(f: W -> Int)\nx = w -> match w:\n  case W(f): f(w)",
      "KindInferenceError 1:1",
      "`W`",
    ],
  ];
  test.each(rows)("`%s` is rejected with %s", (source, location, messagePart) => {
    const problems = findProblems(source);
    expect(problems.map((it) => it.codeAndPosition)).toEqual([location]);
    expect(problems[0]?.message).toContain(messagePart);
  });
});
