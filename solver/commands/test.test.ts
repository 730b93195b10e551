import { runInMemory } from "@receipts/command-line/run-in-memory.ts";
import { expect, test } from "vitest";
import { yichus } from "../command-line.ts";
import { runYichus } from "./yichus.testing.ts";

/** Runs `yichus test` on in-memory files in a directory named `@`. */
async function run(files: Readonly<Record<string, string>>, ...args: readonly string[]) {
  const fileEntries = Object.entries(files).map(([name, text]) => [`@/${name}`, text]);
  return runYichus(Object.fromEntries(fileEntries), "test", "@", ...args);
}

/** Runs the tests, and returns the output and exit status. */
async function runForOutput(files: Readonly<Record<string, string>>, ...args: readonly string[]) {
  const { written: _, ...output } = await run(files, ...args);
  return output;
}

const passingPackage = `package Good
test = TestSuite("outer", [
  Assertion(True, "one"),
  TestSuite("inner", [Assertion(eq_Int(1.add(1), 2), "two"), Assertion(True, "three")]),
])
`;

const failingPackage = `package Bad
tests = TestSuite("sums", [
  Assertion(eq_Int(1.add(1), 3), "one and one"),
  TestSuite("more", [Assertion(True, "fine"), Assertion(False, "not \\"fine\\"")]),
])
`;

const withoutTests = "package Plain\nexport x\nx = 1\n";

test("exits with 0 and prints a tree with counts when all assertions pass", async () => {
  expect(
    await runForOutput({ "good.bosatsu": passingPackage, "plain.bosatsu": withoutTests }),
  ).toEqual({
    out: `Good: 3 passed
  outer: 3 passed
    inner: 2 passed
1 package, 3 passed; 1 package without tests
`,
    error: "",
    status: 0,
  });
});

test("exits with 1, lists each failed assertion under its suite, and runs the remaining tests", async () => {
  expect(
    await runForOutput({ "good.bosatsu": passingPackage, "bad.bosatsu": failingPackage }),
  ).toEqual({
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

test("--format json reports the counts and failures of each package", async () => {
  const { out, status } = await run(
    { "bad.bosatsu": failingPackage, "plain.bosatsu": withoutTests },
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

test("--result writes every suite with its counts, and the packages without tests", async () => {
  const files = {
    "good.bosatsu": passingPackage,
    "bad.bosatsu": failingPackage,
    "plain.bosatsu": withoutTests,
  };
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

test("the test command writes no result file when there are no tests", async () => {
  const { status, written } = await run({ "plain.bosatsu": withoutTests }, "--result", "r.json");
  expect({ status, written }).toEqual({ status: 2, written: {} });
});

test("runs no tests, prints the problems and exits with 2 when compilation fails", async () => {
  const broken = "package Broken\nx = nope\n";
  const { out, error, status } = await run({
    "good.bosatsu": passingPackage,
    "broken.bosatsu": broken,
  });
  expect({ out, status }).toEqual({ out: "", status: 2 });
  expect(error).toContain("@/broken.bosatsu:2:5: VarNotInScope");
});

test("lints fail the run unless --warn is given", async () => {
  const unused = `${passingPackage}def f(x): 1\n_ = f\n`;
  expect((await run({ "a.bosatsu": unused })).status).toBe(2);
  const { error, status } = await run({ "a.bosatsu": unused }, "--warn");
  expect(status).toBe(0);
  expect(error).toContain("UnusedLet");
});

test("exits with 2 when no package has tests", async () => {
  const { error, status } = await run({ "plain.bosatsu": withoutTests });
  expect({ error, status }).toEqual({
    error: "No tests found: no package has a value of type Test or ProgTest.\n",
    status: 2,
  });
});

test("a test's output and traces go to standard error", async () => {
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
  expect(await runForOutput({ "prints.bosatsu": prog })).toEqual({
    out: "Prints: 1 passed\n1 package, 1 passed\n",
    error: 'héllo, world\nseen: #0(true, "printed")\n',
    status: 0,
  });
});

test("exits with 2 when a package's tests cannot finish, but still runs the other packages", async () => {
  const packageWithMissingExternal = `package Hostless
external def ask(n: Int) -> Bool
test = Assertion(ask(1), "asked")
`;
  expect(
    await runForOutput({
      "good.bosatsu": passingPackage,
      "hostless.bosatsu": packageWithMissingExternal,
    }),
  ).toEqual({
    out: `Good: 3 passed
  outer: 3 passed
    inner: 2 passed
1 package, 3 passed
`,
    error: "Hostless: no implementation is available for the external Hostless::ask.\n",
    status: 2,
  });
});

test("rejects a package that replaces a library package and declares a built-in function with a different type", async () => {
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

test("exits with 2 when a file cannot be read", async () => {
  const { error, status } = await run({}, "nowhere.bosatsu");
  expect(status).toBe(2);
  expect(error).toContain("nowhere.bosatsu: no such file or directory.");
});

const twoPackages = {
  "one.bosatsu": 'package Shop/One\ntest = Assertion(True, "one")\n',
  "two.bosatsu": 'package Shop/Two\ntest = Assertion(False, "two")\n',
};

test("--filter runs only the packages whose name contains the text", async () => {
  const { out, status } = await runYichus(
    twoPackages,
    "test",
    "--filter",
    "One",
    ...Object.keys(twoPackages),
  );
  expect({ out, status }).toEqual({
    out: "Shop/One: 1 passed\n1 package, 1 passed\n",
    status: 0,
  });
});

test("--format json also reports compile errors as JSON", async () => {
  const files = { "a.bosatsu": "package A\ntest = nope\n" };
  const { out, status } = await runYichus(files, "test", "--format", "json", "a.bosatsu");
  expect(status).toBe(2);
  expect(JSON.parse(out).diagnostics).toMatchObject([
    { code: "VarNotInScope", line: 2, column: 8 },
  ]);
});

test("on a terminal, the test command prints each package as it finishes, with its duration and the source line of each failure", async () => {
  const manyFailuresPackage = `package Often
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
    { name: "good.bosatsu", text: passingPackage },
    { name: "often.bosatsu", text: manyFailuresPackage },
  ];
  let clock = 0;
  const interactiveClock = () => {
    clock += 600;
    return clock;
  };
  const args = ["test", "good.bosatsu", "often.bosatsu"];
  const { stdout, exitCode } = await runInMemory(yichus, { args, files }, { interactiveClock });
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
