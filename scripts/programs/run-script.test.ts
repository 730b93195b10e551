import { spawnSync } from "node:child_process";
import {
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { bundleProgram } from "./bundle.ts";
import { prepareBytecode } from "./prepare-bytecode.ts";

const directory = mkdtempSync(join(tmpdir(), "run-script-"));
beforeAll(async () => {
  await bundleProgram("yichus", directory);
});
afterAll(() => rmSync(directory, { recursive: true }));

/** Runs a command that must succeed, and returns the bytecode files in the named cache. */
function runWithCache(cache: string, env: Record<string, string> = {}): string[] {
  const result = spawnSync(process.execPath, [join(directory, "yichus.mjs"), "eval", '("é", ∞)'], {
    env: { NODE_COMPILE_CACHE: join(directory, cache), ...env },
    encoding: "utf8",
  });
  expect(result).toMatchObject({ status: 0, stdout: '("é", ∞)\n', stderr: "" });
  return globSync(join(directory, cache, "*", "*.cjs.eval"));
}

test("the bytecode cache is written on the first run, and rewritten only when it is damaged", () => {
  const [file = ""] = runWithCache("used");
  const { mtimeMs } = statSync(file);
  runWithCache("used");
  expect(statSync(file).mtimeMs).toBe(mtimeMs);
  for (const damaged of [readFileSync(file).fill(0xff, 1000, 9000), Buffer.alloc(0)]) {
    writeFileSync(file, damaged);
    runWithCache("used");
    expect(readFileSync(file).equals(damaged)).toBe(false);
  }
});

test("a bytecode cache that cannot be written does not fail the command", () => {
  const [file = ""] = runWithCache("blocked");
  rmSync(file);
  mkdirSync(file);
  runWithCache("blocked");
});

test.each<Record<string, string>>([
  { NODE_DISABLE_COMPILE_CACHE: "1" },
  { NODE_OPTIONS: "--enable-source-maps" },
])("no bytecode is written with %o", (env) => {
  expect(runWithCache("unused", env)).toEqual([]);
});

test("prepareBytecode writes the bytecode for sandboxed runs next to the script", async () => {
  await prepareBytecode(directory);
  const [script] = globSync(join(directory, "*.cjs"));
  expect(globSync(join(directory, "*.bytecode"))).toEqual([`${script}.bytecode`]);
});
