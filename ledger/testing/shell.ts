import type { Balances } from "@receipts/formats/ledger/balances.ts";
import { readBalances } from "../reads/balances.ts";
import { amountText } from "../report/words.ts";
import type { Database } from "../store/database.ts";
import { type Did, evenlyWith } from "./evenly.ts";
import { testStamps } from "./story.ts";

/** What a command line is given besides its words. Without `answers` there is no terminal. */
type Given = { readonly csv?: string; readonly answers?: readonly string[] };

/** A user's shell on one open ledger. */
export type Shell = {
  /** Runs a command line, which may quote words. `csv` is the file `a.csv`. */
  readonly run: (line: string, given?: Given) => Promise<Did & { readonly asked: string[] }>;
  /** Runs each writing command with `--yes`, and returns the last output. Throws if one fails. */
  readonly write: (...lines: readonly string[]) => Promise<string>;
  /** Returns the nonzero balances of one group, or of all, as sorted lines such as `Ann 6.00 EUR`. */
  readonly balances: (group?: string) => Promise<readonly string[]>;
};

export function shellOn(ledger: Database): Shell {
  // Seeded ids make the members who get leftover cents repeatable.
  const stamps = testStamps("shell");
  const run: Shell["run"] = async (line, { csv = "", answers = [] } = {}) => {
    const asked: string[] = [];
    const person = {
      ownFolder: () => ({ path: "own", hasLedger: true }),
      today: () => "2026-12-01",
      ask: async (question: string) => answers[asked.push(question) - 1],
    };
    const words = [...line.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
    const open = async () => ({ ...ledger, close: async () => undefined });
    const files = [{ name: "a.csv", text: csv }];
    return { ...(await evenlyWith({ open, files, person, stamps }, words)), asked };
  };
  return {
    run,
    write: async (...lines) => {
      let output = "";
      for (const line of lines) {
        const { status, out, err } = await run(`${line} --yes`);
        if (status !== 0) throw new Error(`evenly ${line}: ${err}`);
        output = out;
      }
      return output;
    },
    balances: async (group) => linesOf(await readBalances(ledger), group),
  };
}

function linesOf({ groups }: Balances, group: string | undefined): readonly string[] {
  return groups
    .filter(({ name }) => group === undefined || name === group)
    .flatMap(({ balances }) => balances)
    .filter(({ minor }) => minor !== 0n)
    .map(({ name, minor, currency }) => `${name} ${amountText(minor, currency)}`)
    .sort();
}
