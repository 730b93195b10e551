import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { Socket } from "node:net";
import { constants, networkInterfaces } from "node:os";
import { RaceProblem } from "../../common/problem.ts";
import { endingSignals } from "../../database/exit-on-signal.ts";
import { findHostSockets, findSqliteFiles } from "./host-databases.ts";

/** Set for the copy of this program that runs inside the sandbox. */
export const sandboxVariable = "YICHUS_RACE_SANDBOX";

/**
 * Setting this variable to 1 has the same effect as `--no-sandbox` but prints no warning. It is for callers that
 * compare standard error with an expected text.
 */
export const noSandboxVariable = "YICHUS_RACE_NO_SANDBOX";

/** A temporary file system that is private to the sandbox and is discarded when the sandbox exits. */
export const sandboxTmpDirectory = "/dev/shm";

/**
 * The bubblewrap arguments. The file system stays writable, since applications write to it. `--unshare-user` is
 * omitted, because under root it would leave no other user for PostgreSQL to run as.
 */
const isolationArgs = [
  ...["--dev-bind", "/", "/", "--dev", "/dev", "--chmod", "1777", sandboxTmpDirectory],
  ...["--unshare-net", "--unshare-ipc", "--die-with-parent"],
];

/**
 * The argument lists to try, in order. The first adds a PID namespace, which also ends processes that have left their
 * group. The second is for containers that forbid mounting `/proc`.
 */
const isolationVariants = [[...isolationArgs, "--unshare-pid", "--proc", "/proc"], isolationArgs];

/**
 * How many times to try starting the sandbox. An attempt fails if a host socket is removed after it was listed and
 * before it is hidden by a mount.
 */
const attemptsMax = 10;

/** How long the copy in the sandbox has to report after a signal. It is then killed. */
const reportMsMax = 30_000;

/** Returns whether this process is the copy inside the sandbox. */
export function isSandboxed(): boolean {
  if (process.env[sandboxVariable] === undefined) return false;
  return Object.values(networkInterfaces())
    .flat()
    .every((address) => address?.internal);
}

/** Returns a hint to append to errors that the sandbox may have caused. */
export function getUnreachableHint(): string {
  return isSandboxed() ? " In the sandbox, no other server or network is reachable." : "";
}

/**
 * Runs this process's command line again in a bubblewrap sandbox, and returns its exit code. The sandbox has its own
 * network namespace, hides the machine's Unix sockets, and makes the SQLite files in the working directory and in
 * `directory` read-only. Throws if bubblewrap does not work. A signal kills the sandbox, unless `forwardsSignals`.
 */
export async function rerunInSandbox(directory: string, forwardsSignals = false): Promise<number> {
  const probes = isolationVariants.map((variant) => ({
    variant,
    reason: findSandboxError(variant),
  }));
  const { variant } = probes.find(({ reason }) => reason === undefined) ?? {};
  if (variant === undefined) throw createNoSandboxError(probes.at(-1)?.reason);
  for (let attempt = 1; attempt <= attemptsMax; attempt += 1) {
    const status = await runInSandbox(variant, directory, forwardsSignals);
    if (status !== undefined) return status;
  }
  throw createNoSandboxError("bwrap could not hide this machine's sockets");
}

function findSandboxError(variant: readonly string[]): string | undefined {
  if (process.platform !== "linux") return "it needs Linux";
  const { status, stderr, error } = spawnSync("bwrap", [...variant, "/bin/sh", "-c", ":"], {
    encoding: "utf8",
  });
  if (error !== undefined) return "bwrap is not installed";
  return status === 0 ? undefined : stderr.trim().split("\n")[0];
}

function createNoSandboxError(reason: string | undefined): RaceProblem {
  const check = process.platform === "linux" ? "Install bubblewrap, or check" : "Check";
  return new RaceProblem(
    `Cannot isolate the application with bubblewrap (${reason}), so no command was run. Without it, an application that ignores DATABASE_URL migrates and changes its usual database. ${check} that the application reads DATABASE_URL and pass --no-sandbox.`,
  );
}

/**
 * Runs this process's command line in the sandbox and returns its exit code. Returns `undefined` if bubblewrap failed
 * before it started the command.
 */
async function runInSandbox(
  variant: readonly string[],
  directory: string,
  forwardsSignals: boolean,
): Promise<number | undefined> {
  const files = new Set([".", directory].flatMap(findSqliteFiles));
  // A bind mount creates a missing target on the host. Each socket is therefore bound to itself first, which fails if
  // the socket has vanished.
  const mountArgs = [
    ...[...files].flatMap(toReadOnlyBindArgs),
    ...findHostSockets()
      // The sandbox has a /dev of its own.
      .filter((path) => !path.startsWith("/dev/"))
      .flatMap((path) => [...toReadOnlyBindArgs(path), "--ro-bind", "/dev/null", path]),
  ];
  // The shell writes to file descriptor 3 to signal that the sandbox is set up, and then runs the command with its
  // standard error redirected to descriptor 4.
  const entryCommand = ["/bin/sh", "-c", 'echo >&3; exec "$@" 2>&4 3>&- 4>&-', "sh"];
  const command = [process.execPath, ...process.execArgv, ...process.argv.slice(1)];
  const args = [...variant, ...mountArgs, ...entryCommand, ...command];
  // Ctrl-C also reaches bubblewrap, whose end would kill the sandbox. Node stops ignoring the signals when it starts.
  const script = `${forwardsSignals ? "trap '' HUP INT TERM; " : ""}exec bwrap "$@"`;
  const child = spawn("/bin/sh", ["-c", script, "sh", ...args], {
    env: { ...process.env, [sandboxVariable]: "1" },
    stdio: [forwardsSignals ? "pipe" : "ignore", "inherit", "ignore", "pipe", 2],
  });
  if (forwardsSignals) forwardSignals(child);
  let hasStarted = false;
  child.stdio[3]?.on("data", () => {
    hasStarted = true;
  });
  const [code, signal] = (await once(child, "close")) as [number | null, NodeJS.Signals];
  if (code === null) return 128 + constants.signals[signal];
  return hasStarted ? code : undefined;
}

/** Writes the name of each signal to the sandbox's standard input, because bubblewrap does not pass signals on. */
function forwardSignals(child: ChildProcess): void {
  const forward = (signal: NodeJS.Signals) => {
    child.stdin?.write(signal);
    setTimeout(() => child.kill("SIGKILL"), reportMsMax).unref();
  };
  child.stdin?.on("error", () => undefined);
  for (const signal of endingSignals) {
    process.on(signal, forward);
    child.once("close", () => process.off(signal, forward));
  }
}

/** In the sandbox, passes the forwarded signals to this process's listeners. */
export function receiveSignals(): void {
  if (!isSandboxed() || !(process.stdin instanceof Socket)) return;
  process.stdin.unref().on("data", (chunk: Buffer) => {
    for (const signal of endingSignals) if (chunk.includes(signal)) process.emit(signal, signal);
  });
}

function toReadOnlyBindArgs(path: string): readonly string[] {
  return ["--ro-bind", path, path];
}
