import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { includesNightly } from "../tests/support/nightly.ts";
import { manifestPath } from "./project.ts";
import {
  acceptAll,
  newProject,
  read,
  rerunReport,
  write,
} from "./runs/discovery/project.testing.ts";

const config = { "receipts.config.mjs": 'export const codeBlocks = ["posts"];' };

/** Returns a post whose second cell starts in line 7. */
const notebook = (code: string, language = "sh") =>
  `---\nreceipt: birds\n---\n${["true", code, "true"].map((it) => `~~~{${language}}\n${it}\n~~~\n`).join("")}`;

/** Runs `receipts` with a limit on its memory, beyond the 512 MB that Node reserves for compiled code. */
function runCapped(megabytes: number, ...args: string[]) {
  const command = [process.execPath, `${import.meta.dirname}/main.ts`, ...args];
  const limit = `--data=${(512 + megabytes) * 2 ** 20}`;
  const { CI: _ci, GITHUB_ACTIONS: _actions, ...env } = process.env;
  const { status, stdout, stderr } = spawnSync("prlimit", [limit, ...command], { env });
  return { status, output: `${stdout}${stderr}` };
}

test.for([
  ["js", 'const row = "y".repeat(50_000); while (true) console.log(row);'],
  ...(includesNightly ? [["sh", "yes"] as const] : []),
] as const)(
  "a flood in the second %s cell is refused with its line, and is in memory once",
  ([language, code]) => {
    newProject({ ...config, "posts/a.mdx": notebook(code, language) });
    const { status, output } = runCapped(1100, "accept");
    expect(output).toMatch(/a\.mdx:7: .*birds printed more than 536,870,888 bytes/);
    expect(status).toBe(1);
  },
);

test.for([
  ["standard output", "cat /dev/zero"],
  ...(includesNightly ? [["standard error", "yes >&2"] as const] : []),
] as const)("a command that floods its kept %s is refused", ([name, script]) => {
  newProject({});
  const { status, output } = runCapped(2800, "add", "flood", "--stderr", "--", "sh", "-c", script);
  expect(output).toContain(`printed more than 2,147,483,647 bytes to ${name}`);
  expect(status).toBe(2);
});

test("a standard error that is not kept may exceed the memory, and a failure quotes its end", () => {
  newProject({ "a.sh": "dd if=/dev/zero bs=1M count=700 >&2; seq 5000 >&2; exit 1" });
  const { output } = runCapped(600, "add", "flood", "--", "sh", "a.sh");
  expect(output).toMatch(/\[earlier output omitted\]\n4801\n.*\n5000\n/s);
});

test.for([
  ["fails", "false", 300, /cell 2: the cell failed:\s+\[earlier output omitted\]\s+99801\n/],
  ["never ends", "sleep 1000", 3, /cell 2: the cell had not ended/],
] as const)("a cell that %s after a long output is named", async ([, code, timeout, message]) => {
  newProject({ ...config, "posts/a.mdx": notebook(". ./more.sh"), "birds/more.sh": "echo 2" });
  await acceptAll();
  const manifest = JSON.parse(read(manifestPath));
  write(manifestPath, JSON.stringify({ ...manifest, runs: [{ ...manifest.runs[0], timeout }] }));
  write("birds/more.sh", `seq 100000; ${code}`);
  expect(await rerunReport()).toMatch(message);
});
