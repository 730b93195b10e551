import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { copyOfFixture, fixtureDump } from "./fixture-files.ts";
import type { Installed } from "./installed-packages.ts";
import { commandsOn, type LedgerCommands } from "./ledger-commands.ts";
import type { Database, Server } from "./support.ts";

export type RestoredLedger = {
  /** The copy of the release's `ledger/`, in which the commands run. */
  readonly directory: string;
  readonly evenly: LedgerCommands;
};

/** Loads a release's `ledger.sql`, or a backup, into a new database. */
export function restoreLedger(
  installed: Installed,
  server: Server,
  release: string,
  file = "ledger.sql",
): RestoredLedger & Database {
  const database = server.createDatabase();
  const directory = copyOfFixture(`${release}/ledger`);
  const evenly = commandsOn(installed, ["--database", database.url], directory);
  if (file.endsWith(".backup")) {
    evenly(["restore", file]);
  } else {
    database.psql(`do $$ begin create role ledger_app; exception when duplicate_object then end $$;
      ${fixtureDump(`${release}/ledger/${file}`)}`);
    evenly("migrate");
    // A restored dump has the transaction ids of another cluster.
    evenly("relay rebase");
  }
  return { ...database, directory, evenly };
}

/** Unpacks a release's data directory. */
export function unpackLedger(
  installed: Installed,
  release: string,
  fixture = "ledger",
): RestoredLedger & { readonly folder: string } {
  const directory = copyOfFixture(`${release}/${fixture}`);
  const input = brotliDecompressSync(readFileSync(path.join(directory, "folder.tar.br")));
  execFileSync("tar", ["-xf", "-", "-C", directory], { input });
  return {
    directory,
    folder: path.join(directory, "folder"),
    evenly: commandsOn(installed, ["--data", "folder"], directory),
  };
}
