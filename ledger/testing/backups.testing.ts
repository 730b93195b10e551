import { readFileSync } from "node:fs";
import { join } from "node:path";
import { sha256 } from "@receipts/formats/text/sync-digest.ts";
import type { Database } from "../store/database.ts";
import { getText } from "../store/row.ts";

/** A backup of the ledger in `stored/`, at format 1 and schema 0014. Every later release must restore it. Never edit it. */
export const storedBackupFile = join(import.meta.dirname, "stored", "format-1.backup");

export const storedBackup = readFileSync(storedBackupFile, "utf8");

/** Returns the stored backup with edited content and a matching digest, so that only the later checks can reject it. */
export function editStoredBackup(edit: (content: string) => string): string {
  const content = edit(storedBackup.slice(0, storedBackup.lastIndexOf('{"sha256"')));
  return `${content}{"sha256":"${sha256(content)}"}\n`;
}

/** Reads the sorted rows of every table in the current schema. It shares no code or table list with a backup. */
export function readAllRows(database: Database): Promise<Record<string, readonly string[]>> {
  return database.transaction("owner", async (session) => {
    await session.script("set local timezone = 'UTC'");
    const rowsByTable: Record<string, readonly string[]> = {};
    for (const table of await session.query(
      "select tablename::text as name from pg_tables where schemaname = current_schema()",
    )) {
      const name = getText(table, "name");
      const rows = await session.query(`select t::text as row from ${name} as t`);
      rowsByTable[name] = rows.map((row) => getText(row, "row")).sort();
    }
    return rowsByTable;
  });
}
