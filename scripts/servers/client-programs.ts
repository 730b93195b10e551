import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Installation } from "@receipts/postgres/installations.ts";
import { listInstallations } from "./postgres.ts";

/** The client programs that a system PostgreSQL has beside its server. Other installations may lack them. */
export type ClientPrograms = {
  readonly installation: Installation;
  /** Runs a script on the server at `url`. Throws with psql's stderr at the first error. */
  readonly psql: (url: string, script: string) => string;
  readonly dump: (url: string, ...options: readonly string[]) => string;
  /** Returns the path of another program in the same directory. */
  readonly path: (name: string) => string;
};

/** Returns the first installation that can dump a database, if there is one. */
export async function findClientPrograms(): Promise<ClientPrograms | undefined> {
  const installation = (await listInstallations()).find(({ postgres }) =>
    ["pg_dump", "psql"].every((program) => existsSync(join(dirname(postgres), program))),
  );
  if (installation === undefined) return undefined;
  const path = (name: string) => join(dirname(installation.postgres), name);
  return {
    installation,
    path,
    psql: (url, script) =>
      run(path("psql"), ["--quiet", "-At", "--set=ON_ERROR_STOP=1", url], script),
    dump: (url, ...options) => run(path("pg_dump"), [...options, url]),
  };
}

/** Returns a program's standard output. Throws with its standard error when it fails. */
function run(program: string, args: readonly string[], input = ""): string {
  const options = { input, encoding: "utf8", maxBuffer: 2 ** 28 } as const;
  const { status, stdout, stderr } = spawnSync(program, args, options);
  if (status !== 0) throw new Error(`${program}: ${stderr}`);
  return stdout;
}
