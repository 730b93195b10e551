import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import path from "node:path";
import { expect, onTestFinished } from "vitest";
import { root } from "../../project.ts";

/** Runs `accept` in a pseudo-terminal, in which the author types `input`. */
export function acceptAtTerminal(input: string, flags = "") {
  return spawnSync("script", listArguments(flags), { ...getOptions(), input, encoding: "utf8" });
}

/** Runs `accept` in a pseudo-terminal. At its question, the author makes an edit, and then answers yes. */
export async function acceptAfterEdit(edit: () => void, flags = "") {
  const child = spawn("script", listArguments(flags), getOptions());
  onTestFinished(() => void child.kill());
  const closed = once(child, "close");
  let stdout = "";
  child.stdout.on("data", (chunk) => {
    stdout += chunk;
  });
  await expect.poll(() => stdout).toContain("[y/N]");
  edit();
  child.stdin.write("y\n");
  const [status] = await closed;
  return { status, stdout };
}

function listArguments(flags: string): readonly string[] {
  const command = `"${process.execPath}" "${path.join(import.meta.dirname, "../../main.ts")}" accept ${flags}`;
  return ["--quiet", "--return", "--command", command, "/dev/null"];
}

function getOptions() {
  const { CI: _ci, GITHUB_ACTIONS: _actions, ...env } = process.env;
  return { cwd: root, env };
}
