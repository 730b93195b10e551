import { randomInt } from "node:crypto";
import { mkdirSync, readdirSync, rmSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { sha256 } from "../../bytes.ts";
import { isRunning } from "../../ownership/files.ts";
import { resolveRealPath } from "../../paths/real-path.ts";
import { inRoot, manifestPath, reportsDirectory, root, workDirectory } from "../../project.ts";
import { printError } from "../../terminal.ts";

// A command creates a directory named after its process, and holds the lock if it then finds no other running
// process's directory. No name is shared, so the lock of a dead process needs no takeover, which could race.

/** Runs an action that reads and rewrites the manifest, after any other such command in the project has ended. */
export async function withManifestLock<Value>(action: () => Promise<Value>): Promise<Value> {
  const lock = await acquireLock(getLockPrefix());
  try {
    return await action();
  } finally {
    rmSync(lock, { recursive: true, force: true });
  }
}

/** Creating the work directory in a project that has none would move its artifacts. */
function getLockPrefix(): string {
  if (reportsDirectory === workDirectory) return inRoot(workDirectory, "lock-");
  return path.join(os.tmpdir(), `receipts-lock-${sha256(Buffer.from(resolveRealPath(root)))}-`);
}

async function acquireLock(prefix: string): Promise<string> {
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
        `Waiting for another command that updates ${manifestPath}. If none is running, delete ${other}.`,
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
