import { createMemoryFiles } from "@receipts/command-line/memory-files.ts";
import { expect, test } from "vitest";
import { readSources } from "./sources.ts";
import { runYichus } from "./yichus.testing.ts";

/** Runs `yichus check` on in-memory files in a directory named `@`. */
async function run(files: Readonly<Record<string, string>>, ...args: readonly string[]) {
  const fileEntries = Object.entries(files).map(([name, text]) => [`@/${name}`, text]);
  const { written: _, ...output } = await runYichus(
    Object.fromEntries(fileEntries),
    "check",
    ...args,
  );
  return output;
}

const validSource = "package A\nexport x\nx = 1\n";

test("check exits with 0 and prints one summary line for a directory without problems", async () => {
  const sources = { "a.bosatsu": validSource, "deep/b.bosatsu": "package B\nx = 1\n" };
  expect(await run(sources, "@")).toEqual({
    out: "2 of 2 packages without errors, 0 errors, 0 lints\n",
    error: "",
    status: 0,
  });
});

test("check exits with 2 and prints the location to standard error when a source has an error", async () => {
  const sources = { "a.bosatsu": "package A\nexport x\nx = nope\n" };
  const { out, error, status } = await run(sources, "@/a.bosatsu");
  expect({ out, status }).toEqual({ out: "", status: 2 });
  expect(error).toBe(`@/a.bosatsu:3:5: VarNotInScope
Cannot find name \`nope\`.

  3 | x = nope
    |     ^^^^

0 of 1 package without errors, 1 error, 0 lints
`);
});

test("check prints a one-line diagnostic for each package that imports a package with errors", async () => {
  const sources = {
    "a.bosatsu": "package A\nexport x\nx = nope\n",
    "b.bosatsu": "package B\nfrom A import x\nexport y\ny = x\n",
    "c.bosatsu": "package C\nfrom B import y\nz = y\n",
  };
  const { error } = await run(sources, "@");
  expect(error.split("\n").filter((line) => line.includes("ImportHasErrors"))).toEqual([
    "@/b.bosatsu:2:6: ImportHasErrors: Not checked, because the imported package `A` has errors.",
    "@/c.bosatsu:2:6: ImportHasErrors: Not checked, because the imported package `B` has errors.",
  ]);
});

test("importers of a file that does not parse get ImportHasErrors, not an unknown package error", async () => {
  const sources = {
    "a.bosatsu": "package A\nexport x\nx = = 1\n",
    "b.bosatsu": "package B\nfrom A import x\ny = x\n",
  };
  const { out } = await run(sources, "@", "--format", "json");
  const codes = [...out.matchAll(/"code": "(\w+)"/g)].map(([, code]) => code);
  expect(codes).toEqual(["ParseFailure", "ImportHasErrors"]);
});

test("check --format json prints the diagnostics as one object to standard output", async () => {
  const sources = { "a.bosatsu": "package A\nexport y\ny = nope\n" };
  const { out, error, status } = await run(sources, "@/a.bosatsu", "--format=json");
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

test("--format json lists no diagnostics for a clean package, and counts positions in UTF-16 code units", async () => {
  const sources = {
    "a.bosatsu": validSource,
    "b.bosatsu": 'package B\nexport y\ny = concat_String(["🌱", 1])\n',
  };
  expect(JSON.parse((await run(sources, "@/a.bosatsu", "--format=json")).out)).toEqual({
    diagnostics: [],
  });
  const { out } = await run(sources, "@/b.bosatsu", "--format=json");
  expect(JSON.parse(out).diagnostics).toMatchObject([
    { line: 3, column: 26, region: { start: 44, end: 45 } },
  ]);
});

test("a lint fails the check unless --warn is passed", async () => {
  const sources = { "a.bosatsu": "package A\nexport x\nexposes B\nx = 1\n" };
  expect((await run(sources, "@")).status).toBe(2);
  const warned = await run(sources, "@", "--warn");
  expect(warned.status).toBe(0);
  expect(warned.error).toContain("a.bosatsu:3:1: ExposesMismatch (lint)");
});

test("check reports each unreadable path and exits with 2", async () => {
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

test("readSources sorts by code unit, drops duplicates and skips hidden directories", () => {
  const names = ["b", "B", "a/z", ".git/x", "node_modules/y"].map((name) => `@/${name}.bosatsu`);
  const files = createMemoryFiles([...names, "@/notes.txt"].map((name) => ({ name, text: "" })));
  const loaded = readSources(files, ["@/", "@/./b.bosatsu"]);
  if (!loaded.ok) throw new Error(loaded.error.join());
  const read = loaded.value.map(({ path }) => path);
  expect(read).toEqual(["@/B.bosatsu", "@/a/z.bosatsu", "@/b.bosatsu"]);
});
