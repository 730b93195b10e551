import { spawnSync } from "node:child_process";
import { expect } from "vitest";
import { newProject } from "./runs/discovery/project.testing.ts";

export const config = { "receipts.config.mjs": 'export const codeBlocks = ["posts"];' };

/** Returns a post whose second cell starts in line 7. */
export const notebook = (code: string, language = "sh") =>
  `---\nreceipt: birds\n---\n${["true", code, "true"].map((it) => `~~~{${language}}\n${it}\n~~~\n`).join("")}`;

/** Runs `receipts` with a limit on its memory, beyond the 512 MB that Node reserves for compiled code. */
export function runCapped(megabytes: number, ...args: string[]) {
  const command = [process.execPath, `${import.meta.dirname}/main.ts`, ...args];
  const limit = `--data=${(512 + megabytes) * 2 ** 20}`;
  const { CI: _ci, GITHUB_ACTIONS: _actions, ...env } = process.env;
  const { status, stdout, stderr } = spawnSync("prlimit", [limit, ...command], { env });
  return { status, output: `${stdout}${stderr}` };
}

/** Checks that accept refuses a notebook whose second cell never stops printing. */
export function expectFloodRefused([language, code]: readonly [string, string]): void {
  newProject({ ...config, "posts/a.mdx": notebook(code, language) });
  const { status, output } = runCapped(1100, "accept");
  expect(output).toMatch(/a\.mdx:7: .*birds printed more than 536,870,888 bytes/);
  expect(status).toBe(1);
}
