import { runInShell } from "@receipts/command-line/run-in-shell.ts";
import { command, type Program } from "@receipts/command-line/table.ts";
import self from "./package.json" with { type: "json" };
import { raceClaim } from "./race-claim.ts";

const race = command({
  name: "race",
  about: "run every interleaving of the statements that the ledger's functions send",
  notes: `
Exit codes: 0 the claim holds in every interleaving; 1 the claim is violated; 2 could not run.`,
  operands: {
    claims: { takes: "file", about: "the source file that defines the claims", reads: true },
    claim: { about: "the name of the claim to check" },
  },
  flags: {
    result: { takes: "file", about: "write the result to this file, as JSON", writes: true },
  },
  run: raceClaim,
});

const program: Program = {
  name: "race-ledger",
  version: self.version,
  about: "Checks the ledger's functions for races on a temporary PostgreSQL server.",
  commands: [race],
};

await runInShell(program, {});
