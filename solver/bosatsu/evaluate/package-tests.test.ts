import { expect, test } from "vitest";
import { compile } from "../compile.ts";
import type { Value } from "../tree/value.ts";
import { createLibraryExternals } from "./externals.ts";
import { type PackageTestOutcome, testPackage } from "./package-tests.ts";
import { flattenTest } from "./test-lines.ts";

const silentHost = { write: () => undefined, read: () => new Uint8Array(0) };

/** Compiles a package with this body, together with any other packages, and runs its tests. Lints are ignored. */
function runPackageTests(body: string, ...others: readonly string[]): PackageTestOutcome {
  const text = `package Tested\nfrom Bosatsu/Prog import ProgTest, pure, raise_error\n${body}\n`;
  const sources = [text, ...others].map((each, index) => ({
    path: `${index}.bosatsu`,
    text: each,
  }));
  const { packages } = compile(sources, { lints: "warn" });
  const checkedPackage = packages.find(({ resolved }) => resolved.name === "Tested");
  if (checkedPackage === undefined) throw new Error(`this does not compile:\n${text}`);
  return testPackage(checkedPackage, packages, {
    externals: createLibraryExternals(() => {}),
    prog: silentHost,
  });
}

/** Returns each assertion's message, prefixed with `-` if the assertion failed. */
function getAssertionMessages(outcome: PackageTestOutcome): readonly string[] {
  if (outcome.tag !== "tested") throw new Error(JSON.stringify(outcome));
  return outcome.lines.flatMap((line) =>
    line.tag === "assertion" ? [`${line.passed ? "" : "-"}${line.message}`] : [],
  );
}

test.each([
  ["the last Test", 'a = Assertion(True, "a")\nb = Assertion(True, "b")\nc = 1', ["b"]],
  [
    "the last Test, whatever its name",
    'tests = Assertion(True, "a")\nx = Assertion(False, "x")',
    ["-x"],
  ],
  ["a value whose type is an alias of Test", 'type T = Test\nt: T = Assertion(True, "t")', ["t"]],
  [
    "the last Test, not a later list of tests",
    't = Assertion(True, "t")\nmore = [Assertion(True, "m")]',
    ["t"],
  ],
  ["a ProgTest", 'p = ProgTest(_ -> pure(Assertion(True, "p")))', ["p"]],
  [
    "a ProgTest defined after a Test",
    't = Assertion(True, "t")\np = ProgTest(_ -> pure(t))',
    ["t"],
  ],
  [
    "the last ProgTest",
    'p = ProgTest(_ -> pure(Assertion(True, "p")))\nq = ProgTest(_ -> pure(Assertion(True, "q")))',
    ["q"],
  ],
  [
    "a ProgTest, called with an empty argument list",
    'p = ProgTest(args -> pure(Assertion(args matches [], "none")))',
    ["none"],
  ],
])("the value that is run as a package's test is %s", (_, body, expected) => {
  expect(getAssertionMessages(runPackageTests(body))).toEqual(expected);
});

test("a package without a Test is untested", () => {
  expect(runPackageTests("x = 1").tag).toBe("untested");
});

test("a Test defined after a ProgTest is an error, because it would never run", () => {
  const body = 'p = ProgTest(_ -> pure(Assertion(True, "p")))\nt = Assertion(True, "t")';
  expect(runPackageTests(body)).toEqual({
    tag: "error",
    package: "Tested",
    message: "the Test t would not run, because it is defined after the ProgTest p",
  });
});

test("an uncaught error in a test program counts as a failure", () => {
  // The real Bosatsu/Prog cannot raise an error inside a ProgTest, whose error type is universally quantified. This
  // replacement can.
  const prog = `package Bosatsu/Prog
export Prog, pure, raise_error, ProgTest()
external struct Prog[err: +*, res: +*]
external def pure[err, res](result: res) -> Prog[err, res]
external def raise_error[any, err, res](error: any) -> Prog[err, res]
struct ProgTest(test_fn: List[String] -> forall err. Prog[err, Test])`;
  expect(
    getAssertionMessages(runPackageTests('p = ProgTest(_ -> raise_error("no"))', prog)),
  ).toEqual(["-Tested::p failed with an uncaught error"]);
});

test("flattenTest handles suites nested deeper than the JavaScript stack allows", () => {
  let nested: Value = [0, true, "innermost"];
  for (let depth = 0; depth < 50_000; depth += 1) nested = [1, "suite", [1, nested, [0]]];
  const lines = flattenTest(nested);
  expect(lines.length).toBe(50_001);
  expect(lines[0]).toEqual({ tag: "suite", depth: 0, name: "suite", passed: 1, failed: 0 });
  expect(lines.at(-1)).toMatchObject({ tag: "assertion", depth: 50_000 });
});

test("an oversized number is reported as an error of the run, not a crash", () => {
  const body = 't = Assertion(eq_Int(shift_left_Int(1, 1.shift_left_Int(40)), 0), "huge")';
  expect(runPackageTests(body)).toMatchObject({ tag: "error", package: "Tested" });
});
