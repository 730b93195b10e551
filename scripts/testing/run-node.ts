import { spawn } from "node:child_process";
import { once } from "node:events";
import { killOnExit } from "@receipts/disk/cleanup-on-exit.ts";
import { root } from "../common/paths.ts";

/** Runs Vitest once, and returns its exit code. */
export function runVitest(args: readonly string[]): Promise<number> {
  const colorArgs = process.stdout.isTTY ? [] : ["--no-color"];
  return runNode(["node_modules/vitest/vitest.mjs", "run", ...args, ...colorArgs]);
}

/** Runs a script in the repository's root, on this terminal, and returns its exit code. */
export async function runNode(args: readonly string[]): Promise<number> {
  const child = spawn(process.execPath, args, { cwd: root, stdio: "inherit" });
  killOnExit(child, "TERM");
  const [code] = await once(child, "close");
  return code ?? 1;
}
