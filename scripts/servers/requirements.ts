import { mkdirSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import os from "node:os";
import path from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import {
  getNpmRequirements,
  needsPostgres,
  parseNpmRequirement,
  postgresPrograms,
  postgresServer,
} from "@receipts/formats/site/run-requirements.ts";
import { formatNotFoundMessage, type Installation } from "@receipts/postgres/installations.ts";
import { type Requirements, UnavailableError } from "receipts/runs/requirements.ts";
import { readPackageFiles } from "./npm-packages.ts";
import { listInstallations, startServer } from "./postgres.ts";

type RequirementsOptions = {
  /** The directory that npm packages are copied from. The default is the checkout's `node_modules`. */
  readonly modules?: string;
};

/**
 * Creates the provider of what a run lists under `requires` in the manifest: a PostgreSQL server, PostgreSQL's
 * programs, or npm packages.
 */
export function openRequirements(
  findInstallations: typeof listInstallations = listInstallations,
  { modules = path.join(import.meta.dirname, "../../node_modules") }: RequirementsOptions = {},
): Requirements {
  const findPreferredInstallation = async (): Promise<Installation> => {
    const [installation] = await findInstallations();
    if (installation === undefined) throw new UnavailableError(formatNotFoundMessage());
    return installation;
  };
  return {
    async provide(run, work) {
      const { requires } = run;
      const unsupportedRequirement = requires.find((name) => !isProvided(name));
      if (unsupportedRequirement !== undefined)
        throw new UnavailableError(`nothing here provides ${unsupportedRequirement}`);
      // A machine with only the client cannot execute psql cells.
      const installation = needsPostgres(run) && (await findPreferredInstallation());
      const programs = requires.includes(postgresPrograms) && installation;
      const files = readPackageFiles(getNpmRequirements({ requires }), modules);
      const server = requires.includes(postgresServer)
        ? await startServer(await findPreferredInstallation())
        : undefined;
      let packages: string | undefined;
      try {
        packages = files.size > 0 ? writeToTemporaryDirectory(files) : undefined;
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
    close: () => undefined,
  };
}

function isProvided(name: string): boolean {
  return (
    name === postgresServer || name === postgresPrograms || parseNpmRequirement(name) !== undefined
  );
}

/** Writes files into a new temporary directory, and returns it. */
function writeToTemporaryDirectory(files: ReadonlyMap<string, Buffer>): string {
  const directory = realpathSync(
    createTemporaryDirectory(path.join(os.tmpdir(), "receipts-packages-")),
  );
  for (const [name, bytes] of files) {
    const file = path.join(directory, name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, bytes);
  }
  return directory;
}
