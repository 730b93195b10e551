import { existsSync, mkdtempSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, expect, test } from "vitest";
import { restore } from "../index.ts";
import { editStoredBackup, storedBackup } from "../testing/backups.testing.ts";
import { lineLengthMax } from "./format.ts";
import { checkBackup } from "./restore.ts";

const directory = mkdtempSync(join(tmpdir(), "evenly-backup-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));
const file = join(directory, "a.backup");
const folder = join(directory, "ledger");

async function expectRejection(path: string, code: string, text: string): Promise<void> {
  expect(await restore({ folder }, { file: path })).toMatchObject({
    ok: false,
    problem: { code, message: expect.stringContaining(text), place: expect.stringContaining(path) },
  });
  expect(existsSync(folder)).toBe(false);
}

const withSchema = (name: string) => editStoredBackup((text) => text.replace(/0014_[^"]*/, name));

test.each([
  ["an empty file", "", "backup_damaged", "truncated"],
  ["a file cut within a row", storedBackup.slice(0, 9000), "backup_damaged", "truncated"],
  [
    "a file cut before its digest",
    storedBackup.replace(/.*\n$/, ""),
    "backup_damaged",
    "truncated",
  ],
  ["a file cut within its digest", storedBackup.slice(0, -20), "backup_damaged", "truncated"],
  [
    "an edited name",
    storedBackup.replace("Pune", "Puna"),
    "backup_damaged",
    "digest does not match",
  ],
  [
    "a removed row",
    storedBackup.replace('["AED","2"]\n', ""),
    "backup_damaged",
    "digest does not match",
  ],
  [
    "two backups in one file",
    storedBackup.repeat(2),
    "backup_damaged",
    ":331: there is text after the end",
  ],
  [
    "a newer format",
    storedBackup.replace("backup/1", "backup/2"),
    "backup_newer",
    "Upgrade evenly",
  ],
  ["a newer schema", withSchema("9999_later.sql"), "backup_newer", "Upgrade evenly"],
  [
    "a schema from before backups",
    withSchema("0009_currencies.sql"),
    "backup_damaged",
    ":1: the header",
  ],
  ["a sheet", "Date,Amount\n2026-10-03,12\n", "not_a_backup", "not an evenly backup"],
  ["a compressed backup", gzipSync(storedBackup), "not_a_backup", "uncompressed"],
  ["a backup in UTF-16", Buffer.from(`\ufeff${storedBackup}`, "utf16le"), "not_a_backup", "UTF-8"],
])("restore rejects %s, and creates no directory", async (_, content, code, text) => {
  writeFileSync(file, content);
  await expectRejection(file, code, text);
});

test("restore rejects a missing file and a directory", async () => {
  await expectRejection(join(directory, "missing"), "cannot_read", "cannot be read");
  await expectRejection(directory, "cannot_read", "not a regular file");
});

test("restore stops at the line limit, without reading a line that would not fit in a string", async () => {
  writeFileSync(file, storedBackup.slice(0, storedBackup.indexOf("\n") + 1));
  // The file is sparse.
  truncateSync(file, 20 * lineLengthMax);
  await expectRejection(
    file,
    "backup_damaged",
    `:2: the line has more than ${lineLengthMax} characters`,
  );
});

test.each([
  ["CRLF line ends", storedBackup.replaceAll("\n", "\r\n")],
  ["a byte order mark", `\ufeff${storedBackup}`],
  ["no final line end", storedBackup.trimEnd()],
  ["empty lines at its end", `${storedBackup}\n\n`],
])("a backup with %s passes the digest check", async (_, content) => {
  writeFileSync(file, content);
  expect(await checkBackup({ file })).toMatchObject({ ok: true, value: { lineCount: 329 } });
});
