import { expect, test } from "vitest";
import { runYichus } from "./yichus.testing.ts";

const shop = `package Shop

from Yichus/IO import IO, pure

export (Price(), total, twice, traced, huge, action, last)
exposes Yichus/IO

struct Price(name: String, cents: Int)

total = Price("tea", 300)

def twice(n: Int) -> Int: add(n, n)

traced = trace("twice", twice(4))

huge = shift_left_Int(1, 1000000000000)

action: IO[Int] = pure(1)

last = 1

last = (last, "one")
`;

/** Runs `yichus eval` on one in-memory source file in a directory named `@`. */
async function run(text: string, ...args: readonly string[]) {
  const { written: _, ...output } = await runYichus({ "@/a.bosatsu": text }, "eval", ...args, "@");
  return output;
}

test.for([
  ["Shop::total", 'Price("tea", 300)\n'],
  ["Shop::twice", "<function>\n"],
  ["Shop::action", "<IO>\n"],
  ["Shop::last", '(1, "one")\n'],
  ["Shop", '(1, "one")\n'],
  ["Bosatsu/Predef::string_Order", "Order(<function>)\n"],
] as const)("eval %s prints %s", async ([name, out]) => {
  expect(await run(shop, name)).toEqual({ out, error: "", status: 0 });
});

test("eval --format json prints the value as JSON", async () => {
  const out = '{\n  "name": "tea",\n  "cents": "300"\n}\n';
  expect(await run(shop, "Shop::total", "--format", "json")).toEqual({ out, error: "", status: 0 });
});

test("eval prints trace messages to standard error", async () => {
  expect(await run(shop, "Shop::traced")).toEqual({ out: "8\n", error: "twice: 8\n", status: 0 });
});

test.for([
  [["Shap"], "Package Shap was not found. Did you mean `Shop`?"],
  [
    ["Shop::sum"],
    "Shop has no value sum. Its values are `total`, `twice`, `traced`, `huge`, `action` and `last`.",
  ],
  [["Yichus/IO"], "Yichus/IO has no values."],
  [["Shop::twice", "--format", "json"], "The value: cannot represent a function in JSON."],
  [
    ["Shop::huge"],
    "Shop::huge: a number, string or list became too large: Maximum BigInt size exceeded.",
  ],
] as const)("eval %s fails with: %s", async ([args, error]) => {
  expect(await run(shop, ...args)).toEqual({ out: "", error: `${error}\n`, status: 2 });
});

test("--steps limits evaluation, and reports when the limit is exceeded", async () => {
  const body =
    "def sum(n: Int) -> Int:\n  recur n:\n    case _ if cmp_Int(n, 0) matches GT: add(n, sum(n.sub(1)))\n    case _: 0\n";
  const source = `package A\n\n${body}\nmain = sum(100)\n`;
  expect(await run(source, "A", "--steps", "101")).toEqual({
    out: "5050\n",
    error: "",
    status: 0,
  });
  expect(await run(source, "A", "--steps", "100")).toEqual({
    out: "",
    error: "A: the program takes more than 100 steps.\n",
    status: 2,
  });
});

test("eval prints the problems and no value when the package does not compile", async () => {
  const { out, error, status } = await run("package A\n\nmain = nope\n", "A");
  expect({ out, status }).toEqual({ out: "", status: 2 });
  expect(error).toContain("@/a.bosatsu:3:8: VarNotInScope");
});

test("a lint fails the command unless --warn is passed", async () => {
  const linted = "package A\n\nunused = 1\n\nmain = 2\n";
  expect((await run(linted, "A")).status).toBe(2);
  const { out, error, status } = await run(linted, "A", "--warn");
  expect({ out, status }).toEqual({ out: "2\n", status: 0 });
  expect(error).toContain("UnusedLets");
});

test("eval fails when a package declares an external function that the runtime does not implement", async () => {
  const source = "package A\nexternal def ask(n: Int) -> Int\nx = ask(1)\n";
  expect(await run(source, "A::x")).toEqual({
    out: "",
    error: "No host implementation is available for A::ask.\n",
    status: 2,
  });
});

test("eval suggests the full package name when given only its last segment", async () => {
  const deep = "package Deep/Down/Below\nx = 1\n";
  expect((await run(deep, "Below")).error).toBe(
    "Package Below was not found. Did you mean `Deep/Down/Below`?\n",
  );
});

test("eval does not list a package's values in the error for an unknown value when there are many", async () => {
  const names = Array.from({ length: 20 }, (_, index) => `value${index}`);
  const text = `package A\nexport ${names.join(", ")}\n${names.map((it) => `${it} = 1\n`).join("")}`;
  expect((await run(text, "A::other")).error).toBe("A has no value other.\n");
});

test.each([
  ["add(1, 2)", [], "3\n"],
  ["True", [], "True\n"],
  ["secret.add(total)", ["a.bosatsu"], "5\n"],
])("the expression %s with sources %s prints its value", async (expression, paths, out) => {
  const files = { "a.bosatsu": "package A\nexport total\nsecret = 2\ntotal = 3\n" };
  expect(await runYichus(files, "eval", expression, ...paths)).toMatchObject({ out, status: 0 });
});

test("eval does not report the requested value or its dependencies as unused, but reports other unused values", async () => {
  const files = { "a.bosatsu": "package D\na = 1\nb = a\nc = 2\nd = 3\n" };
  const { status, error } = await runYichus(files, "eval", "D::b", "a.bosatsu");
  expect(status).toBe(2);
  expect(error.match(/^a.*$/gm)).toEqual(["a.bosatsu:4:1: UnusedLets (lint)"]);
  const used = { "a.bosatsu": "package D\na = 1\nb = 2\n" };
  expect(await runYichus(used, "eval", "D::a", "a.bosatsu")).toMatchObject({ out: "1\n" });
});

test("--numbers writes integers as JSON numbers instead of strings", async () => {
  const args = ["eval", "[1, 2]", "--format", "json"];
  expect((await runYichus({}, ...args)).out).toBe('[\n  "1",\n  "2"\n]\n');
  expect((await runYichus({}, ...args, "--numbers")).out).toBe("[\n  1,\n  2\n]\n");
});
