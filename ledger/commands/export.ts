import { CannotRun } from "@receipts/command-line/world.ts";
import type { Book } from "@receipts/formats/ledger/book.ts";
import type { ExportFormat } from "../exchange/export.ts";
import { exportBook } from "../exchange/export.ts";
import { tableExport } from "../exchange/table-export.ts";
import { readBook } from "../reads/book.ts";
import { groupIn, type OfGroup } from "./of-group.ts";
import type { LedgerOptions } from "./open-ledger.ts";
import { withLedger } from "./open-ledger.ts";
import { printOrWrite, requireLedger } from "./output.ts";
import type { World } from "./world.ts";

type ExportOptions = LedgerOptions &
  OfGroup & {
    readonly to: ExportFormat | "table";
    readonly names?: boolean;
    readonly result?: string | undefined;
  };

/** `evenly export --to csv|jsonl|hledger|beancount|table` */
export async function exportCommand(world: World, options: ExportOptions): Promise<number> {
  const place = requireLedger(world, options);
  const book = await withLedger(world, place, async (database) =>
    readBook(database, { group: await groupIn(database, options) }),
  );
  printOrWrite(world, exported(book, options), options.result);
  return 0;
}

function exported(book: Book, { to, names = false }: ExportOptions): string {
  if (to !== "table") return exportBook(book, to, { byName: names });
  const [group, ...others] = book.groups;
  if (group !== undefined && others.length === 0) return tableExport(group);
  const has = group === undefined ? "no group" : `${others.length + 1} groups`;
  throw new CannotRun(
    `--to table exports one group, but the ledger has ${has}: select one with --group NAME`,
  );
}
