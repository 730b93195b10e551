import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { inRoot } from "./paths.ts";

test("a script that crashes exits with code 3, even while it has work pending", () => {
  const source = `
    import { runAsScript } from "./scripts/common/run-command.ts";
    const run = () => {
      setTimeout(() => console.log("still running"), 5000);
      throw new Error("crashed");
    };
    await runAsScript({ name: "crash", description: "", operands: {}, flags: {}, commands: [], run });`;
  const result = spawnSync(process.execPath, ["--input-type=module", "--eval", source], {
    cwd: inRoot(),
    encoding: "utf8",
  });
  expect(result).toMatchObject({
    status: 3,
    stdout: "",
    stderr: expect.stringContaining("crashed"),
  });
});
