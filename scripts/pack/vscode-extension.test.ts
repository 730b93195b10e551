import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import path from "node:path";
import { unzipSync } from "fflate";
import { afterAll, beforeAll, expect, test } from "vitest";
import packageJson from "../../integrations/vscode/package.json" with { type: "json" };
import { createFakeVscode } from "../../integrations/vscode/vscode-api.testing.ts";
import { packExtension } from "./vscode-extension.ts";

type Extension = { activate(): Promise<void>; deactivate(): Promise<void> };

const root = mkdtempSync(path.join(realpathSync(tmpdir()), "vsix-"));
let packedFiles: readonly string[] = [];

function writeTempFile(name: string, content: string | Uint8Array): string {
  const file = path.join(root, name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, content);
  return file;
}

/** Loads the unpacked extension as VS Code does, with `api` as its `vscode` module. */
function loadExtension(api: object): Extension {
  const main = path.join(root, "extension", packageJson.main);
  const requireFromExtension = createRequire(main);
  writeTempFile(
    "node_modules/vscode/index.js",
    "exports.provide = (api) => { module.exports = api; };",
  );
  requireFromExtension("vscode").provide(api);
  return requireFromExtension(main);
}

beforeAll(async () => {
  const entries = Object.entries(unzipSync(await packExtension()));
  packedFiles = entries.map(([name, content]) => writeTempFile(name, content));
});

afterAll(() => rmSync(root, { recursive: true }));

test("the archive contains every file that the extension's manifest names", () => {
  const { languages, grammars } = packageJson.contributes;
  const referencedFiles = [
    packageJson.main,
    ...languages.map((entry) => entry.configuration),
    ...grammars.map((entry) => entry.path),
  ];
  for (const file of referencedFiles)
    expect(packedFiles).toContain(path.join(root, "extension", file));
});

test("the archive has the licences of the packages in its two bundles", () => {
  const notices = readFileSync(path.join(root, "extension", "THIRD-PARTY.txt"), "utf8");
  expect(notices).toMatch(/^vscode-languageclient \d/m);
  expect(notices).toMatch(/^zod \d/m);
});

test("the extension's README is the Bosatsu manual, without relative links", () => {
  const readme = readFileSync(path.join(root, "extension", "README.md"), "utf8");
  expect(readme).toMatch(/^# Bosatsu\n.*\n### VS Code\n/s);
  expect(readme).not.toMatch(/\]\((?!https?:|#)/);
});

test("the packed extension starts its language server and serves diagnostics and renames through vscode-languageclient", async () => {
  const text = "package Lib\nexport price\nunused = 4\nprice = 3\n";
  const libFile = writeTempFile("project/lib.bosatsu", text);
  const consumerFile = writeTempFile(
    "project/use.bosatsu",
    "package Use\r\nfrom Lib import price\r\nexport total\r\n\r\ntotal = price\r\n",
  );
  const editor = createFakeVscode(path.dirname(libFile), libFile, text);
  const extension = loadExtension(editor.api);
  await extension.activate();
  try {
    await expect
      .poll(() => editor.diagnostics.get(libFile))
      .toEqual([expect.stringContaining("`unused`")]);
    expect(editor.watchedPatterns).toEqual(["**/*.bosatsu"]);
    expect(await editor.rename(3, 1, "cost")).toEqual({
      [libFile]: ["1:7-1:12 cost", "3:0-3:5 cost"],
      [consumerFile]: ["1:16-1:21 cost", "4:8-4:13 cost"],
    });
    expect(editor.errors).toEqual([]);
  } finally {
    await extension.deactivate();
  }
});
