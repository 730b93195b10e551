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

const folder = mkdtempSync(join(tmpdir(), "run-script-"));
beforeAll(async () => {
  await bundleProgram("yichus", folder);
});
afterAll(() => rmSync(folder, { recursive: true }));

/** Runs a command that must succeed, and returns the bytecode files in the named cache. */
function runWith(cache: string, env: Record<string, string> = {}): string[] {
  const ran = spawnSync(process.execPath, [join(folder, "yichus.mjs"), "eval", '("é", ∞)'], {
    env: { NODE_COMPILE_CACHE: join(folder, cache), ...env },
    encoding: "utf8",
  });
  expect(ran).toMatchObject({ status: 0, stdout: '("é", ∞)\n', stderr: "" });
  return globSync(join(folder, cache, "*", "*.cjs.eval"));
}

test("bytecode is written once, and again when it is damaged", () => {
  const [file = ""] = runWith("used");
  const { mtimeMs } = statSync(file);
  runWith("used");
  expect(statSync(file).mtimeMs).toBe(mtimeMs);
  for (const damaged of [readFileSync(file).fill(0xff, 1000, 9000), Buffer.alloc(0)]) {
    writeFileSync(file, damaged);
    runWith("used");
    expect(readFileSync(file).equals(damaged)).toBe(false);
  }
});

test("a cache that cannot be written does not fail the command", () => {
  const [file = ""] = runWith("blocked");
  rmSync(file);
  mkdirSync(file);
  runWith("blocked");
});

test.each<Record<string, string>>([
  { NODE_DISABLE_COMPILE_CACHE: "1" },
  { NODE_OPTIONS: "--enable-source-maps" },
])("no bytecode is written with %o", (env) => {
  expect(runWith("unused", env)).toEqual([]);
});

test("bytecode for sandboxed runs is left beside the script", async () => {
  await prepareBytecode(folder);
  const [script] = globSync(join(folder, "*.cjs"));
  expect(globSync(join(folder, "*.bytecode"))).toEqual([`${script}.bytecode`]);
});
