import { runOverFiles } from "@receipts/command-line/run-over-files.ts";
import { expect, test } from "vitest";
import { yichus } from "../command-line.ts";
import { yichusOver } from "./yichus.testing.ts";

async function run(files: Readonly<Record<string, string>>, ...words: readonly string[]) {
  const named = Object.entries(files).map(([name, text]) => [`@/${name}`, text]);
  return yichusOver(Object.fromEntries(named), "test", "@", ...words);
}

/** What it says and how it ends. */
async function saidBy(files: Readonly<Record<string, string>>, ...words: readonly string[]) {
  const { written: _, ...said } = await run(files, ...words);
  return said;
}

const good = `package Good
test = TestSuite("outer", [
  Assertion(True, "one"),
  TestSuite("inner", [Assertion(eq_Int(1.add(1), 2), "two"), Assertion(True, "three")]),
])
`;

const bad = `package Bad
tests = TestSuite("sums", [
  Assertion(eq_Int(1.add(1), 3), "one and one"),
  TestSuite("more", [Assertion(True, "fine"), Assertion(False, "not \\"fine\\"")]),
])
`;

const plain = "package Plain\nexport x\nx = 1\n";

test("all hold: status 0, and a tree with counts", async () => {
  expect(await saidBy({ "good.bosatsu": good, "plain.bosatsu": plain })).toEqual({
    out: `Good: 3 passed
  outer: 3 passed
    inner: 2 passed
1 package, 3 passed; 1 package without tests
`,
    error: "",
    status: 0,
  });
});

test("one does not: status 1, and where it stands; nothing stops at it", async () => {
  expect(await saidBy({ "good.bosatsu": good, "bad.bosatsu": bad })).toEqual({
    out: `Bad: 1 passed, 2 failed
  sums: 1 passed, 2 failed
    failed: one and one
    more: 1 passed, 1 failed
      failed: not "fine"
Good: 3 passed
  outer: 3 passed
    inner: 2 passed
2 packages, 4 passed, 2 failed
`,
    error: "",
    status: 1,
  });
});

test("the same as JSON", async () => {
  const { out, status } = await run(
    { "bad.bosatsu": bad, "plain.bosatsu": plain },
    "--format",
    "json",
  );
  expect(status).toBe(1);
  expect(JSON.parse(out)).toEqual({
    packages: [
      {
        package: "Bad",
        passed: 1,
        failed: 2,
        failures: [
          { suites: ["sums"], message: "one and one" },
          { suites: ["sums", "more"], message: 'not "fine"' },
        ],
      },
    ],
  });
});

test("the result as a document: every suite with its counts, and packages without tests", async () => {
  const files = { "good.bosatsu": good, "bad.bosatsu": bad, "plain.bosatsu": plain };
  const { status, written } = await run(files, "--result", "r.json");
  expect(status).toBe(1);
  expect(JSON.parse(written["r.json"] ?? "")).toEqual({
    schema: "yichus.tests/1",
    passed: 4,
    failed: 2,
    packages: [
      {
        package: "Bad",
        passed: 1,
        failed: 2,
        suites: [
          { depth: 0, name: "sums", passed: 1, failed: 2 },
          { depth: 1, name: "more", passed: 1, failed: 1 },
        ],
        failures: [
          { suites: ["sums"], message: "one and one" },
          { suites: ["sums", "more"], message: 'not "fine"' },
        ],
      },
      {
        package: "Good",
        passed: 3,
        failed: 0,
        suites: [
          { depth: 0, name: "outer", passed: 3, failed: 0 },
          { depth: 1, name: "inner", passed: 2, failed: 0 },
        ],
        failures: [],
      },
    ],
    untested: ["Plain"],
  });
});

test("no result is written when nothing was found out", async () => {
  const { status, written } = await run({ "plain.bosatsu": plain }, "--result", "r.json");
  expect({ status, written }).toEqual({ status: 2, written: {} });
});

test("what does not compile is not run: status 2, its problems on standard error", async () => {
  const broken = "package Broken\nx = nope\n";
  const { out, error, status } = await run({ "good.bosatsu": good, "broken.bosatsu": broken });
  expect({ out, status }).toEqual({ out: "", status: 2 });
  expect(error).toContain("@/broken.bosatsu:2:5: VarNotInScope");
});

test("lints fail the run unless --warn is given", async () => {
  const unused = `${good}def f(x): 1\n_ = f\n`;
  expect((await run({ "a.bosatsu": unused })).status).toBe(2);
  const { error, status } = await run({ "a.bosatsu": unused }, "--warn");
  expect(status).toBe(0);
  expect(error).toContain("UnusedLet");
});

test("no tests at all: status 2, since nothing was found out", async () => {
  const { error, status } = await run({ "plain.bosatsu": plain });
  expect({ error, status }).toEqual({
    error: "No tests found: no package has a value of type Test or ProgTest.\n",
    status: 2,
  });
});

