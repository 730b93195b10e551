import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect, test } from "vitest";
import { admit, check, evaluate, inspect, interleave, verifyCertificate } from "yichus";

// Tests the public API as users import it: by package name.

const demoDirectory = new URL("../content/demos/admission/", import.meta.url);
const readDemoFile = (path: string) => ({
  path,
  text: readFileSync(new URL(path, demoDirectory), "utf8"),
});
const sources = ["ledger.bosatsu", "ledger.spec.bosatsu", "ledger_handlers.bosatsu"].map(
  readDemoFile,
);
const transfer = (id: string, amount: number | bigint | string) => ({
  id,
  operation: "transfer",
  input: { source: "A", target: "B", amount },
});

// tests/packages/packages.test.ts type-checks this example against the published types.
test("the example in docs/admit/services.md prints the documented output", () => {
  mkdirSync("build", { recursive: true });
  const directory = mkdtempSync("build/yichus-door-");
  try {
    const readme = readFileSync("docs/admit/services.md", "utf8");
    const example = join(directory, "example.ts");
    writeFileSync(
      example,
      /## Without a database[\s\S]*?```ts\n([\s\S]*?)```/.exec(readme)?.[1] ?? "",
    );
    const { stdout, stderr } = spawnSync(process.execPath, [resolve(example)], {
      cwd: "content/demos/admission",
      encoding: "utf8",
    });
    expect(stderr).toBe("");
    const outputLines = stdout.split("\n");
    expect(outputLines).toEqual([
      "rent admitted ",
      expect.stringMatching(/^gift deferred gift is /),
      "",
    ]);
    for (const line of ["rent admitted", "gift deferred"]) expect(readme).toContain(`\`${line}\``);
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
});

const validSource = { path: "a.bosatsu", text: "package A\nexport x\nx = 1\n" };
const sourceWithLint = {
  path: "b.bosatsu",
  text: "package B\nfrom A import x\ny = (\n  z = x\n  1)\n",
};

test("check returns problems as data, and fails on a lint unless the lints option is set to warn", async () => {
  const { ok, problems } = await check([validSource, sourceWithLint]);
  expect(problems).toMatchObject([
    {
      code: "UnusedLet",
      severity: "lint",
      place: { path: "b.bosatsu", line: 4, column: 3, start: 34, end: 39 },
    },
  ]);
  expect(ok).toBe(false);
  expect((await check([validSource, sourceWithLint], { lints: "warn" })).ok).toBe(true);
  expect(await check([validSource])).toEqual({ ok: true, problems: [] });
});

test.each([
  ["x = 1.add(2)", { ok: true, text: "3", json: '"3"', traced: [] }],
  ['x = trace("seen", (1, True))', { ok: true, text: "(1, True)", traced: ["seen: #0(1, true)"] }],
  ["def x(n: Int) -> Int: n", { ok: true, text: "<function>", json: undefined }],
  ["x = nope", { ok: false, problems: [{ code: "VarNotInScope", place: { line: 3 } }] }],
  ["y = 1", { ok: false, problems: [{ code: "NoSuchValue", place: undefined }] }],
  ["x = range(10000).foldl_List(0, add)", { ok: false, problems: [{ code: "NoValue" }] }],
])("evaluate returns the value or the problems for the source %s", async (text, outcome) => {
  const source = { path: "a.bosatsu", text: `package A\n\n${text}\n` };
  const result = await evaluate([source], "A::x", { lints: "warn", stepsMax: 5000 });
  expect(result).toMatchObject(outcome);
});

test("evaluate lets an expression use the names that the last source file defines", async () => {
  expect(await evaluate([validSource], "x.add(2)")).toMatchObject({ ok: true, text: "3" });
});

test("admit returns the admitted ids, the reason for each other verdict, the deferred queue and a result that can be verified", async () => {
  const stages: string[] = [];
  const result = await admit({
    sources,
    batch: [transfer("all", 200n), transfer("more", "1"), transfer("none", 0)],
    carried: { path: "queue.json", text: '{"schema": "yichus.deferred/1", "operations": []}' },
    onStage: (stage) => stages.push(stage),
  });
  if (!result.ok) throw new Error(result.printed);
  expect(stages).toEqual(["compile", "read", "decide", "replay", "result"]);
  expect(result).toMatchObject({ isClean: true, admitted: ["all"], problems: [] });
  expect(result.decisions.map(({ id, verdict, reasons }) => [id, verdict, reasons[0]])).toEqual([
    ["all", "admitted", undefined],
    ["more", "deferred", expect.stringContaining("more is deferred by")],
    ["none", "refused", expect.stringContaining("an amount above 0")],
  ]);
  expect(JSON.parse(result.waiting ?? "").operations).toMatchObject([{ id: "more", age: 1 }]);
  expect(structuredClone(result)).toEqual(result);

  expect(await verifyCertificate(result.document)).toMatchObject({ ok: true });
  const changed = result.document.replace('"final": "0"', '"final": "1"');
  expect(await verifyCertificate(changed)).toMatchObject({ ok: false, found: "1", expected: "0" });
  for (const text of ["{", "{}"]) {
    expect(await verifyCertificate(text)).toMatchObject({ ok: false, pointer: "" });
  }
});

test("admit reports the location of an error in a source or in the batch", async () => {
  const edited = sources.map(({ path, text }) => ({
    path,
    text: text.replace("pure(True)", "pure(Tru)"),
  }));
  const { problems } = await admit({ sources: edited, batch: [] });
  expect(problems[0]).toMatchObject({
    severity: "error",
    place: { path: "ledger_handlers.bosatsu" },
  });
  const batch = readDemoFile("batch-sample.json");
  for (const [from, to, expectedText] of [
    ['"amount": "30"', '"amount": "x"', '"x"'],
    ['"id": "t2"', '"id": "t1"', '"t1"'],
    ['"source": "A"', '"source" "A"', '"'],
  ] as const) {
    const text = batch.text.replace(from, to);
    const failure = await admit({ sources, batch: { ...batch, text } });
    const [{ place } = { place: undefined }] = failure.problems;
    expect([failure.ok, place?.path]).toEqual([false, batch.path]);
    expect(text.slice(place?.start, place?.end)).toBe(expectedText);
  }
});

const slowSource = {
  path: "slow.bosatsu",
  text: `package Slow
from Yichus/IO import IO, bind, cell, pure, read, write
from Yichus/Interleaving import Property, Sometimes
export (slow, properties)
exposes (Yichus/IO, Yichus/Interleaving)
n = cell("n", 0)
def slow(by: Int) -> IO[Unit]: n.write(range(by).foldl_List(0, add))
properties: List[Property] = [Sometimes("it moves", n.read().bind(x -> pure(x.eq_Int(199990000))))]
`,
};

test("interleave accepts a scenario as data, and stops at the step limit or on cancellation", async () => {
  const scenario = { operations: [{ id: "a", operation: "slow", input: "20000" }] };
  const request = { sources: [slowSource], scenario };
  const result = await interleave(request);
  expect(result).toMatchObject({
    ok: true,
    properties: [{ name: "it moves", verdict: "holds", schedule: ["a"] }],
    problems: [],
  });
  for (const [limits, message] of [
    [{ stepsMax: 5000 }, "more than 5000 steps"],
    [{ cancelled: () => true }, "cancelled"],
  ] as const) {
    const { ok, problems } = await interleave({ ...request, ...limits });
    expect([ok, problems[0]?.code]).toEqual([false, "TooLarge"]);
    expect(problems[0]?.message).toContain(message);
  }
});

test("inspect returns the type of a name, even in a file with problems", async () => {
  expect(await inspect([validSource, sourceWithLint], "b.bosatsu", 38)).toMatchObject({
    name: "x",
    type: "Int",
  });
});

test("admit accepts a JSON rules file instead of Bosatsu sources, and returns errors in it as problems", async () => {
  const limits = { quota: { atLeast: 0 } };
  const text = JSON.stringify({ operations: { call: { takes: ["user"] } }, limits, newKeys: 1 });
  const batch = ["a", "b"].map((id) => ({ id, operation: "call", input: { user: "ann" } }));
  expect(await admit({ sources: [{ path: "rules.json", text }], batch })).toMatchObject({
    admitted: ["a"],
    document: expect.stringContaining('"handlers": "none"'),
  });
  expect(await admit({ sources: [{ path: "rules.json", text: "{}" }], batch })).toMatchObject({
    ok: false,
    problems: [{ message: expect.stringContaining("rules.json: at /operations") }],
  });
});
