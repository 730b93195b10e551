import type { ChildProcess } from "node:child_process";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, afterEach, expect, test } from "vitest";
import type { Database } from "../store/database.ts";
import { openLocked } from "./folder-lock.ts";

const root = mkdtempSync(join(tmpdir(), "evenly-lock-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));

const started: ChildProcess[] = [];
afterEach(async () => {
  for (const each of started.splice(0)) await killed(each);
});

/** Ends when whoever writes to its output is gone, which is the last process in it. */
async function killed(holder: ChildProcess): Promise<void> {
  if (holder.stdout?.closed !== false) return;
  holder.kill("SIGKILL");
  await once(holder, "close");
}

let folders = 0;
function newFolder(): string {
  folders += 1;
  return join(root, `ledger ${folders}`);
}

/** No engine: who may open a folder is decided before one is started. */
const nothing: Database = {
  transaction: () => Promise.reject(new Error("there is no engine")),
  close: async () => undefined,
};
const open = (folder: string) => openLocked(folder, async () => nothing);

/** Opens a folder, says so or why not, and keeps it until it is killed. */
const holding = `
  const { openLocked } = await import(${JSON.stringify(pathToFileURL(join(import.meta.dirname, "folder-lock.ts")).href)});
  const close = async () => undefined;
  await openLocked(process.argv[1], async () => ({ close })).then(
    () => { console.log("open as " + process.pid); setInterval(() => undefined, 1000); },
    (error) => console.log(error.message),
  );`;

/** A process that opens a folder: what it said, and itself. */
async function opener(folder: string, ...within: readonly string[]) {
  const words = [...within, process.execPath, "--input-type=module", "-e", holding, folder];
  const [program = "", ...args] = words;
  const child = spawn(program, args, { stdio: ["ignore", "pipe", "inherit"] });
  started.push(child);
  const [said] = await once(child.stdout, "data");
  return { child, said: String(said).trimEnd() };
}

/** As a container has it: process ids of its own. What is in it ends with it. */
const container = ["unshare", "--pid", "--fork", "--kill-child", "--mount-proc"];

test("two containers on one volume: the second is refused, until the first is killed", async ({
  skip,
}) => {
  const [unshare = "", ...flags] = container;
  if (spawnSync(unshare, [...flags, "true"]).status !== 0) skip("this user may make no namespaces");
  const folder = newFolder();
  const first = await opener(folder, ...container);
  // Both are the first process of their container.
  expect(first.said).toBe("open as 1");
  const second = await opener(folder, ...container);
  expect(second.said).toMatch(/ is in use by process 1 on \S+: wait for it to exit$/);
  await killed(first.child);
  expect((await opener(folder, ...container)).said).toBe("open as 1");
});

test("whoever opens a folder keeps others out, itself too, until it closes it or is killed", async () => {
  const folder = newFolder();
  const other = await opener(folder);
  await expect(open(folder)).rejects.toThrow(`is in use by process ${other.child.pid} on `);
  await killed(other.child);
  const mine = await open(folder);
  await expect(open(folder)).rejects.toThrow(`is in use by process ${process.pid} on `);
  expect((await opener(`${folder}/`)).said).toContain(`is in use by process ${process.pid} on `);
  await mine.close();
  await (await open(folder)).close();
});

test("a folder that cannot be opened as a ledger is free again", async () => {
  const folder = newFolder();
  const failing = openLocked(folder, () => Promise.reject(new Error("no such engine")));
  await expect(failing).rejects.toThrow("cannot be opened as a ledger: no such engine");
  await (await open(folder)).close();
});

test("a folder of another version of PostgreSQL is named as one, and left as it is", async () => {
  const folder = newFolder();
  mkdirSync(folder);
  writeFileSync(join(folder, "PG_VERSION"), "16\n");
  await expect(open(folder)).rejects.toThrow(
    "was written by PostgreSQL 16, but this evenly embeds",
  );
  expect(readdirSync(folder)).toEqual(["PG_VERSION"]);
});

/** The lock of evenly 0.1.0: a file beside the folder with a process id. */
const anHour = 3_600_000;
const olderLocks: readonly (readonly [string, () => number | string, number, boolean])[] = [
  ["of a running process", () => process.ppid, 0, true],
  ["of a process that has ended", () => spawnSync("true").pid, 0, false],
  ["of this process, which cannot have it", () => process.pid, 0, false],
  ["of a process that began later", () => process.ppid, -24 * 365 * anHour, false],
  ["of nobody", () => "", 0, false],
];
test.for(olderLocks)("an older lock %s", async ([, owner, age, counts]) => {
  const folder = newFolder();
  const lock = `${folder}.lock`;
  writeFileSync(lock, `${owner()}\n`);
  const written = new Date(Date.now() + age);
  utimesSync(lock, written, written);
  if (counts) {
    await expect(open(folder)).rejects.toThrow(`in use by process ${owner()}, an older evenly`);
    expect(existsSync(lock)).toBe(true);
    rmSync(lock);
  }
  await (await open(folder)).close();
  expect(existsSync(lock)).toBe(false);
});
