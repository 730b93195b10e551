import { command } from "@receipts/command-line/command-table.ts";
import type { LedgerCommandContext } from "../context.ts";
import { locationFlags } from "./flags.ts";

// Commands that stream a whole ledger to or from a file, and so run only in a shell.

export const backup = command({
  name: "backup",
  description: "write the whole ledger, with its history, to a file",
  examples: ["ledger.backup", "ledger.backup --overwrite --database postgres:///ledger"],
  exitCodes: "0 written; 1 written, but the ledger fails verification; 2 could not run",
  operands: {
    file: { description: "the backup file to create, or - for standard output", writes: true },
  },
  flags: { overwrite: { description: "replace the file if it exists" }, ...locationFlags },
  run: async (args, context: LedgerCommandContext) =>
    (await import("../backup.ts")).backupCommand(context, args),
});

export const restore = command({
  name: "restore",
  description: "load a backup into a new or empty ledger, and verify it",
  examples: ["ledger.backup --data copy", "ledger.backup --database postgres:///ledger"],
  operands: {
    file: {
      description: "a file that `evenly backup` wrote, or - for standard input",
      reads: true,
    },
  },
  flags: locationFlags,
  run: async (args, context: LedgerCommandContext) =>
    (await import("../backup.ts")).restoreCommand(context, args),
});
