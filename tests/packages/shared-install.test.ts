import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runOrReuseInstall } from "./shared-install.ts";

type Files = Readonly<Record<string, string | undefined>>;

/** Installs in a new directory, and then adds a build's cache. Returns the entries that the install gave. */
async function install(files: Files, script: string, entry: string): Promise<readonly string[]> {
  const directory = mkdtempSync(path.join(tmpdir(), "shared-install-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const [name, text] of Object.entries(files))
    if (text !== undefined) writeFileSync(path.join(directory, name), text);
  const packages = path.join(directory, "node_modules");
  await runOrReuseInstall(directory, script, async () => {
    mkdirSync(path.join(packages, entry), { recursive: true });
    return "";
  });
  const entries = readdirSync(packages);
  mkdirSync(path.join(packages, ".astro"));
  return entries;
}

test.for<[string, "first" | "second", Files, string?]>([
  ["another post", "first", { "post.md": "" }],
  ["another lock file", "second", { "package-lock.json": "other" }],
  ["another package.json", "second", { "package.json": "other" }],
  ["another archive", "second", { "a.tgz": "other" }],
  ["no archive", "second", { "a.tgz": undefined }],
  ["its own npm settings", "second", { ".npmrc": "" }],
  ["another command", "second", {}, "npm install --no-save"],
])(
  "a second clone with %s has the packages of the %s install",
  async ([, expected, changes, script = "npm ci"]) => {
    const files = { "package.json": "", "package-lock.json": "", "a.tgz": "" };
    await install(files, "npm ci", "first");
    expect(await install({ ...files, ...changes }, script, "second")).toEqual([expected]);
  },
);
