import type { ChildProcess } from "node:child_process";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, afterEach, expect, test } from "vitest";
import type { Database } from "../store/database.ts";
import { openLocked } from "./directory-lock.ts";

const root = mkdtempSync(join(tmpdir(), "evenly-lock-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));

const children: ChildProcess[] = [];
afterEach(async () => {
  for (const child of children.splice(0)) await killAndWait(child);
});

/** Kills a process and waits until its stdout closes, which happens when the last process that shares it has exited. */
async function killAndWait(holder: ChildProcess): Promise<void> {
  if (holder.stdout?.closed !== false) return;
  holder.kill("SIGKILL");
  await once(holder, "close");
}

let directoryCount = 0;
function newDirectory(): string {
  directoryCount += 1;
  return join(root, `ledger ${directoryCount}`);
}

/** A stub is enough, because the lock is acquired before a database engine starts. */
const stubDatabase: Database = {
  transaction: () => Promise.reject(new Error("there is no engine")),
  close: async () => undefined,
};
const open = (directory: string) => openLocked(directory, async () => stubDatabase);

/** A script that locks a directory, prints the outcome, and holds the lock until it is killed. */
const lockHolderScript = `
  const { openLocked } = await import(${JSON.stringify(pathToFileURL(join(import.meta.dirname, "directory-lock.ts")).href)});
  const close = async () => undefined;
  await openLocked(process.argv[1], async () => ({ close })).then(
    () => { console.log("open as " + process.pid); setInterval(() => undefined, 1000); },
    (error) => console.log(error.message),
  );`;

/** Starts a process that tries to lock a directory. Returns the process and its first output. */
async function spawnLockHolder(directory: string, ...wrapper: readonly string[]) {
  const argv = [
    ...wrapper,
    process.execPath,
    "--input-type=module",
    "-e",
    lockHolderScript,
    directory,
  ];
  const [program = "", ...args] = argv;
  const child = spawn(program, args, { stdio: ["ignore", "pipe", "inherit"] });
  children.push(child);
  const [output] = await once(child.stdout, "data");
  return { child, output: String(output).trimEnd() };
}

/**
 * A command prefix that simulates a container with a separate PID namespace. The processes inside it are killed when
 * it exits.
 */
const containerCommand = ["unshare", "--pid", "--fork", "--kill-child", "--mount-proc"];

test("a second container on the same volume cannot lock the directory until the first is killed", async ({
  skip,
}) => {
  const [unshare = "", ...flags] = containerCommand;
  if (spawnSync(unshare, [...flags, "true"]).status !== 0) skip("this user may make no namespaces");
  const directory = newDirectory();
  const first = await spawnLockHolder(directory, ...containerCommand);
  // Both processes have PID 1 in their own container.
  expect(first.output).toBe("open as 1");
  const second = await spawnLockHolder(directory, ...containerCommand);
  expect(second.output).toMatch(/ is in use by process 1 on \S+: wait for it to exit$/);
  await killAndWait(first.child);
  expect((await spawnLockHolder(directory, ...containerCommand)).output).toBe("open as 1");
});

test("a locked directory cannot be opened again, even by the same process, until the holder closes it or is killed", async () => {
  const directory = newDirectory();
  const holder = await spawnLockHolder(directory);
  await expect(open(directory)).rejects.toThrow(`is in use by process ${holder.child.pid} on `);
  await killAndWait(holder.child);
  const database = await open(directory);
  await expect(open(directory)).rejects.toThrow(`is in use by process ${process.pid} on `);
  expect((await spawnLockHolder(`${directory}/`)).output).toContain(
    `is in use by process ${process.pid} on `,
  );
  await database.close();
  await (await open(directory)).close();
});

test("a symbolic link shares the lock of its directory", async () => {
  const [directory, link] = [newDirectory(), newDirectory()];
  const database = await open(directory);
  symlinkSync(directory, link);
  await expect(open(link)).rejects.toThrow(`${link} is in use by process ${process.pid} on `);
  await database.close();
});

test("the lock is released if the directory cannot be opened as a ledger", async () => {
  const directory = newDirectory();
  const failedOpen = openLocked(directory, () => Promise.reject(new Error("no such engine")));
  await expect(failedOpen).rejects.toThrow("cannot be opened as a ledger: no such engine");
  await (await open(directory)).close();
});

test("a directory written by another PostgreSQL version is reported and left unchanged", async () => {
  const directory = newDirectory();
  mkdirSync(directory);
  writeFileSync(join(directory, "PG_VERSION"), "16\n");
  await expect(open(directory)).rejects.toThrow(
    /was written by PostgreSQL 16, but this evenly embeds.*evenly backup .*evenly restore /,
  );
  expect(readdirSync(directory)).toEqual(["PG_VERSION"]);
});
