import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { expect } from "vitest";
import { fixtureText } from "./fixture-files.ts";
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

/** Lets those programs start `evenly`, and returns their `PATH`. */
export function putEvenlyOnPath(directory: string): NodeJS.ProcessEnv {
  writeFileSync(
    path.join(directory, "evenly"),
    `#!/bin/sh\nexec "${process.execPath}" node_modules/evenly/bin/evenly.mjs "$@"\n`,
    { mode: 0o755 },
  );
  return { PATH: `${directory}${path.delimiter}${process.env["PATH"]}` };
}

/** Compares the output of `balances` or `log` with each of these files of a release, apart from the wording in `text`. */
export function expectStoredReports(
  evenly: LedgerCommands,
  release: string,
  files: readonly string[],
): void {
  const omitWording = (key: string, value: unknown) => (key === "text" ? undefined : value);
  for (const file of files) {
    const command = file.endsWith("log.json") ? "log" : "balances";
    expect(JSON.parse(evenly(`${command} --format json`))).toMatchObject(
      JSON.parse(fixtureText(`${release}/ledger/${file}`), omitWording),
    );
  }
}
