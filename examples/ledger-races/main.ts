import { runInShell } from "@receipts/command-line/run-in-shell.ts";
import { command, type Program } from "@receipts/command-line/table.ts";
import self from "./package.json" with { type: "json" };
import { raceClaim } from "./race-claim.ts";

const race = command({
  name: "race",
  about: "try every order of the statements that functions of the ledger send",
  notes: `
Exit status: 0 the claim holds in every order; 1 it does not; 2 it could not be raced.`,
  operands: {
    claims: { takes: "file", about: "the source file of the claims", reads: true },
    claim: { about: "the name of one of them" },
  },
  flags: {
    result: { takes: "file", about: "write every order with its answers here", writes: true },
  },
  run: raceClaim,
});

const program: Program = {
  name: "race-ledger",
  version: self.version,
  about: "Races the ledger's own functions on a PostgreSQL.",
  commands: [race],
};

await runInShell(program, {});
