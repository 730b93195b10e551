import { execFile } from "node:child_process";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { nightly } from "../../tests/support/nightly.ts";
import { manifestPath } from "../project.ts";
import { newProject, read } from "../runs/discovery/project.testing.ts";
import { findWorkingTracer } from "../runs/execution/tracing/strace.ts";

const receipts = path.resolve(import.meta.dirname, "../receipts.mjs");
const add = `"${process.execPath}" "${receipts}" add demo/a --`;

async function expectOutcome(script: string, exitCode: number, message: string): Promise<void> {
  newProject({ list: "first\nsecond\n" });
  const result = await new Promise((resolve) =>
    execFile("sh", ["-c", script], (error, stdout, stderr) =>
      resolve([error?.code ?? 0, stdout + stderr]),
    ),
  );
  expect(result).toEqual([exitCode, expect.stringContaining(message)]);
  expect(read(manifestPath).includes("demo/a")).toBe(exitCode === 0);
}

describe("add with standard input", () => {
  test.for([
    ...nightly(["from a file", `${add} cat < list`, 2, "sh -c"]),
    [
      "from a pipe, which the command reads only because it is one",
      `echo 1 | ${add} /usr/bin/python3 -ISc 'import os, stat; stat.S_ISFIFO(os.fstat(0).st_mode) and os.read(0, 9)'`,
      2,
      "sh -c",
    ],
    ["whose size the command checks", `${add} sh -c 'test -s /dev/stdin || :' < list`, 2, "sh -c"],
    ["and no tracer", `RECEIPTS_TRACE=0 ${add} true < list`, 2, "sh -c"],
    ["from a shell's idle pipe", `mkfifo ../idle; ${add} cat <> ../idle`, 0, "sent nothing yet"],
    ["that a parent process keeps open", `${add} cat`, 0, "accept demo/a"],
    ...nightly(["from an empty pipe", `: | ${add} cat`, 0, "accept demo/a"]),
  ] as const)("%s", ([, script, exitCode, message]) => expectOutcome(script, exitCode, message));

  const loop = `{ read -r name; ${add} sh -c 'cat list | wc -l' && echo "left: $(cat)"; }`;
  test
    .skipIf(findWorkingTracer() === undefined)
    .for([...nightly(["a file", `${loop} < list`]), ["a pipe", `cat list | ${loop}`]] as const)(
    "from %s that the command ignores leaves the rest to the loop",
    ([, script]) => expectOutcome(script, 0, "left: second"),
  );
});
