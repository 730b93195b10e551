import type { ChildProcess, StdioOptions } from "node:child_process";
import { spawn, spawnSync } from "node:child_process";
import {
  accessSync,
  chmodSync,
  chownSync,
  closeSync,
  constants,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  statfsSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { endAfterUs, removeAfterUs } from "@receipts/disk/cleanup-on-exit.ts";
import { findInstallations, type Installation } from "@receipts/postgres/installations.ts";
import { keptCluster } from "./kept-cluster.ts";

export type Server = {
  /** Where its socket lies: nothing listens on a port. */
  readonly folder: string;
  /** As a superuser when no user is given. */
  readonly url: (user?: string, database?: string) => string;
  /** Ends all its processes at once with SIGKILL, as a power cut would. */
  readonly kill: () => Promise<void>;
  /** Ends it in order; its data stay. */
  readonly halt: () => Promise<void>;
  /** Starts it again on the same data, if it does not run. Throws with its log when it cannot. */
  readonly restart: () => Promise<void>;
  readonly stop: () => Promise<void>;
};

let found: readonly Installation[] = [];

/** Lists every supported PostgreSQL on this machine, the preferred one first. */
export async function installations(): Promise<readonly Installation[]> {
  if (found.length === 0) found = findInstallations();
  return found;
}

/** A new cluster that no server has run on, to start servers from copies of. */
export type Cluster = { readonly data: string; readonly remove: () => void };

/** Makes an empty cluster, once for many servers: a copy takes a fraction of the time. */
export function makeCluster({ initdb }: Installation): Cluster {
  const { folder, options } = ownFolder();
  const data = join(folder, "data");
  const words =
    "-U postgres -A trust -E UTF8 --locale=C --no-sync --no-instructions --wal-segsize=1";
  const remove = () => rmSync(folder, { recursive: true, force: true });
  try {
    runAs(options, initdb, "-D", data, ...words.split(" "));
  } catch (error) {
    remove();
    throw error;
  }
  return { data, remove };
}

export type ServerOptions = {
  readonly settings?: Readonly<Record<string, string>>;
  /**
   * What to start from. When left out, it is the empty cluster that is kept for this PostgreSQL: two servers
   * that start so have the same system identifier.
   */
  readonly cluster?: Cluster;
  /** A folder for the server's own, which its user can reach; else one for temporary files. */
  readonly within?: string;
};

/**
 * Starts a server of its own in a temporary folder, as an unprivileged user, since PostgreSQL refuses
 * root. Durability is off, and so is the machine's zone: the ledger must not depend on either.
 */
export async function startServer(
  installation: Installation,
  { settings = {}, cluster, within }: ServerOptions = {},
): Promise<Server> {
  const { folder, options } = ownFolder(
    within ?? (settings["fsync"] === "on" ? tmpdir() : quickest()),
  );
  const data = join(folder, "data");
  if (cluster === undefined) unpackKept(installation, data, options);
  else runAs(options, "cp", "-R", cluster.data, data);
  const chosen = {
    listen_addresses: "",
    fsync: "off",
    full_page_writes: "off",
    timezone: "Asia/Tokyo",
    max_connections: "60",
    ...settings,
  };
  const words = Object.entries(chosen).flatMap(([name, value]) => ["-c", `${name}=${value}`]);
  const launch = async () => {
    const launched = spawn(installation.postgres, ["-D", data, "-k", folder, ...words], {
      ...options,
      stdio: ["ignore", "ignore", "pipe"],
    });
    endAfterUs(launched, "QUIT");
    const ended = new Promise((resolve) => launched.once("exit", resolve));
    await ready(launched);
    return { process: launched, ended };
  };
  const remove = () => rmSync(folder, { recursive: true, force: true });
  let running = await launch().catch((error: unknown) => {
    remove();
    throw error;
  });
  const halt = async () => {
    running.process.kill("SIGINT");
    await running.ended;
  };
  return {
    folder,
    halt,
    url: (login = "postgres", database = "postgres") =>
      `postgresql://${login}@/${database}?host=${folder}`,
    kill: async () => {
      await killWithChildren(running.process);
      await running.ended;
    },
    restart: async () => {
      if (running.process.exitCode === null && running.process.signalCode === null) return;
      running = await launch();
    },
    stop: async () => {
      await halt();
      remove();
    },
  };
}

/** How many bytes must be free in memory for servers to keep their files there. */
const roomMin = 2 ** 31;

/**
 * Returns a folder for files that need not last: in memory, where Linux has room and nobody has named another.
 * A server makes and removes thousands of them.
 */
function quickest(): string {
  const memory = "/dev/shm";
  if (process.env["TMPDIR"] !== undefined) return tmpdir();
  try {
    accessSync(memory, constants.W_OK);
    const { bavail, bsize } = statfsSync(memory);
    return bavail * bsize >= roomMin ? memory : tmpdir();
  } catch {
    return tmpdir();
  }
}

/** Lays out the kept cluster in a new folder, as the user of these options. */
function unpackKept(installation: Installation, data: string, options: Options): void {
  const tar = openSync(
    keptCluster(installation, () => makeCluster(installation)),
    "r",
  );
  try {
    mkdirSync(data);
    if ("uid" in options) chownSync(data, options.uid, options.gid);
    // The server's user may not be allowed to reach the file, but reads what it is handed.
    runAs({ ...options, stdio: [tar, "ignore", "pipe"] }, "tar", "-C", data, "-x");
  } finally {
    closeSync(tar);
  }
}

/**
 * Kills a server and its children, on Linux. It suspends the server first, so that no child is missed, and
 * waits until all have released their shared memory, which a restart needs.
 */
async function killWithChildren({ pid }: ChildProcess): Promise<void> {
  if (pid === undefined) return;
  process.kill(pid, "SIGSTOP");
  await until(() => stateOf(pid) === "T" || isGone(pid));
  const children = childrenOf(pid);
  for (const each of [...children, pid]) if (!isGone(each)) process.kill(each, "SIGKILL");
  await until(() => children.every(isGone));
}

/** Lists the children of a process, on Linux. */
export function childrenOf(pid: number): readonly number[] {
  const listed = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").trim();
  return listed === "" ? [] : listed.split(" ").map(Number);
}

/** Tells whether a process has ended, reaped or not, on Linux. */
export function isGone(pid: number): boolean {
  return ["Z", "X", undefined].includes(stateOf(pid));
}

/** Returns the kernel's state letter of a process, if the process exists. */
function stateOf(pid: number): string | undefined {
  try {
    // The second field is a name in brackets, which may hold anything.
    return /.*\) (\S)/s.exec(readFileSync(`/proc/${pid}/stat`, "utf8"))?.[1];
  } catch {
    return undefined;
  }
}

