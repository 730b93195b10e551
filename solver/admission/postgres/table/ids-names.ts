import { sha256 } from "@receipts/formats/text/sync-digest.ts";
import type { BalanceTable } from "./table.ts";

/** PostgreSQL truncates longer identifiers, which could make two balance tables share one ids table. */
const identifierBytesMax = 63;

export function getDefaultName({ name, balance }: BalanceTable): string {
  const fullName = `yichus_applied_${name}_${balance.name}`;
  return Buffer.byteLength(fullName) <= identifierBytesMax ? fullName : getHashedName(fullName);
}

export function getUniqueName(table: string, column: string): string {
  return getHashedName(JSON.stringify([table, column]));
}

function getHashedName(text: string): string {
  return `yichus_applied_${sha256(text).slice(0, 16)}`;
}
