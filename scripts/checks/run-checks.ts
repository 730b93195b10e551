import { spawn } from "node:child_process";
import { inRoot } from "../common/paths.ts";
import { type Check, resolveTool } from "./static-checks.ts";

/** Further checks wait, because each type check needs much memory. */
const runningChecksMax = 2;

type CheckResult = { readonly output: string; readonly failure: string | undefined };

/**
 * Runs checks side by side, and starts none after a failure. Prints each one's output in one piece when it ends, and
 * finally names those that failed. Returns whether all passed.
 */
export async function runChecks(
  checks: readonly Check[],
  print: (line: string) => void,
): Promise<boolean> {
  const waiting = checks.values();
  const failures: string[] = [];
  const runWaitingChecks = async () => {
    for (const check of waiting) {
      if (failures.length > 0) return;
      const { output, failure } = await runCheck(check);
      const command = check.join(" ");
      print(`> ${command}\n${output}`.trimEnd());
      if (failure !== undefined) failures.push(`Failed (${failure}): ${command}`);
    }
  };
  await Promise.all(Array.from({ length: runningChecksMax }, runWaitingChecks));
  for (const failure of failures) print(failure);
  return failures.length === 0;
}

function runCheck([tool, ...args]: Check): Promise<CheckResult> {
  const child = spawn(resolveTool(tool), args, {
    cwd: inRoot(),
    stdio: ["ignore", "pipe", "pipe"],
    env: { ...process.env, ASTRO_TELEMETRY_DISABLED: "1" },
  });
  const chunks: string[] = [];
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding("utf8").on("data", (chunk: string) => chunks.push(chunk));
  return new Promise((resolve) => {
    child.on("error", ({ message }) => resolve({ output: message, failure: "could not start" }));
    child.on("close", (code, signal) => {
      const failure = code === 0 ? undefined : (signal ?? `exit code ${code}`);
      resolve({ output: chunks.join(""), failure });
    });
  });
}
