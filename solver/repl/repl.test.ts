import { spawnSync } from "node:child_process";
import path from "node:path";
import { expect, test } from "vitest";

const program = path.join(import.meta.dirname, "../main.ts");

test("the REPL evaluates lines piped to it, and prints errors to standard error", () => {
  const input = "x = 2\nx.mul(21)\n:type x\nnope\n:quit\nx\n";
  const { stdout, stderr, status } = spawnSync(process.execPath, [program, "repl"], {
    input,
    encoding: "utf8",
  });
  expect({ stdout, status }).toEqual({ stdout: "42: Int\nInt\n", status: 0 });
  expect(stderr).toContain("Cannot find name `nope`.");
});
