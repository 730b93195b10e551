import { type ChildProcess, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdirSync } from "node:fs";
import { Socket } from "node:net";

/**
 * A shell that reads what there is and waits. Its input ends when this process does, however that
 * happened, even by a signal that nobody can catch: then it ends the processes and removes the folders,
 * the youngest first. A folder that is gone by then is no trouble.
 */
const guardian = `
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

let input: Socket | undefined;

/**
 * Creates a directory as `mkdtemp` does, and has it removed when this process is over. The name is registered
 * first, so that a signal cannot leave the directory behind.
 */
export function temporaryDirectory(prefix: string): string {
  const directory = prefix + randomBytes(6).toString("hex");
  removeAfterUs(directory);
  mkdirSync(directory, { mode: 0o700 });
  return directory;
}

/** Has a folder removed, with a disk that is mounted there, when this process is over. */
export function removeAfterUs(folder: string): void {
  if (folder.includes("\n"))
    throw new Error(`a temporary directory path contains a line break: ${folder}`);
  tell(`folder ${folder}`);
}

/** Has a process, or the group that it leads, ended by a signal when this one is over and that one is not. */
export function endAfterUs(
  child: ChildProcess,
  signal: "KILL" | "QUIT" | "TERM",
  { withGroup = false } = {},
): void {
  if (child.pid === undefined) return;
  const target = withGroup ? -child.pid : child.pid;
  tell(`process ${signal}:${target}`);
  void once(child, "exit").then(() => tell(`ended ${target}`));
}

function tell(line: string): void {
  input ??= guardianInput();
  input?.write(`${line}\n`);
}

/** Starts the guardian out of reach of what is typed at this terminal. Without a shell there is none. */
function guardianInput(): Socket | undefined {
  const shell = spawn("sh", ["-c", guardian], {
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
