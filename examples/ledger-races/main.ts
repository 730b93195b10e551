import { command, type Program } from "@receipts/command-line/command-table.ts";
import { runInShell } from "@receipts/command-line/run-in-shell.ts";
import self from "./package.json" with { type: "json" };
import { raceClaim } from "./race-claim.ts";

const race = command({
  name: "race",
  description: "run every interleaving of the statements that the ledger's functions send",
  notes: `
Exit codes: 0 the claim holds in every interleaving; 1 the claim is violated; 2 could not run.`,
  operands: {
    claims: {
      valueName: "file",
      description: "the source file that defines the claims",
      reads: true,
    },
    claim: { description: "the name of the claim to check" },
  },
  flags: {
    result: {
      valueName: "file",
      description: "write the result to this file, as JSON",
      writes: true,
    },
  },
  run: raceClaim,
});

const program: Program = {
  name: "race-ledger",
  version: self.version,
  description: "Checks the ledger's functions for races on a temporary PostgreSQL server.",
  commands: [race],
};

await runInShell(program, {});