test("what a program prints and traces goes to standard error", async () => {
  const prog = `package Prints
from Bosatsu/Prog import ProgTest, await, ignore_err, pure
from Bosatsu/IO/Bytes import from_List_Int
from Bosatsu/IO/Core import stdout, write_bytes
from Bosatsu/IO/Error import IOError
from Bosatsu/IO/Std import print, println
test = ProgTest(_ -> ignore_err((
  _ <- await(print("h"))
  _ <- await(write_bytes(stdout, from_List_Int([0xc3])))
  _ <- await(write_bytes(stdout, from_List_Int([0xa9])))
  _ <- await(print("llo, "))
  _ <- await(println("world"))
  pure(trace("seen", Assertion(True, "printed")))
), Assertion(False, "an error")))
`;
  expect(await saidBy({ "prints.bosatsu": prog })).toEqual({
    out: "Prints: 1 passed\n1 package, 1 passed\n",
    error: 'héllo, world\nseen: #0(true, "printed")\n',
    status: 0,
  });
});

test("tests that cannot be run to their end: status 2, but the others are run", async () => {
  const hostless = `package Hostless
external def ask(n: Int) -> Bool
test = Assertion(ask(1), "asked")
`;
  expect(await saidBy({ "good.bosatsu": good, "hostless.bosatsu": hostless })).toEqual({
    out: `Good: 3 passed
  outer: 3 passed
    inner: 2 passed
1 package, 3 passed
`,
    error: "Hostless: no implementation is available for the external Hostless::ask.\n",
    status: 2,
  });
});

test("a package in place of one of the library, with another type for what its host does", async () => {
  const int64 = `package Bosatsu/Num/Int64
external struct Int64
external def int64_to_Int(value: Int64) -> String
test = Assertion(True, "fine")
`;
  expect(await run({ "int64.bosatsu": int64 }, "--warn")).toMatchObject({
    out: "",
    error: "The host implementation has a different type for Bosatsu/Num/Int64::int64_to_Int.\n",
    status: 2,
  });
});

test("files that cannot be read: status 2", async () => {
  const { error, status } = await run({}, "nowhere.bosatsu");
  expect(status).toBe(2);
  expect(error).toContain("nowhere.bosatsu: no such file or directory.");
});

const two = {
  "one.bosatsu": 'package Shop/One\ntest = Assertion(True, "one")\n',
  "two.bosatsu": 'package Shop/Two\ntest = Assertion(False, "two")\n',
};

test("--filter runs the packages whose name has the text in it", async () => {
  const { out, status } = await yichusOver(two, "test", "--filter", "One", ...Object.keys(two));
  expect({ out, status }).toEqual({
    out: "Shop/One: 1 passed\n1 package, 1 passed\n",
    status: 0,
  });
});

test("problems of sources are data too where data is asked for", async () => {
  const files = { "a.bosatsu": "package A\ntest = nope\n" };
  const { out, status } = await yichusOver(files, "test", "--format", "json", "a.bosatsu");
  expect(status).toBe(2);
  expect(JSON.parse(out).diagnostics).toMatchObject([
    { code: "VarNotInScope", line: 2, column: 8 },
  ]);
});

test("who watches sees each package as it comes, with times and the lines of what failed", async () => {
  const often = `package Often
# Says "once" too.
def same(a: Int, b: Int) -> Test:
  Assertion(eq_Int(a, b), "\${int_to_String(a)} is \${int_to_String(b)}")
def named(message: String) -> Test: Assertion(False, message)
def alone() -> Test:
  Assertion(False, "alone")
test = TestSuite("all", [
  Assertion(False, "once"),
  same(1, 2),
  named(
    "once"
  ),
  alone(),
  *[Assertion(False, concat_String(["again ", int_to_String(n)])) for n in [1, 1, 1]],
  *["handed on"].map_List(named),
])
`;
  const files = [
    { name: "good.bosatsu", text: good },
    { name: "often.bosatsu", text: often },
  ];
  let clock = 0;
  const watched = () => {
    clock += 600;
    return clock;
  };
  const args = ["test", "good.bosatsu", "often.bosatsu"];
  const { stdout, exitCode } = await runOverFiles(yichus, { args, files }, { watched });
  expect({ stdout, exitCode }).toEqual({
    stdout: `Good: 3 passed, 600 ms
  outer: 3 passed
    inner: 2 passed
Often: 0 passed, 8 failed, 600 ms
  all: 0 passed, 8 failed
    failed: once (often.bosatsu:9)
    failed: 1 is 2 (often.bosatsu:10, created at often.bosatsu:4)
    failed: once (often.bosatsu:11, created at often.bosatsu:5)
    failed: alone (often.bosatsu:7)
    failed: again 1 (often.bosatsu:15) (3 times)
    failed: handed on (often.bosatsu:5)
2 packages, 3 passed, 8 failed, 3.0 s
`,
    exitCode: 1,
  });
});
