import { command } from "@receipts/command-line/command-table.ts";
import type { LedgerCommandContext } from "../context.ts";
import { eventsFlag, locationFlags, outputFlags, snapshotFlag, tamperFlag } from "./flags.ts";

// Commands that create, write to and verify a ledger.

export const migrate = command({
  name: "migrate",
  description: "create a ledger, or upgrade it to the latest schema",
  examples: ["--database postgres:///ledger"],
  flags: {
    ...locationFlags,
    schema: {
      valueName: "file",
      description: "write the complete schema to this file as SQL",
      writes: true,
    },
  },
  run: async (args, context: LedgerCommandContext) =>
    (await import("../migrate.ts")).migrateCommand(context, args),
});

export const apply = command({
  name: "apply",
  description: "record events and append their journals",
  examples: ["events.json --database postgres:///ledger"],
  details: `
Without --database or --data, the events go to the server in EVENLY_DATABASE if that is set, and otherwise to a
ledger in memory. The command names the ledger on standard error.`,
  operands: { events: { description: "an evenly.events/1 or evenly.events/2 file", reads: true } },
  flags: { ...locationFlags, ...outputFlags, ...snapshotFlag },
  run: async ({ events: file, ...args }, context: LedgerCommandContext) =>
    (await import("../apply.ts")).applyCommand(context, { ...args, file }),
});

export const attempt = command({
  name: "attempt",
  description: "run a script on a new in-memory ledger and report which steps are rejected",
  examples: ["script.json"],
  operands: { script: { description: "an evenly.script/1 file", reads: true } },
  flags: { ...outputFlags, ...snapshotFlag },
  run: async ({ script: file, ...args }, context: LedgerCommandContext) =>
    (await import("../attempt.ts")).attemptCommand(context, { ...args, file }),
});

export const verifyLedger = command({
  name: "verify-ledger",
  description: "check balances, journals, hash chains and database guards",
  examples: ["", "--database postgres:///ledger --anchor heads.json"],
  exitCodes: "0 clean; 1 problems found; 2 could not run (for example, the server is down)",
  commonFlags: ["database", "data", "anchor"],
  flags: {
    ...locationFlags,
    ...eventsFlag,
    ...tamperFlag,
    ...outputFlags,
    ...snapshotFlag,
    anchor: {
      valueName: "file",
      description: "also check against chain heads saved earlier by `evenly heads`",
      reads: true,
    },
  },
  run: async (args, context: LedgerCommandContext) =>
    (await import("../verify-ledger.ts")).verifyCommand(context, args),
});

export const heads = command({
  name: "heads",
  description: "print the head of each group's hash chain, for verify-ledger --anchor",
  examples: ["--database postgres:///ledger --result heads.json"],
  flags: { ...locationFlags, ...eventsFlag, ...outputFlags },
  run: async (args, context: LedgerCommandContext) =>
    (await import("../heads.ts")).headsCommand(context, args),
});

export const rebuildBalances = command({
  name: "rebuild-balances",
  description: "recompute balances from the postings",
  examples: [""],
  commonFlags: ["database", "data"],
  operands: { group: { description: "a group id (default: all groups)", isOptional: true } },
  flags: { ...locationFlags, ...eventsFlag, ...tamperFlag, ...outputFlags, ...snapshotFlag },
  run: async (args, context: LedgerCommandContext) =>
    (await import("../rebuild-balances.ts")).rebuildCommand(context, args),
});
