import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync } from "node:fs";
import path from "node:path";
import { expect, test } from "vitest";
import { newRepository } from "../../git/repository.testing.ts";
import { waitForLockRemoval } from "../../ownership/files.testing.ts";
import { inRoot, root } from "../../project.ts";
import { readManifest } from "./manifest-file.ts";

const program = path.join(import.meta.dirname, "../../receipts.mjs");
const start = (...args: string[]) => spawn(process.execPath, args, { cwd: root, stdio: "ignore" });
const listEntries = (part: string) =>
  readdirSync(root, { recursive: true, encoding: "utf8" }).filter((name) => name.includes(part));

test("simultaneous add commands all record their run, and a killed one leaves no lock", async () => {
  newRepository({});
  const killed = start(program, "add", "slow", "--", "sleep", "600");
  await expect.poll(() => listEntries("lock-")).toHaveLength(1);
  const ids = ["a", "b", "c"];
  const exits = ids.map((id) => once(start(program, "add", id, "--", "echo", id), "exit"));
  killed.kill("SIGKILL");
  expect(await Promise.all(exits)).toEqual(ids.map(() => [0, null]));
  expect((await readManifest()).manifest.runs.map(({ id }) => id).sort()).toEqual(ids);
  await expect.poll(() => listEntries("lock-")).toEqual([]);
});

test("Ctrl-C while the manifest is written ends the command, and leaves no temporary entry", async () => {
  newRepository({
    "interrupt.cjs": `const fs = require("node:fs"), rename = fs.renameSync;
fs.renameSync = (from, to) => {
  if (from.includes("/.unfinished-")) process.kill(process.pid, "SIGINT");
  rename(from, to);
};
require("node:module").syncBuiltinESMExports();`,
  });
  const child = start("--require", inRoot("interrupt.cjs"), program, "add", "a", "--", "echo");
  expect(await once(child, "exit")).toEqual([null, "SIGINT"]);
  await waitForLockRemoval(root);
  expect(listEntries("unfinished-")).toEqual([]);
});
