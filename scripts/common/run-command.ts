import type { Command } from "@receipts/command-line/command-table.ts";
import { runInShell } from "@receipts/command-line/run-in-shell.ts";
import project from "../../package.json" with { type: "json" };

const internalErrorExitCode = 3;

/** Runs a command as the npm script of the same name. */
export async function runAsScript(command: Command): Promise<void> {
  const invocation = `npm run ${command.name} --`;
  await runInShell({ ...command, invocation, version: project.version }, {});
  // A server or a watcher that the command started must not keep a crashed script alive.
  if (process.exitCode === internalErrorExitCode) process.exit();
}
