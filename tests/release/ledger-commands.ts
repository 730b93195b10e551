import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { brotliDecompressSync } from "node:zlib";
import { expect } from "vitest";
import { copyOfFixture, fixtureLines } from "./fixture-files.ts";
import type { Installed } from "./installed-packages.ts";

/** Runs a command on one ledger, checks its exit code, and returns its standard output. */
export type LedgerCommands = (line: string | readonly string[], expectedStatus?: number) => string;

/** Returns the commands for the ledger that the flags name. */
export function commandsOn(
  { run }: Installed,
  storageFlags: readonly string[],
  cwd?: string,
): LedgerCommands {
  return (line, expectedStatus = 0) => {
    const args = typeof line === "string" ? line.split(" ") : line;
    const { status, stdout, stderr } = run("evenly", [...args, ...storageFlags], cwd);
    expect(status, `evenly ${args.join(" ")}: ${stdout}${stderr}`).toBe(expectedStatus);
    return stdout;
  };
}

/** Imports the packed library. */
export function importEvenly({ directoryOf }: Installed): Promise<typeof import("evenly")> {
  return import(pathToFileURL(path.join(directoryOf("evenly"), "bin", "index.mjs")).href);
}

/** Lets the programs in a directory import the packed library. */
export function linkEvenly({ directoryOf }: Installed, directory: string): void {
  mkdirSync(path.join(directory, "node_modules"));
  symlinkSync(directoryOf("evenly"), path.join(directory, "node_modules", "evenly"));
}

/** Copies a release's ledger fixture for the running test, and unpacks its data directory. */
export function unpackLedger(installed: Installed, release: string) {
  const directory = copyOfFixture(`${release}/ledger`);
  const input = brotliDecompressSync(readFileSync(path.join(directory, "folder.tar.br")));
  execFileSync("tar", ["-xf", "-", "-C", directory], { input });
  const folder = path.join(directory, "folder");
  return {
    directory,
    folder,
    evenly: commandsOn(installed, ["--data", "folder"], directory),
    dropEmptyDirectories: () => execFileSync("find", [folder, "-type", "d", "-empty", "-delete"]),
  };
}

/**
 * Runs each line of a release's `expected/later.txt` with `flags`, and checks the balances after it. Returns the number
 * of journals after each.
 */
export function runLaterSteps(
  evenly: LedgerCommands,
  release: string,
  flags: readonly string[],
): readonly number[] {
  return fixtureLines(`${release}/ledger/expected/later.txt`).map((step) => {
    const [command = "", expected = ""] = step.split(" | ");
    evenly([...command.split(" "), ...flags]);
    const balances: Record<string, string>[] = JSON.parse(evenly("balances --format json"))
      .groups[0].balances;
    const actual = balances.map(({ name, minor, currency }) => `${name} ${minor} ${currency}`);
    expect(actual.sort(), step).toEqual(expected.split(", ").sort());
    return JSON.parse(evenly("verify-ledger --format json")).scanned.journals;
  });
}
