// biome-ignore-all lint/performance/noBarrelFile: these tests import the repository through this file only.

import { receipts } from "../../engine/command-line.ts";
import { evenlyInShell } from "../../ledger/shell-commands.ts";
import type { Program } from "../../lib/command-line/command-table.ts";
import { parseArguments } from "../../lib/command-line/parse-arguments.ts";
import { findClientPrograms } from "../../scripts/servers/client-programs.ts";
import { startServer } from "../../scripts/servers/postgres.ts";
import { shellProgram } from "../../solver/shell-commands.ts";

// The only file in this directory that imports from the rest of the repository. When code moves, change this file
// and leave the tests as they are.

export { createTemporaryDirectory } from "../../lib/disk/cleanup-on-exit.ts";
export { getPackage, type PackageName } from "../packages/packed.ts";
export { createSharedTab } from "../site/support/shared-tab.ts";
export { setUpSite } from "../site/support/site-fixture.ts";
export { base, listSiteFiles, readSiteFile } from "../support/built-site.ts";

export type ProgramName = "yichus" | "evenly" | "receipts";

/** Parses a command line without running it. Returns undefined if the program would run it. */
export function usageError([name, ...args]: readonly string[]): string | undefined {
  const parse = <Context extends object>(program: Program<Context>) => {
    const parsed = parseArguments(program, args);
    return parsed.action === "run" ? undefined : JSON.stringify(parsed);
  };
  if (name === "yichus") return parse(shellProgram);
  if (name === "evenly") return parse(evenlyInShell);
  if (name === "receipts") return parse(receipts);
  throw new Error(`unknown program ${name}`);
}

/** Starts an empty PostgreSQL server. Returns its superuser URL and a function that runs a psql script on it. */
export async function startPostgres(): Promise<{
  readonly url: string;
  readonly psql: (script: string) => string;
  readonly stop: () => Promise<void>;
}> {
  const programs = await findClientPrograms();
  if (programs === undefined) throw new Error("this machine has no PostgreSQL with psql");
  const server = await startServer(programs.installation);
  const url = server.url("postgres", "postgres");
  return { url, psql: (script) => programs.psql(url, script), stop: server.stop };
}
