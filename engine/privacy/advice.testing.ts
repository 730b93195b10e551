import { execFileSync } from "node:child_process";
import { expect } from "vitest";
import { runReceipts } from "../command-line.testing.ts";
import { root } from "../project.ts";

/** Runs the first command that follows a `label` in a report, as a shell parses it. Expects success, and returns its output. */
export async function followAdvice(report: string, label = ""): Promise<string> {
  const pattern = new RegExp(
    `${RegExp.escape(label)}.*?(printf .*? && )?npx --no -- receipts ([^\`\\n]*)`,
  );
  const [, preparation, command = ""] = pattern.exec(report) ?? [];
  expect(command, report).not.toBe("");
  if (preparation) execFileSync("sh", ["-c", `${preparation}true`], { cwd: root });
  const words = execFileSync("sh", ["-c", `printf '%s\\0' ${command}`], { encoding: "utf8" });
  const { status, output } = await runReceipts(root, words.split("\0").slice(0, -1));
  expect(status, `${command}\n${output}`).toBe(0);
  return output;
}
