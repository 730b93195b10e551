import type { NamedText } from "@receipts/command-line/memory-files.ts";
import { runOverFiles } from "@receipts/command-line/run-over-files.ts";
import { thisMachine } from "../commands/this-machine.ts";
import type { LedgerNeeds } from "../commands/world.ts";
import { evenlyInShell as program } from "../shell-commands.ts";

/** What a command printed and wrote, and its exit status. */
export type Did = {
  readonly status: number;
  readonly out: string;
  readonly err: string;
  readonly written: ReadonlyMap<string, string>;
};

/** Runs a command on real servers and folders, in this process: it starts sooner than a new one. */
export function evenly(...words: readonly string[]): Promise<Did> {
  return evenlyWith({}, words);
}

/** Like `evenly`, with the given files or a replacement for `open`. */
export async function evenlyWith(
  { files = [], ...needs }: Partial<LedgerNeeds> & { readonly files?: readonly NamedText[] },
  args: readonly string[],
): Promise<Did> {
  // Tests must not touch the user's default ledger.
  const needed = { ...thisMachine(), person: undefined, ...needs };
  const finished = await runOverFiles(program, { args, files }, needed);
  return {
    status: finished.exitCode,
    out: finished.stdout,
    err: finished.stderr,
    written: new Map(finished.files.map(({ name, text }) => [name, text])),
  };
}
