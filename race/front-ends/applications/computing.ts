// Finds out whether the processes of a command are computing. If so, the command may still send a statement.

import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";

/** How long a process is remembered as being outside a session. After that, its id may have been reused. */
const outsiderMsMax = 500;

/** Returns a function that checks whether a thread in a process session is running or waiting for a disk. */
export function watchSession(
  session: number,
  hasProc = existsSync("/proc/self/stat"),
): () => boolean {
  return hasProc ? watchProc(session) : () => askPs(session);
}

/**
 * Returns whether `ps` lists a process that is running (state R) or waiting for a disk (U on macOS, D elsewhere).
 * On macOS, `-g` selects the process group, which has the id of the session.
 */
function askPs(session: number): boolean {
  const args = ["-o", "state=", "-g", String(session)];
  // The output is null if there is no such program.
  return /^\s*[RUD]/m.test(spawnSync("ps", args, { encoding: "utf8" }).stdout ?? "");
}

/** Watches a session in `/proc`. No process can join a session, so the machine's other processes are not read at every check. */
function watchProc(session: number): () => boolean {
  const outsiders = new Set<string>();
  let clearTime = 0;
  return () => {
    if (performance.now() > clearTime) {
      outsiders.clear();
      clearTime = performance.now() + outsiderMsMax;
    }
    for (const pid of listNumericEntries("/proc").filter((each) => !outsiders.has(each))) {
      if (readProcStat(`/proc/${pid}`)[3] !== String(session)) outsiders.add(pid);
      else if (isComputing(pid)) return true;
    }
    return false;
  };
}

/** Returns whether a thread of a process is running (state R) or waiting for a disk (state D). See proc_pid_stat(5). */
function isComputing(pid: string): boolean {
  return listNumericEntries(`/proc/${pid}/task`).some((task) =>
    /^[RD]$/.test(readProcStat(`/proc/${pid}/task/${task}`)[0] ?? ""),
  );
}

function listNumericEntries(directory: string): readonly string[] {
  try {
    return readdirSync(directory).filter((name) => /^\d+$/.test(name));
  } catch {
    return [];
  }
}

/** Returns the fields of a `/proc` stat file that follow the command name, or an empty array if the process has exited. */
function readProcStat(directory: string): readonly string[] {
  try {
    const text = readFileSync(`${directory}/stat`, "utf8");
    return text.slice(text.lastIndexOf(")") + 2).split(" ");
  } catch {
    return [];
  }
}
