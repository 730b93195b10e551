import { runInMemory } from "@receipts/command-line/run-in-memory.ts";
import { expect, test } from "vitest";
import { shellProgram } from "../shell-commands.ts";

const linted = "package A\nexport x\nexposes B\nx = 1\n";

test.for([
  "check",
  "test",
  "eval A::x",
  "admit --batch input.json",
  "admit --batch input.json --database postgres:///shop --table t --key-column k --balance-column b",
  "interleave --scenario input.json",
])("yichus %s names --warn only if nothing but lints stop it", async (command) => {
  const run = (text: string) => {
    const files = [
      { name: "a.bosatsu", text },
      { name: "input.json", text: "[]" },
    ];
    return runInMemory(shellProgram, { args: [...command.split(" "), "a.bosatsu"], files }, {});
  };
  expect(await run(linted)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining("pass --warn"),
  });
  expect(await run(`${linted}y = z\n`)).toMatchObject({
    exitCode: 2,
    stderr: expect.not.stringContaining("--warn"),
  });
});
