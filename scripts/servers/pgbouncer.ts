import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createServerDirectory } from "@receipts/postgres/temporary-server.ts";
import type { Server } from "./postgres.ts";

/** Debian has it outside the path of most users. */
const programs = ["pgbouncer", "/usr/sbin/pgbouncer"];

/** Returns the path of PgBouncer, if it is installed. */
export function findPgbouncer(): string | undefined {
  return programs.find((program) => spawnSync(program, ["--version"]).status === 0);
}

export type Pooler = {
  /** As a user of the server, whose password nobody asks for. */
  readonly url: (user?: string, database?: string) => string;
  readonly stop: () => Promise<void>;
};

/**
 * Starts PgBouncer before a server, in transaction mode and else with the settings that it has when none
 * are given, on a socket in a folder of its own. `connections` is how many it keeps for each user.
 */
export async function startPooler(
  program: string,
  server: Server,
  { connections }: { readonly connections: number },
): Promise<Pooler> {
  const { path: folder, spawnOptions: options } = createServerDirectory("evenly-pooler-");
  const users = join(folder, "users");
  writeFileSync(users, '"postgres" ""\n"shop" ""\n');
  const settings = join(folder, "pgbouncer.ini");
  writeFileSync(
    settings,
    `[databases]
* = host=${server.directory}
[pgbouncer]
listen_addr =
unix_socket_dir = ${folder}
auth_type = trust
auth_file = ${users}
pool_mode = transaction
default_pool_size = ${connections}
`,
  );
  const pooler = spawn(program, [settings], { ...options, stdio: ["ignore", "ignore", "pipe"] });
  const ended = once(pooler, "exit");
  let log = "";
  await new Promise<void>((resolve, reject) => {
    pooler.once("exit", (code) => reject(new Error(`pgbouncer exited with code ${code}:\n${log}`)));
    pooler.stderr.on("data", (bytes: Buffer) => {
      log += bytes.toString("utf8");
      if (log.includes("process up")) resolve();
    });
  });
  return {
    url: (user = "postgres", database = "postgres") =>
      `postgresql://${user}@/${database}?host=${folder}&port=6432`,
    stop: async () => {
      pooler.kill("SIGINT");
      await ended;
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
