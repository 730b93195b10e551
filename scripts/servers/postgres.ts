import { type ChildProcess, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { findInstallations, type Installation } from "@receipts/postgres/installations.ts";
import {
  createServerDirectory,
  findFastTemporaryDirectory,
  initializeCluster,
  launchEmptyServer,
  launchServer,
  type ServerDirectory,
} from "@receipts/postgres/temporary-server.ts";

export type PostgresServer = {
  /** The directory of the server's Unix socket. */
  readonly directory: string;
  /** Returns a connection URL. The default user is the superuser. */
  readonly url: (user?: string, database?: string) => string;
  /** Kills all of the server's processes at once, as a power failure would. */
  readonly kill: () => Promise<void>;
  /** Shuts the server down cleanly and keeps its data. */
  readonly halt: () => Promise<void>;
  /** Starts the server again on the same data, unless it is running. If it cannot start, rejects with the server's log. */
  readonly restart: () => Promise<void>;
  /** Shuts the server down and removes its data. */
  readonly stop: () => Promise<void>;
};

export type PostgresServerOptions = {
  readonly settings?: Readonly<Record<string, string>>;
  /** The cluster to copy. Defaults to a cached empty cluster, whose copies share a system identifier. */
  readonly cluster?: ServerDirectory;
  /** The parent of the server's directory. The server's user must be able to enter it. */
  readonly parent?: string;
};

let cachedInstallations: readonly Installation[] = [];

/** Lists every supported PostgreSQL on this machine, the preferred one first. */
export async function listInstallations(): Promise<readonly Installation[]> {
  if (cachedInstallations.length === 0) cachedInstallations = findInstallations();
  return cachedInstallations;
}

/** Creates an empty cluster that has a system identifier of its own. */
export async function createCluster(installation: Installation): Promise<ServerDirectory> {
  const directory = createServerDirectory("evenly-pg-");
  await initializeCluster(installation, directory);
  return directory;
}

/** Starts a temporary server. Its time zone is not UTC, to expose code that depends on the zone. */
export async function startServer(
  installation: Installation,
  { settings = {}, cluster, parent }: PostgresServerOptions = {},
): Promise<PostgresServer> {
  const defaultParent = settings["fsync"] === "on" ? tmpdir() : findFastTemporaryDirectory();
  const directory = createServerDirectory("evenly-pg-", parent ?? defaultParent);
  if (cluster !== undefined) copyCluster(cluster, directory);
  const launch = cluster === undefined ? launchEmptyServer : launchServer;
  const allSettings = { timezone: "Asia/Tokyo", max_connections: "60", ...settings };
  let server = await launch(installation, directory, allSettings);
  return {
    directory: directory.path,
    url: (user = "postgres", database = "postgres") =>
      `postgresql://${user}@/${database}?host=${directory.path}`,
    kill: () => killWithChildren(server.child).then(() => server.stop("SIGKILL")),
    halt: () => server.stop("SIGINT"),
    restart: async () => {
      if (server.child.exitCode === null && server.child.signalCode === null) return;
      server = await launchServer(installation, directory, allSettings);
    },
    stop: () => server.stop("SIGINT").then(directory.remove),
  };
}

function copyCluster({ dataDirectory }: ServerDirectory, target: ServerDirectory): void {
  const { status, stderr, error } = spawnSync(
    "cp",
    ["-R", dataDirectory, target.dataDirectory],
    target.spawnOptions,
  );
  if (status !== 0) throw new Error(`cp: ${error ?? stderr}`);
}

/**
 * Kills a server and its children, on Linux. It suspends the server first, so that no child is missed, and
 * waits until all have released their shared memory, which a restart needs.
 */
async function killWithChildren({ pid }: ChildProcess): Promise<void> {
  if (pid === undefined) return;
  process.kill(pid, "SIGSTOP");
  await waitUntil(() => readProcessState(pid) === "T" || hasExited(pid));
  const children = listChildren(pid);
  for (const each of [...children, pid]) if (!hasExited(each)) process.kill(each, "SIGKILL");
  await waitUntil(() => children.every(hasExited));
}

/** Lists the children of a process, on Linux. */
export function listChildren(pid: number): readonly number[] {
  const childPids = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").trim();
  return childPids === "" ? [] : childPids.split(" ").map(Number);
}

/** Returns whether a process has ended, reaped or not, on Linux. */
export function hasExited(pid: number): boolean {
  return ["Z", "X", undefined].includes(readProcessState(pid));
}

/** Returns the kernel's state letter of a process, if the process exists. */
function readProcessState(pid: number): string | undefined {
  try {
    // The second field is the command name in parentheses, which may contain any character.
    return /.*\) (\S)/s.exec(readFileSync(`/proc/${pid}/stat`, "utf8"))?.[1];
  } catch {
    return undefined;
  }
}

async function waitUntil(condition: () => boolean): Promise<void> {
  while (!condition()) await new Promise((resolve) => setTimeout(resolve, 1));
}