async function until(holds: () => boolean): Promise<void> {
  while (!holds()) await new Promise((resolve) => setTimeout(resolve, 1));
}

/** Makes a temporary folder for the server's user, and returns it with options to start programs as that user. */
export function ownFolder(within = tmpdir()) {
  const folder = mkdtempSync(join(within, "evenly-pg-"));
  removeAfterUs(folder);
  const user = unprivileged();
  if ("uid" in user) chownSync(folder, user.uid, user.gid);
  chmodSync(folder, 0o755);
  const env = { PATH: process.env["PATH"], LC_ALL: "C", TZ: "UTC", HOME: folder };
  return { folder, options: { ...user, cwd: folder, env } };
}

type Options = ReturnType<typeof ownFolder>["options"] & { readonly stdio?: StdioOptions };

/** Runs a program to its end. Throws with what it said when it fails. */
function runAs(options: Options, program: string, ...args: readonly string[]): void {
  const { status, stderr, error } = spawnSync(program, args, { ...options, encoding: "utf8" });
  if (status !== 0) throw new Error(`${program}: ${stderr}${error ?? ""}`);
}

type User = { readonly uid: number; readonly gid: number };

/** Asked for once: starting a program takes long in a process with much memory. */
let nobody: User | undefined;

function unprivileged(): User | Record<string, never> {
  if (process.getuid?.() !== 0) return {};
  const id = (flag: string) =>
    Number(spawnSync("id", [flag, "nobody"], { encoding: "utf8" }).stdout.trim());
  nobody ??= { uid: id("-u"), gid: id("-g") };
  return nobody;
}

function ready(server: ReturnType<typeof spawn>): Promise<void> {
  let log = "";
  return new Promise((resolve, reject) => {
    server.once("exit", (code) => reject(new Error(`postgres exited with code ${code}:\n${log}`)));
    server.stderr?.on("data", (bytes: Buffer) => {
      log += bytes.toString("utf8");
      if (log.includes("ready to accept connections")) resolve();
    });
  });
}
