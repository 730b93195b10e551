import { spawn } from "node:child_process";
import { once } from "node:events";
import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import { holdOutput } from "./held-output.ts";

// A busy server can learn of a notebook's exit before it reads the reply that releases the notebook.
test.for([6, 1_000_000])("%i bytes of output outlast the exit of their process", async (bytes) => {
  const child = spawn("sh", ["-c", `head -c ${bytes} /dev/zero; printf warning >&2`]);
  holdOutput(child);
  const closed = once(child, "close");
  await once(child, "exit");
  await setImmediate();
  const lengths = { stdout: 0, stderr: 0 };
  for (const name of ["stdout", "stderr"] as const)
    child[name].on("data", (chunk: Buffer) => {
      lengths[name] += chunk.length;
    });
  await closed;
  expect(lengths).toEqual({ stdout: bytes, stderr: "warning".length });
});
