import type { InMemoryFile } from "@receipts/command-line/memory-files.ts";
import { runInMemory } from "@receipts/command-line/run-in-memory.ts";
import type { LedgerServices } from "../commands/context.ts";
import { createNodeServices } from "../commands/node-services.ts";
import { evenlyInShell as program } from "../shell-commands.ts";

/** What a command printed and wrote, and its exit status. */
export type CommandResult = {
  readonly status: number;
  readonly out: string;
  readonly err: string;
  /** The contents of the files that the command wrote, by name. */
  readonly written: ReadonlyMap<string, string>;
};

/**
 * Runs a command against real servers and directories. It runs in this process, which is faster than starting a new
 * one.
 */
export function runEvenly(...args: readonly string[]): Promise<CommandResult> {
  return runEvenlyWith({}, args);
}

/** Like `runEvenly`, with the given files or a replacement for `open`. */
export async function runEvenlyWith(
  {
    files = [],
    ...overrides
  }: Partial<LedgerServices> & { readonly files?: readonly InMemoryFile[] },
  args: readonly string[],
): Promise<CommandResult> {
  // Tests must not touch the user's default ledger.
  const dependencies = { ...createNodeServices(), user: undefined, ...overrides };
  const finished = await runInMemory(program, { args, files }, dependencies);
  return {
    status: finished.exitCode,
    out: finished.stdout,
    err: finished.stderr,
    written: new Map(finished.files.map(({ name, text }) => [name, text])),
  };
}
