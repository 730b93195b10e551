import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { add, addPeople, backup, balances, log, open, orThrow, restore } from "../index.ts";
import { migrationSources } from "../migrations/sources.ts";
import { migrate } from "../store/migrate.ts";
import { openPglite } from "../store/pglite.ts";
import { getText } from "../store/row.ts";
import { listTables, OLDEST_BACKUP_SCHEMA, ROW_PRESERVING_MIGRATIONS } from "./tables.ts";

const directory = mkdtempSync(join(tmpdir(), "evenly-backup-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

test("a backup covers every table, column and sequence of every schema that it can have", async () => {
  const database = await openPglite();
  onTestFinished(() => database.close());
  // A sequence or a materialized view has columns too, so one that a migration adds is listed here. The outbox's
  // counter may start again, because a restore starts a new epoch.
  const readColumns = async () => {
    const rows = await database.transaction("owner", (session) =>
      session.query(`
        select relname || '.' || attname as name
        from pg_class join pg_attribute on attrelid = pg_class.oid
        where relnamespace::regnamespace::text !~ '^(pg_|information_schema$)' and relkind in ('r', 'p', 'S', 'm')
          and relname not in ('schema_migrations', 'outbox_insert_number_seq') and attnum > 0 and not attisdropped`),
    );
    return rows.map((row) => getText(row, "name")).sort();
  };
  const schemas = migrationSources
    .map(({ name }) => name)
    .filter((name) => name >= OLDEST_BACKUP_SCHEMA);
  expect(schemas).toEqual(
    expect.arrayContaining([OLDEST_BACKUP_SCHEMA, ...ROW_PRESERVING_MIGRATIONS]),
  );
  for (const schema of schemas) {
    await migrate(
      database,
      migrationSources.filter(({ name }) => name <= schema),
    );
    const saved = listTables(schema).flatMap(({ name, columns }) =>
      columns.map((column) => `${name}.${column}`),
    );
    expect(saved.sort(), `update ledger/backup/tables.ts for ${schema}`).toEqual(
      await readColumns(),
    );
  }
});

test("the library moves a ledger with unusual text and a large amount, and replaces a file only if asked", async () => {
  const ledger = orThrow(await open({ memory: true, exactNames: true }));
  onTestFinished(() => ledger.close());
  const at = "2026-10-04T08:00:00.000Z";
  const [group, paid] = ["Flat'); drop table journals; --", 'O\'Neil "$1" \\N 花子 🍣'];
  orThrow(await addPeople(ledger, { group, members: [paid, "null"] }, { at, seed: "people" }));
  const expense = { group, paid, title: '{"sha256":"0"}', amount: "90071992547409.93 EUR" };
  const added = orThrow(await add(ledger, expense, { at, seed: "expense" }));

  const file = join(directory, "flat.backup");
  const statuses: string[] = [];
  const progress = (status: string) => statuses.push(status);
  const size = { journals: 1, postings: 3 };
  expect(orThrow(await backup(ledger, { file, progress }))).toEqual({
    ...size,
    findings: [],
    warnings: [],
  });
  expect(statSync(file).mode & 0o777).toBe(0o600);
  const text = readFileSync(file, "utf8");

  writeFileSync(file, "mine");
  expect(await backup(ledger, { file })).toMatchObject({ problem: { code: "file_exists" } });
  const interrupt = () => {
    throw new Error("interrupted");
  };
  await expect(backup(ledger, { file, overwrite: true, progress: interrupt })).rejects.toThrow(
    "interrupted",
  );
  expect(readFileSync(file, "utf8")).toBe("mine");
  orThrow(await backup(ledger, { file, overwrite: true }));
  expect(readFileSync(file, "utf8")).toBe(text);
  expect(await backup(ledger, { file: join(directory, "missing", "a") })).toMatchObject({
    problem: { code: "cannot_write" },
  });
  expect(await backup(ledger, { file: "" })).toMatchObject({ problem: { code: "shape" } });
  expect(readdirSync(directory)).toEqual(["flat.backup"]);

  const folder = join(directory, "copy");
  expect(orThrow(await restore({ folder }, { file, progress }))).toEqual({ ...size, parked: [] });
  expect(statuses.join("\n")).toMatch(/^saved (\d+) of \1 rows$.*^restored \1 of \1 rows$/ms);
  const copy = orThrow(await open({ folder, exactNames: true }));
  onTestFinished(() => copy.close());
  // A retry of a call from before the move returns its first result.
  expect(orThrow(await add(copy, expense, { at, seed: "expense" }))).toEqual(added);
  expect(await balances(copy)).toEqual(await balances(ledger));
  expect(await log(copy)).toEqual(await log(ledger));
});
