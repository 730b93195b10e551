import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runChecks } from "./run-checks.ts";
import type { Check } from "./static-checks.ts";

const script = (code: string, ...args: readonly string[]): Check => ["node", "-e", code, ...args];

async function run(...checks: readonly Check[]) {
  const printed: string[] = [];
  return { hasPassed: await runChecks(checks, (text) => printed.push(text)), printed };
}

test("two checks run at the same time, and each one's output stays below its command", async () => {
  const directory = mkdtempSync(path.join(tmpdir(), "run-checks-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const waitForOther = `const [, directory, name] = process.argv;
    console.error(name, "starts");
    fs.writeFileSync(path.join(directory, name), "");
    const wait = () => fs.readdirSync(directory).length < 2 ? setTimeout(wait, 10) : console.error(name, "ends");
    wait();`;
  const names = ["a", "b", "c"];
  const toCheck = (name: string) => script(waitForOther, directory, name);
  const { hasPassed, printed } = await run(...names.map(toCheck));
  expect(hasPassed).toBe(true);
  expect(printed.sort()).toEqual(
    names.map((name) => `> ${toCheck(name).join(" ")}\n${name} starts\n${name} ends`),
  );
});

test.for<[string, Check]>([
  ["exit code 3", script("process.exit(3)")],
  ["SIGKILL", script("process.kill(process.pid, 'SIGKILL')")],
  ["could not start", ["missing-tool"]],
])("a failed check (%s) fails the run, and the last line names it", async ([failure, check]) => {
  const { hasPassed, printed } = await run(check, script("0"));
  expect([hasPassed, printed.at(-1)]).toEqual([false, `Failed (${failure}): ${check.join(" ")}`]);
});

test("no check starts after a failure", async () => {
  const failing = script("process.exit(1)");
  const { printed } = await run(failing, failing, script("'later'"));
  expect(printed.join()).not.toContain("later");
});
