import { memoryFiles } from "@receipts/command-line/memory-files.ts";
import { expect, test } from "vitest";
import { readSources } from "./sources.ts";
import { yichusOver } from "./yichus.testing.ts";

async function run(files: Readonly<Record<string, string>>, ...words: readonly string[]) {
  const named = Object.entries(files).map(([name, text]) => [`@/${name}`, text]);
  const { written: _, ...said } = await yichusOver(Object.fromEntries(named), "check", ...words);
  return said;
}

const sound = "package A\nexport x\nx = 1\n";

test("a clean folder: status 0 and one line", async () => {
  const folder = { "a.bosatsu": sound, "deep/b.bosatsu": "package B\nx = 1\n" };
  expect(await run(folder, "@")).toEqual({
    out: "2 of 2 packages without errors, 0 errors, 0 lints\n",
    error: "",
    status: 0,
  });
});

test("an error: status 2, its place on standard error", async () => {
  const folder = { "a.bosatsu": "package A\nexport x\nx = nope\n" };
  const { out, error, status } = await run(folder, "@/a.bosatsu");
  expect({ out, status }).toEqual({ out: "", status: 2 });
  expect(error).toBe(`@/a.bosatsu:3:5: VarNotInScope
Cannot find name \`nope\`.

  3 | x = nope
    |     ^^^^

0 of 1 package without errors, 1 error, 0 lints
`);
});

test("importers of a package with errors say so in one line", async () => {
  const folder = {
    "a.bosatsu": "package A\nexport x\nx = nope\n",
    "b.bosatsu": "package B\nfrom A import x\nexport y\ny = x\n",
    "c.bosatsu": "package C\nfrom B import y\nz = y\n",
  };
  const { error } = await run(folder, "@");
  expect(error.split("\n").filter((line) => line.includes("ImportHasErrors"))).toEqual([
    "@/b.bosatsu:2:6: ImportHasErrors: Not checked, because the imported package `A` has errors.",
    "@/c.bosatsu:2:6: ImportHasErrors: Not checked, because the imported package `B` has errors.",
  ]);
});

test("importers of a file that does not parse are not told that it is unknown", async () => {
  const folder = {
    "a.bosatsu": "package A\nexport x\nx = = 1\n",
    "b.bosatsu": "package B\nfrom A import x\ny = x\n",
  };
  const { out } = await run(folder, "@", "--format", "json");
  const codes = [...out.matchAll(/"code": "(\w+)"/g)].map(([, code]) => code);
  expect(codes).toEqual(["ParseFailure", "ImportHasErrors"]);
});

test("json: one object on standard output", async () => {
  const folder = { "a.bosatsu": "package A\nexport y\ny = nope\n" };
  const { out, error, status } = await run(folder, "@/a.bosatsu", "--format=json");
  expect({ error, status }).toEqual({ error: "", status: 2 });
  expect(JSON.parse(out)).toEqual({
    diagnostics: [
      {
        code: "VarNotInScope",
        file: "@/a.bosatsu",
        line: 3,
        column: 5,
        region: { start: 23, end: 27 },
        message: "Cannot find name `nope`.",
        hint: null,
      },
    ],
  });
});

test("json of a clean package: no diagnostics; columns and regions count UTF-16 code units", async () => {
  const folder = {
    "a.bosatsu": sound,
    "b.bosatsu": 'package B\nexport y\ny = concat_String(["🌱", 1])\n',
  };
  expect(JSON.parse((await run(folder, "@/a.bosatsu", "--format=json")).out)).toEqual({
    diagnostics: [],
  });
  const { out } = await run(folder, "@/b.bosatsu", "--format=json");
  expect(JSON.parse(out).diagnostics).toMatchObject([
    { line: 3, column: 26, region: { start: 44, end: 45 } },
  ]);
});

test("a lint fails the check, and with --warn it does not", async () => {
  const folder = { "a.bosatsu": "package A\nexport x\nexposes B\nx = 1\n" };
  expect((await run(folder, "@")).status).toBe(2);
  const warned = await run(folder, "@", "--warn");
  expect(warned.status).toBe(0);
  expect(warned.error).toContain("a.bosatsu:3:1: ExposesMismatch (lint)");
});

test("what cannot be read is said for each path, with status 2", async () => {
  expect(await run({ "empty/x.txt": "" }, "@/none", "@/empty")).toEqual({
    out: "",
    error: [
      "@/none: no such file or directory.",
      "@/empty: this directory contains no .bosatsu files.",
      "",
    ].join("\n"),
    status: 2,
  });
});

test("sources: sorted by code unit, each once, hidden folders left out", () => {
  const names = ["b", "B", "a/z", ".git/x", "node_modules/y"].map((name) => `@/${name}.bosatsu`);
  const files = memoryFiles([...names, "@/notes.txt"].map((name) => ({ name, text: "" })));
  const reading = readSources(files, ["@/", "@/./b.bosatsu"]);
  if (!reading.ok) throw new Error(reading.faults.join());
  const read = reading.sources.map(({ path }) => path);
  expect(read).toEqual(["@/B.bosatsu", "@/a/z.bosatsu", "@/b.bosatsu"]);
});
