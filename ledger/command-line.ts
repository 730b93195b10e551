import type { Program } from "@receipts/command-line/table.ts";
import { parked, relay, status } from "./commands/tables/delivering.ts";
import { exportBook, importFile } from "./commands/tables/exchanging.ts";
import {
  apply,
  attempt,
  heads,
  migrate,
  rebuildBalances,
  verifyLedger,
} from "./commands/tables/keeping.ts";
import { balances, feed, log, paid, settleUp, why } from "./commands/tables/reading.ts";
import type { LedgerNeeds } from "./commands/world.ts";
import self from "./package.json" with { type: "json" };

// `commands/tables/` declares each command's flags and files. Its code is in `commands/` and loads on demand.
// Commands that need a shell are in `shell-commands.ts`.

/** The commands of `evenly` that run both in a shell and on a page. */
export const evenly: Program<LedgerNeeds> = {
  name: "evenly",
  version: self.version,
  about: "Shared expenses as an append-only double-entry ledger on PostgreSQL.",
  notes: `
Exit codes: 0 success, 1 problems found, 2 could not run, 3 internal error.`,
  commands: [
    migrate,
    apply,
    attempt,
    verifyLedger,
    heads,
    rebuildBalances,
    balances,
    paid,
    settleUp,
    feed,
    log,
    why,
    exportBook,
    importFile,
    relay,
    status,
    parked,
  ],
};
