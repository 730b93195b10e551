import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect, test } from "vitest";
import { admit, check, evaluate, inspect, interleave, verifyCertificate } from "yichus";

// The door as others use it: by the package's name.

const demo = new URL("../content/demos/admission/", import.meta.url);
const read = (path: string) => ({ path, text: readFileSync(new URL(path, demo), "utf8") });
const sources = ["ledger.bosatsu", "ledger.spec.bosatsu", "ledger_handlers.bosatsu"].map(read);
const transfer = (id: string, amount: number | bigint | string) => ({
  id,
  operation: "transfer",
  input: { source: "A", target: "B", amount },
});

// tests/packages/packages.test.ts checks its types, against those that the package ships.
test("the example in docs/admit/library.md prints the documented output", () => {
  mkdirSync("build", { recursive: true });
  const folder = mkdtempSync("build/yichus-door-");
  try {
    const readme = readFileSync("docs/admit/library.md", "utf8");
    const example = join(folder, "example.ts");
    writeFileSync(example, /```ts\n([\s\S]*?)```/.exec(readme)?.[1] ?? "");
    const { stdout, stderr } = spawnSync(process.execPath, [resolve(example)], {
      cwd: "content/demos/admission",
      encoding: "utf8",
    });
    expect(stderr).toBe("");
    const said = stdout.split("\n");
    expect(said).toEqual(["rent admitted ", expect.stringMatching(/^gift deferred gift is /), ""]);
    for (const line of ["rent admitted", "gift deferred"]) expect(readme).toContain(`\`${line}\``);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});

const sound = { path: "a.bosatsu", text: "package A\nexport x\nx = 1\n" };
const faulty = { path: "b.bosatsu", text: "package B\nfrom A import x\ny = (\n  z = x\n  1)\n" };

test("problems are data, with what a lint counts for", async () => {
  const { ok, problems } = await check([sound, faulty]);
  expect(problems).toMatchObject([
    {
      code: "UnusedLet",
      severity: "lint",
      place: { path: "b.bosatsu", line: 4, column: 3, start: 34, end: 39 },
    },
  ]);
  expect(ok).toBe(false);
  expect((await check([sound, faulty], { lints: "warn" })).ok).toBe(true);
  expect(await check([sound])).toEqual({ ok: true, problems: [] });
});

test.each([
  ["x = 1.add(2)", { ok: true, text: "3", json: '"3"', traced: [] }],
  ['x = trace("seen", (1, True))', { ok: true, text: "(1, True)", traced: ["seen: #0(1, true)"] }],
  ["def x(n: Int) -> Int: n", { ok: true, text: "<function>", json: undefined }],
  ["x = nope", { ok: false, problems: [{ code: "VarNotInScope", place: { line: 3 } }] }],
  ["y = 1", { ok: false, problems: [{ code: "NoSuchValue", place: undefined }] }],
  ["x = range(10000).foldl_List(0, add)", { ok: false, problems: [{ code: "NoValue" }] }],
])("evaluate: %s", async (text, outcome) => {
  const source = { path: "a.bosatsu", text: `package A\n\n${text}\n` };
  const found = await evaluate([source], "A::x", { lints: "warn", stepsMax: 5000 });
  expect(found).toMatchObject(outcome);
});

test("evaluate: an expression knows the names of the last source", async () => {
  expect(await evaluate([sound], "x.add(2)")).toMatchObject({ ok: true, text: "3" });
});

test("a batch as data: what is written, why the rest waits, and what it would add up to", async () => {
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

test("a fault is found at its place, in a source or in the batch", async () => {
  const edited = sources.map(({ path, text }) => ({
    path,
    text: text.replace("pure(True)", "pure(Tru)"),
  }));
  const { problems } = await admit({ sources: edited, batch: [] });
  expect(problems[0]).toMatchObject({
    severity: "error",
    place: { path: "ledger_handlers.bosatsu" },
  });
  const batch = read("batch-sample.json");
  for (const [from, to, found] of [
    ['"amount": "30"', '"amount": "x"', '"x"'],
    ['"id": "t2"', '"id": "t1"', '"t1"'],
    ['"source": "A"', '"source" "A"', '"'],
  ] as const) {
    const text = batch.text.replace(from, to);
    const refused = await admit({ sources, batch: { ...batch, text } });
    const [{ place } = { place: undefined }] = refused.problems;
    expect([refused.ok, place?.path]).toEqual([false, batch.path]);
    expect(text.slice(place?.start, place?.end)).toBe(found);
  }
});

const slow = {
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

test("a scenario as data; a program that takes too many steps, or a reader who has had enough", async () => {
  const scenario = { operations: [{ id: "a", operation: "slow", input: "20000" }] };
  const asked = { sources: [slow], scenario };
  const found = await interleave(asked);
  expect(found).toMatchObject({
    ok: true,
    properties: [{ name: "it moves", verdict: "holds", schedule: ["a"] }],
    problems: [],
  });
  for (const [limits, why] of [
    [{ stepsMax: 5000 }, "more than 5000 steps"],
    [{ cancelled: () => true }, "cancelled"],
  ] as const) {
    const { ok, problems } = await interleave({ ...asked, ...limits });
    expect([ok, problems[0]?.code]).toEqual([false, "TooLarge"]);
    expect(problems[0]?.message).toContain(why);
  }
});

test("the type of a name, around errors too", async () => {
  expect(await inspect([sound, faulty], "b.bosatsu", 38)).toMatchObject({ name: "x", type: "Int" });
});

test("admit takes JSON rules, and returns their errors as problems", async () => {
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
