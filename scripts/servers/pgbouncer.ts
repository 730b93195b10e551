import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createServerDirectory } from "@receipts/postgres/temporary-server.ts";
import type { PostgresServer } from "./postgres.ts";

/** Debian installs PgBouncer outside most users' `PATH`. */
const programs = ["pgbouncer", "/usr/sbin/pgbouncer"];

/** Returns the path of PgBouncer, if it is installed. */
export function findPgbouncer(): string | undefined {
  return programs.find((program) => spawnSync(program, ["--version"]).status === 0);
}

export type Pooler = {
  /** Returns the connection URL. No password is required. */
  readonly url: (database?: string) => string;
  readonly socketPath: string;
  readonly stop: () => Promise<void>;
};

type PoolerOptions = {
  /** The pool size. */
  readonly connections: number;
  /** The role that may connect. */
  readonly user?: string;
  /** The settings that differ from PgBouncer's defaults. */
  readonly settings?: Readonly<Record<string, string>>;
};

/** Starts PgBouncer in front of a server, in transaction mode, on a socket in its own directory. */
export async function startPooler(
  program: string,
  server: PostgresServer,
  { connections, user = "postgres", settings = {} }: PoolerOptions,
): Promise<Pooler> {
  const { path: directory, spawnOptions: options } = createServerDirectory("evenly-pooler-");
  const users = join(directory, "users");
  writeFileSync(users, `"${user}" ""\n`);
  const configFile = join(directory, "pgbouncer.ini");
  writeFileSync(
    configFile,
    `[databases]
* = host=${server.directory}
[pgbouncer]
listen_addr =
unix_socket_dir = ${directory}
auth_type = trust
auth_file = ${users}
admin_users = ${user}
pool_mode = transaction
default_pool_size = ${connections}
${Object.entries(settings)
  .map(([name, value]) => `${name} = ${value}\n`)
  .join("")}`,
  );
  const pooler = spawn(program, [configFile], { ...options, stdio: ["ignore", "ignore", "pipe"] });
  const exited = once(pooler, "exit");
  let log = "";
  await new Promise<void>((resolve, reject) => {
    pooler.once("exit", (code) => reject(new Error(`pgbouncer exited with code ${code}:\n${log}`)));
    pooler.stderr.on("data", (bytes: Buffer) => {
      log += bytes.toString("utf8");
      if (log.includes("process up")) resolve();
    });
  });
  return {
    url: (database = "postgres") => `postgresql://${user}@/${database}?host=${directory}&port=6432`,
    socketPath: join(directory, ".s.PGSQL.6432"),
    stop: async () => {
      pooler.kill("SIGINT");
      await exited;
      rmSync(directory, { recursive: true, force: true });
    },
  };
}
