import type { Command } from "@receipts/command-line/command-table.ts";
import { runInShell } from "@receipts/command-line/run-in-shell.ts";
import { receipts } from "receipts/command-line.ts";

/** Runs a command of the engine's table as the npm script of the same name. */
export function runAsScript(command: Command): Promise<void> {
  const typedAs = `npm run ${command.name} --`;
  return runInShell({ ...command, typedAs, version: receipts.version }, {});
}
