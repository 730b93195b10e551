import { type ChildProcess, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdirSync } from "node:fs";
import { Socket } from "node:net";

/**
 * A shell script that reads processes and directories from standard input. The input closes when this process exits
 * for any reason, even an uncatchable signal. The script then kills the processes and removes the directories, newest
 * first. It skips a directory that no longer exists.
 */
const watchdogScript = `
processes=
while IFS= read -r line; do
  case $line in
    "folder "*) set -- "\${line#folder }" "$@" ;;
    "process "*) processes="\${line#process } $processes" ;;
    "ended "*)
      left=
      for each in $processes; do [ "\${each#*:}" = "\${line#ended }" ] || left="$left $each"; done
      processes=$left ;;
  esac
done
for each in $processes; do
  kill -s "\${each%%:*}" -- "\${each#*:}"
  # A suspended process handles the signal only after it continues.
  kill -s CONT -- "\${each#*:}"
done
for each in $processes; do
  tries=0
  while kill -0 "\${each#*:}" && [ $tries -lt 100 ]; do tries=$((tries + 1)); sleep 0.1; done
done
for folder; do
  [ -d "$folder" ] || continue
  umount "$folder"
  rm -rf "$folder"
done
`;

let watchdogInput: Socket | undefined;

/**
 * Creates a directory as `mkdtemp` does, and removes it when this process exits. The name is registered first, so that
 * a signal cannot leave the directory behind.
 */
export function createTemporaryDirectory(prefix: string): string {
  const directory = prefix + randomBytes(6).toString("hex");
  removeOnExit(directory);
  mkdirSync(directory, { mode: 0o700 });
  return directory;
}

/** Registers a directory to be unmounted, if it is a mount point, and removed when this process exits. */
export function removeOnExit(directory: string): void {
  if (directory.includes("\n"))
    throw new Error(`a temporary directory path contains a line break: ${directory}`);
  sendToWatchdog(`folder ${directory}`);
}

/** Registers a child process, or its process group, to receive a signal if it is still running when this process exits. */
export function killOnExit(
  child: ChildProcess,
  signal: "KILL" | "QUIT" | "TERM",
  { withGroup = false } = {},
): void {
  if (child.pid === undefined) return;
  const target = withGroup ? -child.pid : child.pid;
  sendToWatchdog(`process ${signal}:${target}`);
  void once(child, "exit").then(() => sendToWatchdog(`ended ${target}`));
}

function sendToWatchdog(line: string): void {
  watchdogInput ??= startWatchdog();
  watchdogInput?.write(`${line}\n`);
}

/** Starts the watchdog detached, so that the terminal's signals do not reach it. Without a shell there is no watchdog. */
function startWatchdog(): Socket | undefined {
  const shell = spawn("sh", ["-c", watchdogScript], {
    cwd: "/",
    detached: true,
    stdio: ["pipe", "ignore", "ignore"],
  });
  shell.on("error", () => {});
  shell.unref();
  if (!(shell.stdin instanceof Socket)) return undefined;
  shell.stdin.on("error", () => {});
  shell.stdin.unref();
  return shell.stdin;
}
