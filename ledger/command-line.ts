import type { Program } from "@receipts/command-line/command-table.ts";
import type { LedgerServices } from "./commands/context.ts";
import { parked, relay, status } from "./commands/tables/delivery.ts";
import { exportLedger, importFile } from "./commands/tables/import-export.ts";
import {
  apply,
  attempt,
  heads,
  migrate,
  rebuildBalances,
  verifyLedger,
} from "./commands/tables/maintenance.ts";
import { balances, feed, log, paid, settleUp, why } from "./commands/tables/reports.ts";
import self from "./package.json" with { type: "json" };

// `commands/tables/` declares each command's flags and files. The implementations are in `commands/` and are loaded on
// demand. Commands that cannot run in the browser are in `shell-commands.ts`.

/** The `evenly` commands that run both in a shell and in the browser. */
export const evenly: Program<LedgerServices> = {
  name: "evenly",
  version: self.version,
  description: "Shared expenses as an append-only double-entry ledger on PostgreSQL.",
  exitCodes: "0 success; 1 problems found; 2 could not run; 3 internal error",
  manual: "docs/evenly/",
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
    exportLedger,
    importFile,
    relay,
    status,
    parked,
  ],
};
