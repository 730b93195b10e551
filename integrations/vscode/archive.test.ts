import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import path from "node:path";
import { unzipSync } from "fflate";
import { afterAll, beforeAll, expect, test } from "vitest";
import { packExtension } from "./archive.ts";
import self from "./package.json" with { type: "json" };
import { createVscode } from "./vscode-api.testing.ts";

type Extension = { activate(): Promise<void>; deactivate(): Promise<void> };

const root = mkdtempSync(path.join(realpathSync(tmpdir()), "vsix-"));
let packedFiles: readonly string[] = [];

function write(name: string, content: string | Uint8Array): string {
  const file = path.join(root, name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, content);
  return file;
}

/** Loads the unpacked extension as VS Code does, with `api` as its `vscode` module. */
function loadExtension(api: object): Extension {
  const main = path.join(root, "extension", self.main);
  const load = createRequire(main);
  write("node_modules/vscode/index.js", "exports.provide = (api) => { module.exports = api; };");
  load("vscode").provide(api);
  return load(main);
}

beforeAll(async () => {
  const entries = Object.entries(unzipSync(await packExtension()));
  packedFiles = entries.map(([name, content]) => write(name, content));
});

afterAll(() => rmSync(root, { recursive: true }));

test("the archive contains every file that the extension's manifest names", () => {
  const { languages, grammars } = self.contributes;
  const referencedFiles = [
    self.main,
    ...languages.map((it) => it.configuration),
    ...grammars.map((it) => it.path),
  ];
  for (const file of referencedFiles)
    expect(packedFiles).toContain(path.join(root, "extension", file));
});

test("the extension's README is the editor manual, without relative links", () => {
  const readme = readFileSync(path.join(root, "extension", "README.md"), "utf8");
  expect(readme).toMatch(/^# Bosatsu in your editor\n/);
  expect(readme).not.toMatch(/\]\((?!https?:|#)/);
});

test("the packed extension starts its server through vscode-languageclient, shows diagnostics and renames", async () => {
  const text = "package Lib\nexport price\nunused = 4\nprice = 3\n";
  const lib = write("project/lib.bosatsu", text);
  const use = write(
    "project/use.bosatsu",
    "package Use\r\nfrom Lib import price\r\nexport total\r\n\r\ntotal = price\r\n",
  );
  const editor = createVscode(path.dirname(lib), lib, text);
  const extension = loadExtension(editor.api);
  await extension.activate();
  try {
    await expect
      .poll(() => editor.diagnostics.get(lib))
      .toEqual([expect.stringContaining("`unused`")]);
    expect(editor.watchedPatterns).toEqual(["**/*.bosatsu"]);
    expect(await editor.rename(3, 1, "cost")).toEqual({
      [lib]: ["1:7-1:12 cost", "3:0-3:5 cost"],
      [use]: ["1:16-1:21 cost", "4:8-4:13 cost"],
    });
    expect(editor.errors).toEqual([]);
  } finally {
    await extension.deactivate();
  }
});
