import { cpSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect } from "vitest";
import { engines } from "../store/local/engines.ts";
import { essentialEntries, readVersion } from "../store/local/layout.ts";
import { type CommandResult, runEvenly } from "./evenly.ts";

export const createGroup = "group add Flat Ann Bea --yes";

/**
 * Creates a local ledger with one expense, which tests copy. `version` selects another engine than that of new ledgers.
 * All directories are removed after the test file.
 */
export async function useLocalLedgers(version?: string) {
  const parent = mkdtempSync(join(tmpdir(), "evenly-local-"));
  afterAll(() => rmSync(parent, { recursive: true, force: true }));
  const newDirectory = () => mkdtempSync(join(parent, "ledger-"));
  const original = newDirectory();
  if (version !== undefined) {
    const engine = await engines.get(version)?.();
    await (await engine?.PGlite.create(original))?.close();
    expect(readVersion(original)).toBe(version);
  }
  await run(createGroup, original);
  await run("add Tea 9 EUR --paid Ann --yes", original);
  const copyLedger = (directory = newDirectory()) => {
    cpSync(original, directory, { recursive: true });
    return directory;
  };
  const optionalEntries = readdirSync(original).filter((name) => !essentialEntries.includes(name));
  return { original, optionalEntries, newDirectory, copyLedger };
}

/** Runs a command line on the ledger in a directory. */
export function run(line: string, directory: string): Promise<CommandResult> {
  return runEvenly(...line.split(" "), "--data", directory);
}

/** Asserts that the ledger in a directory has the balances of the original. */
export async function expectIntact(directory: string): Promise<void> {
  expect(await run("balances", directory)).toMatchObject({
    err: "",
    out: expect.stringContaining("-4.50"),
  });
}
