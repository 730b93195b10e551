import * as terminal from "@receipts/command-line/terminal.ts";
import { escapeWorkflowCommands } from "./workflow-commands.ts";

// Prints lines that may quote the output of a run.

export function printLine(line: string): void {
  terminal.printLine(escapeWorkflowCommands(line));
}

export function printError(line: string): void {
  terminal.printError(escapeWorkflowCommands(line));
}

/** Returns whether a person can read the output and answer. */
export function isAtTerminal(): boolean {
  return process.stdin.isTTY === true && process.stdout.isTTY === true;
}
