import { command } from "@receipts/command-line/table.ts";
import type { World } from "../world.ts";
import { book, events, output, place, tamper } from "./flags.ts";

// Commands that make a ledger, write to it and check it.

export const migrate = command({
  name: "migrate",
  about: "create a ledger, or upgrade it to the latest schema",
  flags: {
    ...place,
    schema: {
      takes: "file",
      about: "write the complete schema to this file as SQL",
      writes: true,
    },
  },
  run: async (given, world: World) => (await import("../migrate.ts")).migrateCommand(world, given),
});

export const apply = command({
  name: "apply",
  about: "record events and append their journals",
  operands: { events: { about: "an evenly.events/1 or evenly.events/2 file", reads: true } },
  flags: { ...place, ...output, ...book },
  run: async ({ events: file, ...given }, world: World) =>
    (await import("../apply.ts")).applyCommand(world, { ...given, file }),
});

export const attempt = command({
  name: "attempt",
  about: "run a script on a new in-memory ledger and report which steps are rejected",
  operands: { script: { about: "an evenly.script/1 file", reads: true } },
  flags: { ...output, ...book },
  run: async ({ script: file, ...given }, world: World) =>
    (await import("../attempt.ts")).attemptCommand(world, { ...given, file }),
});

export const verifyLedger = command({
  name: "verify-ledger",
  about: "check balances, journals, hash chains and database guards",
  notes: `
Exit codes: 0 clean, 1 problems found, 2 could not run (for example, the server is down).`,
  flags: {
    ...place,
    ...events,
    ...tamper,
    ...output,
    ...book,
    anchor: {
      takes: "file",
      about: "also check against chain heads saved earlier by `evenly heads`",
      reads: true,
    },
  },
  run: async (given, world: World) =>
    (await import("../verify-ledger.ts")).verifyCommand(world, given),
});

export const heads = command({
  name: "heads",
  about: "print the head of each group's hash chain, for verify-ledger --anchor",
  flags: { ...place, ...events, ...output },
  run: async (given, world: World) => (await import("../heads.ts")).headsCommand(world, given),
});

export const rebuildBalances = command({
  name: "rebuild-balances",
  about: "recompute balances from the postings",
  operands: { group: { about: "a group id (default: all groups)", isOptional: true } },
  flags: { ...place, ...events, ...tamper, ...output, ...book },
  run: async (given, world: World) =>
    (await import("../rebuild-balances.ts")).rebuildCommand(world, given),
});
