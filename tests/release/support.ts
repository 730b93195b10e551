// biome-ignore-all lint/performance/noBarrelFile: these tests import the repository through this file only.

import { receipts } from "../../engine/command-line.ts";
import { evenlyInShell } from "../../ledger/shell-commands.ts";
import { readArguments } from "../../lib/command-line/read-arguments.ts";
import type { Program } from "../../lib/command-line/table.ts";
import { astroPackage } from "../../scripts/pack/astro-package.ts";
import { enginePackage } from "../../scripts/pack/engine-package.ts";
import { programPackage } from "../../scripts/pack/program-package.ts";
import { findClientPrograms } from "../../scripts/servers/client-programs.ts";
import { startServer } from "../../scripts/servers/postgres.ts";
import { yichusInShell } from "../../solver/shell-commands.ts";

// The only file in this directory that imports from the rest of the repository. When code moves, change this file
// and leave the tests as they are.

export { openedSite } from "../site/support/opened-site.ts";
export { sharedTab } from "../site/support/shared-tab.ts";
export { base, builtBytes, builtFiles } from "../support/built-site.ts";

/** For each package name, a function that packs the current sources as `npm run pack` does. */
export const packers = {
  yichus: () => programPackage("yichus"),
  evenly: () => programPackage("evenly"),
  receipts: enginePackage,
  "@receipts/astro": astroPackage,
};

export type PackageName = keyof typeof packers;
export type ProgramName = Exclude<PackageName, "@receipts/astro">;

/** Parses a command line without running it. Returns undefined if the program would run it. */
export function usageError([name, ...words]: readonly string[]): string | undefined {
  const parse = <Needs extends object>(program: Program<Needs>) => {
    const asked = readArguments(program, words);
    return asked.asks === "run" ? undefined : JSON.stringify(asked);
  };
  if (name === "yichus") return parse(yichusInShell);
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
