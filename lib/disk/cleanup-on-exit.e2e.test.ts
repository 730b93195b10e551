import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

const moduleUrlLiteral = JSON.stringify(new URL("./cleanup-on-exit.ts", import.meta.url));

/** Returns whether a process exists and is not a zombie. */
function isAlive(pid: number): boolean {
  try {
    return !/\) [ZX] /.test(readFileSync(`/proc/${pid}/stat`, "utf8"));
  } catch {
    return false;
  }
}

test.for(["KILL", "QUIT", "TERM"])(
  "killOnExit terminates a suspended child process with SIG%s after its parent is killed",
  async (signal) => {
    // The child handles the signal, as a server does, so it must be resumed before it can exit.
    const script = `import { spawn } from "node:child_process";
      import { once } from "node:events";
      import { readFileSync, writeSync } from "node:fs";
      import { killOnExit } from ${moduleUrlLiteral};
      const shell = "trap exit QUIT TERM; echo; while :; do sleep 0.1; done";
      const child = spawn("sh", ["-c", shell], { detached: true });
      killOnExit(child, "${signal}");
      await once(child.stdout, "data");
      child.kill("SIGSTOP");
      while (!/\\) T /.test(readFileSync("/proc/" + child.pid + "/stat", "utf8")));
      writeSync(1, String(child.pid));
      process.kill(process.pid, "SIGKILL");`;
    const parent = spawnSync(process.execPath, ["--input-type=module", "-e", script], {
      encoding: "utf8",
    });
    expect(parent.signal, parent.stderr).toBe("SIGKILL");
    await expect.poll(() => isAlive(Number(parent.stdout))).toBe(false);
  },
);
