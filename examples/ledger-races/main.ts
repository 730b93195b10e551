import { command, type Program } from "@receipts/command-line/command-table.ts";
import { runInShell } from "@receipts/command-line/run-in-shell.ts";
import self from "./package.json" with { type: "json" };
import { raceClaim } from "./race-claim.ts";
import { redeliver } from "./redelivery/redeliver.ts";

const flags = {
  result: {
    valueName: "file",
    description: "write the result to this file, as JSON",
    writes: true,
  },
} as const;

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
  flags,
  run: raceClaim,
});

const redelivery = command({
  name: "redeliver",
  description: "send a bill and its correction to the relay, repeatedly and in every order",
  notes: `
Exit codes: 0 the ledger passes verification afterwards; 1 it does not; 2 could not run.`,
  operands: {
    script: {
      valueName: "file",
      description:
        "a script of `evenly attempt`, of which only the group and the two events are used",
      reads: true,
    },
  },
  flags,
  run: redeliver,
});

const program: Program = {
  name: "race-ledger",
  version: self.version,
  description: "Checks the ledger's functions for races on a temporary PostgreSQL server.",
  commands: [race, redelivery],
};

await runInShell(program, {});
