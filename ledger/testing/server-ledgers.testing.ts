import { randomUUID } from "node:crypto";
import pg from "pg";
import { afterAll, expect, onTestFinished } from "vitest";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { addPeople, migrate, open, orThrow, type Result } from "../index.ts";
import { migrationSources } from "../migrations/sources.ts";
import { migrate as applyMigrations } from "../store/migrate.ts";
import { openPostgres } from "../store/postgres.ts";

type Server = { readonly url: (user?: string, database?: string) => string };

export const now = () => ({ at: "2026-10-03T09:00:00.000Z", seed: randomUUID() });
export const tea = { group: "Flat", title: "Tea", amount: "10 EUR", paid: "Ann" };
export const getCode = (result: Result<unknown>) => (result.ok ? "ok" : result.problem.code);

/** Starts a server for a test file. `setUp` creates a ledger with the group Flat in a new database. */
export async function useServerLedgers() {
  const [installation] = await listInstallations();
  if (installation === undefined) throw new Error("These tests need PostgreSQL.");
  // An automatic ANALYZE takes a transaction id, and would hold back the watermark at random times.
  const server = await startServer(installation, { settings: { autovacuum: "off" } });
  afterAll(server.stop);
  const setUp = async () => {
    const name = await copyTemplate(server, "newest", async (url) => {
      orThrow(await migrate({ server: url }));
    });
    const url = server.url("postgres", name);
    const ledger = orThrow(await open({ server: url }));
    onTestFinished(ledger.close);
    orThrow(await addPeople(ledger, { group: "Flat", members: ["Ann", "Bea"] }, now()));
    return { url, ledger, client: await connect(url) };
  };
  return { server, setUp };
}

/**
 * Creates a database whose ledger has the migrations up to a number, such as "0017", and returns its name. The login
 * `shop` has the application's role.
 */
export function createLedgerAt(server: Server, schema: string): Promise<string> {
  return copyTemplate(server, schema, async (url) => {
    const database = await openPostgres(url);
    const migrations = migrationSources.filter((migration) => migration.name.slice(0, 4) <= schema);
    expect(await applyMigrations(database, migrations)).toMatchObject({ ok: true });
    await database.close();
    await (await connect(server.url())).query(
      "do $$ begin create role shop login in role ledger_app; exception when duplicate_object then null; end $$",
    );
  });
}

/** Opens a connection that ends with the test. */
export async function connect(url: string): Promise<pg.Client> {
  const client = new pg.Client(url).on("error", () => undefined);
  await client.connect();
  onTestFinished(() => client.end());
  return client;
}

/** Waits until this many connections wait for a lock. */
export async function waitForBlockedCalls(client: pg.Client, count = 1): Promise<void> {
  const countBlocked = async () =>
    (await client.query("select from pg_locks where not granted")).rowCount;
  await expect.poll(countBlocked).toBe(count);
}

/** The names of each server's template databases, by schema. */
const templatesByServer = new WeakMap<Server, Map<string, Promise<string>>>();

/**
 * Creates a database from the server's template for a schema, and returns its name. `prepare` fills the template on
 * first use. A copy takes a fifth of the time of a migration.
 */
async function copyTemplate(
  server: Server,
  schema: string,
  prepare: (url: string) => Promise<void>,
): Promise<string> {
  const client = await connect(server.url());
  const createDatabase = async (template: string) => {
    const name = `ledger_${randomUUID().slice(0, 8)}`;
    await client.query(`create database ${name} template ${template}`);
    return name;
  };
  const createTemplate = async () => {
    const name = await createDatabase("template1");
    await prepare(server.url("postgres", name));
    return name;
  };
  const templates = templatesByServer.get(server) ?? new Map<string, Promise<string>>();
  const template = templates.get(schema) ?? createTemplate();
  templatesByServer.set(server, templates.set(schema, template));
  return createDatabase(await template);
}
