import { spawn } from "node:child_process";
import { expect, onTestFinished, test } from "vitest";
import { watchSession } from "./computing.ts";

/** Starts a shell script in a session of its own, and returns the id of that session. */
function startSession(script: string): number {
  const { pid } = spawn("/bin/sh", ["-c", script], { detached: true, stdio: "ignore" });
  if (pid === undefined) throw new Error("the shell did not start");
  onTestFinished(() => void process.kill(-pid, "SIGKILL"));
  return pid;
}

test.for([
  ["/proc", true],
  ["ps", false],
] as const)("%s tells a session whose child computes from one that sleeps", async ([, hasProc]) => {
  const busy = watchSession(startSession("(while :; do :; done) & wait"), hasProc);
  const idle = watchSession(startSession("sleep 1000 & wait"), hasProc);
  await expect.poll(idle).toBe(false);
  await expect.poll(busy).toBe(true);
});
