import { spawnSync } from "node:child_process";
import { closeSync, constants, ftruncateSync, openSync, readFileSync, writeSync } from "node:fs";
import { hostname } from "node:os";
import { CannotRunError } from "@receipts/command-line/context.ts";

/** An acquired file lock, or the name of the process that holds it. */
export type FileLockResult =
  | { readonly acquired: true; readonly release: () => void }
  | { readonly acquired: false; readonly holder: string };

/**
 * Takes an operating system lock on a file. The lock is released when the process exits, and is visible to all
 * containers that share a kernel. The file is created if it is missing. It is never deleted, because two processes
 * could then each lock a different file at the same path. Throws if the file cannot be opened or locked.
 */
export function tryLockFile(path: string): FileLockResult {
  const descriptor = process.platform === "linux" ? lockWithFlock(path) : openExclusively(path);
  if (descriptor === undefined) return { acquired: false, holder: readLockHolder(path) };
  ftruncateSync(descriptor);
  writeSync(descriptor, `process ${process.pid} on ${hostname()}\n`, 0);
  return { acquired: true, release: () => closeSync(descriptor) };
}

/**
 * Locks a file by running the `flock` program, because Node lacks that system call on Linux. The lock belongs to this
 * process's open file, so it outlives the `flock` process. Returns undefined if another process holds the lock.
 */
function lockWithFlock(path: string): number | undefined {
  const descriptor = openSync(path, constants.O_RDWR | constants.O_CREAT);
  const { error, status, stderr } = spawnSync("flock", ["-n", "3"], {
    stdio: ["ignore", "ignore", "pipe", descriptor],
    encoding: "utf8",
  });
  if (status === 0) return descriptor;
  closeSync(descriptor);
  // `flock` prints nothing when another process holds the lock, and prints a message for any other failure.
  if (error === undefined && status === 1 && stderr === "") return undefined;
  if (error !== undefined && "code" in error && error.code === "ENOENT") {
    throw new CannotRunError(
      "cannot lock the ledger directory because `flock` is missing: install util-linux",
    );
  }
  throw new CannotRunError(`${path} cannot be locked: ${error?.message ?? stderr.trim()}`);
}

/** libuv's flag for opening a file exclusively, on systems other than Linux. */
const EXCLUSIVE = process.platform === "win32" ? 0x10000000 : 0x20;

function openExclusively(path: string): number | undefined {
  const { O_RDWR, O_CREAT, O_NONBLOCK = 0 } = constants;
  try {
    return openSync(path, O_RDWR | O_CREAT | O_NONBLOCK | EXCLUSIVE);
  } catch (error) {
    const busyCodes = ["EAGAIN", "EWOULDBLOCK", "EBUSY"];
    if (error instanceof Error && "code" in error && busyCodes.includes(String(error.code))) {
      return undefined;
    }
    throw error;
  }
}

/**
 * Reads the holder's name from the lock file. Falls back to a generic name, because Windows does not allow reading a
 * locked file.
 */
function readLockHolder(path: string): string {
  try {
    return /^process \d+ on \S+(?=\n$)/.exec(readFileSync(path, "utf8"))?.[0] ?? "another process";
  } catch {
    return "another process";
  }
}
