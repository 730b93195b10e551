import { readFileSync, rmSync, statSync } from "node:fs";

/**
 * Reads the lock file that evenly 0.1.0 kept next to the ledger directory, and returns the id of the process that
 * still holds it, if any. Process ids are reused, so the lock is honored only if that process is older than the file.
 * A stale lock file is deleted.
 */
export function findLegacyLockHolder(path: string): number | undefined {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats?.isFile()) return undefined;
  const owner = Number(readFileSync(path, "utf8"));
  // The file belongs to another program, as `yarn.lock` does beside a ledger named `yarn`.
  if (!Number.isInteger(owner)) return undefined;
  if (owner !== process.pid && isRunning(owner) && !startedAfter(owner, stats.mtimeMs))
    return owner;
  rmSync(path, { force: true });
  return undefined;
}

function isRunning(pid: number): boolean {
  if (!Number.isSafeInteger(pid) || pid <= 0) return false;
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    // EPERM: the process exists but belongs to another user.
    return error instanceof Error && "code" in error && error.code === "EPERM";
  }
}

/**
 * Returns whether the process started after `modifiedAt`. Linux reports the start time in hundredths of a second since
 * boot.
 */
function startedAfter(pid: number, modifiedAt: number): boolean {
  try {
    // The second field is a name in parentheses, which may contain any character. The start time is the 22nd field.
    const [, fields = ""] = /.*\) (.*)/s.exec(readFileSync(`/proc/${pid}/stat`, "utf8")) ?? [];
    const [, bootTime] = /^btime (\d+)$/m.exec(readFileSync("/proc/stat", "utf8")) ?? [];
    const startedAt = Number(bootTime) * 1000 + Number(fields.split(" ")[19]) * 10;
    // Allow two seconds of tolerance, because both timestamps are rounded.
    return startedAt > modifiedAt + 2000;
  } catch {
    return false;
  }
}
