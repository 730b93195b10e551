import type { Balances } from "@receipts/formats/ledger/balances.ts";
import { formatMoney } from "../messages/problem-messages.ts";
import { readBalances } from "../reads/balances.ts";
import type { Database } from "../store/database.ts";
import { type CommandResult, runEvenlyWith } from "./evenly.ts";
import { testIdsAndClock } from "./event-fixtures.ts";
import { listPrintedCommands } from "./printed-commands.ts";

/** The inputs of a command besides its arguments. Without `answers`, the command runs as if there were no terminal. */
type RunOptions = {
  readonly csv?: string;
  readonly file?: string;
  readonly answers?: readonly string[];
};

/** Simulates a user's shell, in which every command runs on the same open ledger. */
export type TestShell = {
  /** Runs a command line, which may contain quoted arguments. `csv` is the content of `file`, by default `a.csv`. */
  readonly run: (
    line: string,
    options?: RunOptions,
  ) => Promise<CommandResult & { readonly prompts: string[] }>;
  /** Runs a command that is refused, and then the printed command that has `flag`. */
  readonly follow: (line: string, flag: string, options?: RunOptions) => Promise<CommandResult>;
  /**
   * Runs commands that modify the ledger, each with `--yes`, and returns the output of the last one. Throws if a
   * command fails.
   */
  readonly write: (...lines: readonly string[]) => Promise<string>;
  /** Returns the nonzero balances of one group, or of all, as sorted lines such as `Ann 6.00 EUR`. */
  readonly balances: (group?: string) => Promise<readonly string[]>;
};

export function createTestShell(ledger: Database, seed = "shell"): TestShell {
  // Ids decide which members get the leftover cents of a split, so seeded ids make the results repeatable.
  const idsAndClock = testIdsAndClock(seed);
  const run: TestShell["run"] = async (line, { csv = "", file = "a.csv", answers = [] } = {}) => {
    const prompts: string[] = [];
    const user = {
      getDefaultDirectory: () => ({ path: "own", hasLedger: true }),
      today: () => "2026-12-01",
      ask: async (question: string) => answers[prompts.push(question) - 1],
    };
    const args = [...line.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
    const open = async () => ({ ...ledger, close: async () => undefined });
    const files = [{ name: file, text: csv }];
    return { ...(await runEvenlyWith({ open, files, user, idsAndClock }, args)), prompts };
  };
  return {
    run,
    follow: async (line, flag, options) => {
      const { status, out, err } = await run(line, options);
      const command = listPrintedCommands(err).find((args) => args.join(" ").includes(flag));
      if (status !== 2 || command === undefined) throw new Error(`evenly ${line}: ${out}${err}`);
      return run(command.map((word) => `"${word}"`).join(" "), options);
    },
    write: async (...lines) => {
      let output = "";
      for (const line of lines) {
        const { status, out, err } = await run(`${line} --yes`);
        if (status !== 0) throw new Error(`evenly ${line}: ${err}`);
        output = out;
      }
      return output;
    },
    balances: async (group) => formatBalanceLines(await readBalances(ledger), group),
  };
}

function formatBalanceLines({ groups }: Balances, group: string | undefined): readonly string[] {
  return groups
    .filter(({ name }) => group === undefined || name === group)
    .flatMap(({ balances }) => balances)
    .filter(({ minor }) => minor !== 0n)
    .map(({ name, minor, currency }) => `${name} ${formatMoney(minor, currency)}`)
    .sort();
}
