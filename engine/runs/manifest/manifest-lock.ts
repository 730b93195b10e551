import { randomInt } from "node:crypto";
import { mkdirSync, readdirSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { isRunning } from "@receipts/disk/staging.ts";
import { sha256 } from "../../bytes.ts";
import { resolveRealPath } from "../../paths/real-path.ts";
import { inRoot, manifestPath, reportsDirectory, root, workDirectory } from "../../project.ts";
import { printError } from "../../terminal.ts";

// A command creates a directory named after its process, and holds the lock if it then finds no other running
// process's directory. No name is shared, so the lock of a dead process needs no takeover, which could race.

/** Runs an action that reads and rewrites the manifest, after any other such command in the project has ended. */
export async function withManifestLock<Value>(action: () => Promise<Value>): Promise<Value> {
  return holdLock(await acquireLock(getLockPrefix("lock"), `updates ${manifestPath}`), action);
}

/** Runs an action that checks a site and writes into it, after any other such action in the project has ended. */
export async function withPublishLock<Value>(action: () => Promise<Value>): Promise<Value> {
  return holdLock(await acquireLock(getLockPrefix("publishing"), "publishes a site"), action);
}

/** Runs an action that records a run, while no other process executes the project's runs. It needs the manifest lock. */
export function withRecordingLock<Value>(action: () => Promise<Value>): Promise<Value> {
  return holdLock(createLock("recording"), async () => {
    await waitForOthers("executing", "executes runs");
    return action();
  });
}

/** Runs an action that executes runs, while no other process records one. Several such actions may overlap. */
export async function withExecutionLock<Value>(action: () => Promise<Value>): Promise<Value> {
  for (;;) {
    const own = createLock("executing");
    if (listOthers("recording").length === 0) return holdLock(own, action);
    rmSync(own, { recursive: true, force: true });
    await waitForOthers("recording", "records a run");
  }
}

type LockKind = "lock" | "recording" | "executing" | "publishing";

function createLock(kind: LockKind): string {
  const prefix = getLockPrefix(kind);
  mkdirSync(path.dirname(prefix), { recursive: true });
  return createTemporaryDirectory(`${prefix}${process.pid}-`);
}

function listOthers(kind: LockKind): readonly string[] {
  const prefix = getLockPrefix(kind);
  return listLocks(prefix).filter((lock) => !lock.startsWith(`${prefix}${process.pid}-`));
}

async function waitForOthers(kind: LockKind, activity: string): Promise<void> {
  const [other] = listOthers(kind);
  if (other === undefined) return;
  printError(`Waiting for another command that ${activity}. If none is running, delete ${other}.`);
  while (listOthers(kind).length > 0) await setTimeout(250);
}

async function holdLock<Value>(lock: string, action: () => Promise<Value>): Promise<Value> {
  try {
    return await action();
  } finally {
    rmSync(lock, { recursive: true, force: true });
  }
}

/** Creating the work directory in a project that has none would move its artifacts. */
function getLockPrefix(kind: LockKind): string {
  if (reportsDirectory === workDirectory) return inRoot(workDirectory, `${kind}-`);
  return path.join(os.tmpdir(), `receipts-${kind}-${sha256(Buffer.from(resolveRealPath(root)))}-`);
}

async function acquireLock(prefix: string, activity: string): Promise<string> {
  mkdirSync(path.dirname(prefix), { recursive: true });
  let hasReported = false;
  for (;;) {
    const [other] = listLocks(prefix);
    if (other === undefined) {
      const own = createTemporaryDirectory(`${prefix}${process.pid}-`);
      if (listLocks(prefix).length === 1) return own;
      rmSync(own, { recursive: true, force: true });
    } else if (!hasReported) {
      printError(
        `Waiting for another command that ${activity}. If none is running, delete ${other}.`,
      );
      hasReported = true;
    }
    await setTimeout(randomInt(20, 120));
  }
}

function listLocks(prefix: string): readonly string[] {
  const directory = path.dirname(prefix);
  return readdirSync(directory)
    .map((name) => path.join(directory, name))
    .filter((file) => file.startsWith(prefix))
    .filter((file) => isRunning(Number.parseInt(file.slice(prefix.length), 10)));
}
