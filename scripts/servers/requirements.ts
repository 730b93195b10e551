import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { removeAfterUs } from "@receipts/disk/cleanup-on-exit.ts";
import {
  npmRequirement,
  npmRequirements,
  postgresPrograms,
  postgresServer,
} from "@receipts/formats/site/run-requirements.ts";
import { type Installation, notFoundMessage } from "@receipts/postgres/installations.ts";
import type { ServerDirectory } from "@receipts/postgres/temporary-server.ts";
import { type Requirements, Unavailable } from "receipts/runs/requirements.ts";
import { packageFiles } from "./npm-packages.ts";
import { createCluster, listInstallations, startServer } from "./postgres.ts";

type Options = {
  /** Whether the empty cluster is the one that a checkout keeps from run to run. */
  readonly fromKept?: boolean;
  /** The directory that npm packages are copied from. The default is the checkout's `node_modules`. */
  readonly modules?: string;
};

/** Opens requirements. Servers start from copies of one empty cluster, which is made when asked for. */
export function openRequirements(
  find: typeof listInstallations = listInstallations,
  {
    fromKept = false,
    modules = path.join(import.meta.dirname, "../../node_modules"),
  }: Options = {},
): Requirements {
  let cluster: ServerDirectory | undefined;
  let creating: Promise<ServerDirectory> | undefined;
  const preferred = async (): Promise<Installation> => {
    const [installation] = await find();
    if (installation === undefined) throw new Unavailable(notFoundMessage());
    return installation;
  };
  const newServer = async (installation: Installation) => {
    if (fromKept) return startServer(installation);
    creating ??= createCluster(installation);
    cluster = await creating;
    return startServer(installation, { cluster });
  };
  return {
    async provide({ requires }, work) {
      const unknown = requires.find((name) => !isProvided(name));
      if (unknown !== undefined) throw new Unavailable(`nothing here provides ${unknown}`);
      const programs = requires.includes(postgresPrograms) ? await preferred() : undefined;
      const files = packageFiles(npmRequirements({ requires }), modules);
      const server = requires.includes(postgresServer)
        ? await newServer(await preferred())
        : undefined;
      let packages: string | undefined;
      try {
        packages = files.size > 0 ? writeTemporary(files) : undefined;
        return await work({
          ...(server && { PGHOST: server.directory, PGUSER: "postgres", PGDATABASE: "postgres" }),
          ...(programs && { PATH: path.dirname(programs.initdb) }),
          ...(packages && { NODE_PATH: packages }),
        });
      } finally {
        if (packages !== undefined) rmSync(packages, { recursive: true, force: true });
        await server?.stop();
      }
    },
    close: () => cluster?.remove(),
  };
}

function isProvided(name: string): boolean {
  return name === postgresServer || name === postgresPrograms || npmRequirement(name) !== undefined;
}

/** Writes files into a new temporary directory, and returns it. */
function writeTemporary(files: ReadonlyMap<string, Buffer>): string {
  const directory = realpathSync(mkdtempSync(path.join(os.tmpdir(), "receipts-packages-")));
  removeAfterUs(directory);
  for (const [name, bytes] of files) {
    const file = path.join(directory, name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, bytes);
  }
  return directory;
}
