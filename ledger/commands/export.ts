import { CannotRunError } from "@receipts/command-line/context.ts";
import type { LedgerSnapshot } from "@receipts/formats/ledger/snapshot.ts";
import type { ExportFormat } from "../import-export/export/export.ts";
import { exportLedger } from "../import-export/export/export.ts";
import { exportTable } from "../import-export/export/table-export.ts";
import { readLedgerSnapshot } from "../reads/snapshot.ts";
import type { LedgerCommandContext } from "./context.ts";
import { type GroupFilter, resolveGroupFlag } from "./group-filter.ts";
import type { LedgerOptions } from "./open-ledger.ts";
import { withLedger } from "./open-ledger.ts";
import { printOrWrite, requireLedger } from "./output.ts";

type ExportOptions = LedgerOptions &
  GroupFilter & {
    readonly to: ExportFormat | "table";
    /** Whether account names use the members' names instead of their ids. */
    readonly names?: boolean;
    readonly result?: string | undefined;
  };

/** Runs `evenly export --to csv|jsonl|hledger|beancount|table`. */
export async function exportCommand(
  context: LedgerCommandContext,
  options: ExportOptions,
): Promise<number> {
  const location = requireLedger(context, options);
  const snapshot = await withLedger(context, location, async (database) =>
    readLedgerSnapshot(database, { group: await resolveGroupFlag(database, options) }),
  );
  printOrWrite(context, renderExport(snapshot, options), options.result);
  return 0;
}

function renderExport(snapshot: LedgerSnapshot, { to, names = false }: ExportOptions): string {
  if (to !== "table") return exportLedger(snapshot, to, { byName: names });
  const [group, ...others] = snapshot.groups;
  if (group !== undefined && others.length === 0) return exportTable(group);
  const groupCount = group === undefined ? "no group" : `${others.length + 1} groups`;
  throw new CannotRunError(
    `--to table exports one group, but the ledger has ${groupCount}: select one with --group NAME`,
  );
}
