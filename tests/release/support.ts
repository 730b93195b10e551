// biome-ignore-all lint/performance/noBarrelFile: these tests import the repository through this file only.

import { receipts } from "../../engine/command-line.ts";
import { evenlyInShell } from "../../ledger/shell-commands.ts";
import { parseArguments } from "../../lib/command-line/parse-arguments.ts";
import { findClientPrograms } from "../../scripts/servers/client-programs.ts";
import { startServer } from "../../scripts/servers/postgres.ts";
import { shellProgram } from "../../solver/shell-commands.ts";

// The only file in this directory that imports from the rest of the repository. When code moves, change this file
// and leave the tests as they are.

export { createTemporaryDirectory } from "../../lib/disk/cleanup-on-exit.ts";
export { createAstroProject } from "../packages/astro-project.ts";
export { installSite } from "../packages/install-site.ts";
export { getPackage, type PackageName } from "../packages/packed.ts";
export { runScript, runWorkflow } from "../packages/pages-runner.ts";
export { shareInstall } from "../packages/shared-install.ts";
export { serveSite } from "../site/support/static-server.ts";
export { readSiteFile } from "../support/built-site.ts";

export type ProgramName = "yichus" | "evenly" | "receipts";

/** Parses a command line without running it. Returns undefined if the program would run it. */
export function usageError(commandLine: readonly string[]): string | undefined {
  const parsed = parse(commandLine);
  return parsed.action === "run" ? undefined : JSON.stringify(parsed);
}

/** Returns the help that a program prints for a command, with exit code 0. Returns undefined if it prints none. */
export function getHelp(command: readonly string[]): string | undefined {
  const parsed = parse([...command, "--help"]);
  return parsed.action === "text" ? parsed.text : undefined;
}

/** A superuser's URL of a database, and a function that runs a psql script in it. */
export type Database = { readonly url: string; readonly psql: (script: string) => string };

export type Server = Database & {
  /** Creates another empty database, with these options of `create database`. */
  readonly createDatabase: (options?: string) => Database;
  readonly stop: () => Promise<void>;
};

/** Starts an empty PostgreSQL server. */
export async function startPostgres(): Promise<Server> {
  const programs = await findClientPrograms();
  if (programs === undefined) throw new Error("this machine has no PostgreSQL with psql");
  const server = await startServer(programs.installation);
  const getDatabase = (name: string): Database => {
    const url = server.url("postgres", name);
    return { url, psql: (script) => programs.psql(url, script) };
  };
  const first = getDatabase("postgres");
  let count = 0;
  const createDatabase = (options = "") => {
    count += 1;
    first.psql(`create database ledger_${count} ${options}`);
    return getDatabase(`ledger_${count}`);
  };
  return { ...first, createDatabase, stop: server.stop };
}

function parse([name, ...args]: readonly string[]) {
  if (name === "yichus") return parseArguments(shellProgram, args);
  if (name === "evenly") return parseArguments(evenlyInShell, args);
  if (name === "receipts") return parseArguments(receipts, args);
  throw new Error(`unknown program ${name}`);
}
