import { tryParseJson } from "@receipts/formats/json/try-parse-json.ts";
import * as z from "zod";
import { BackupError, createDamageError } from "./problem.ts";
import { OLDEST_BACKUP_SCHEMA } from "./tables.ts";

// The lines of a backup. docs/evenly/backup.md describes the format.

const FORMAT = "evenly.backup/1";

/** The longest line, in UTF-16 code units. A backup with a longer row is neither written nor restored. */
export const lineLengthMax = 64_000_000;

/** Makes the text of a value independent of the server's configuration. */
export const VALUE_SETTINGS = `
  set local timezone = 'UTC';
  set local datestyle = 'ISO, YMD';
  set local bytea_output = 'hex'`;

export function encodeHeader(schema: string): string {
  return JSON.stringify({ format: FORMAT, schema });
}

export function encodeTableStart(table: string, columns: readonly string[]): string {
  return JSON.stringify({ table, columns });
}

export function encodeDigest(sha256: string): string {
  return JSON.stringify({ sha256 });
}

export function isDigestLine(line: string): boolean {
  return line.startsWith('{"sha256":');
}

const formatSchema = z.object({ format: z.string().regex(/^evenly\.backup\/[1-9]\d{0,5}$/) });
const headerSchema = z.strictObject({
  format: z.string(),
  schema: z.string().regex(/^\d{4}_[\w.-]{1,200}$/),
});

/** Returns the schema that the first line names. Throws unless it is among `knownSchemas`. */
export function decodeHeader(file: string, line: string, knownSchemas: readonly string[]): string {
  const json = tryParseJson(line);
  const format = formatSchema.safeParse(json).data?.format;
  if (format === undefined) throw createNotBackupError(file);
  if (format !== FORMAT)
    throw new BackupError(
      "backup_newer",
      file,
      `the backup has the format ${format}, but this version reads ${FORMAT}. Upgrade evenly`,
    );
  const schema = headerSchema.safeParse(json).data?.schema;
  if (schema === undefined || schema < OLDEST_BACKUP_SCHEMA)
    throw createDamageError(`${file}:1`, "the header is invalid");
  if (!knownSchemas.includes(schema))
    throw new BackupError(
      "backup_newer",
      file,
      `the backup has the schema ${schema}, which this version does not know. Upgrade evenly`,
    );
  return schema;
}

export function createNotBackupError(file: string): BackupError {
  return new BackupError(
    "not_a_backup",
    file,
    "this is not an evenly backup. Pass a file that `evenly backup` wrote, uncompressed and in UTF-8",
  );
}

/** Returns whether a line is an array of `width` strings and nulls. */
export function isRow(line: string, width: number): boolean {
  const row = tryParseJson(line);
  return (
    Array.isArray(row) &&
    row.length === width &&
    row.every((value) => value === null || typeof value === "string")
  );
}
