import { runInMemory } from "@receipts/command-line/run-in-memory.ts";
import pg from "pg";
import { afterAll, expect, onTestFinished } from "vitest";
import {
  listInstallations,
  type PostgresServer,
  startServer,
} from "../../../scripts/servers/postgres.ts";
import { shellProgram } from "../../shell-commands.ts";
import {
  AdmissionError,
  type AdmitterOptions,
  type MonitoredAdmitter,
  openAdmitter,
  type Verdict,
} from "./index.ts";

/** Returns JSON rules for transfers without overdrafts, with `overrides` merged in. */
export function createRulesFile(overrides: object = {}): {
  readonly path: string;
  readonly text: string;
} {
  const operations = { transfer: { takes: ["source"], adds: ["target"], amount: "amount" } };
  const limits = { "no overdraft": { atLeast: 0 } };
  return { path: "rules.json", text: JSON.stringify({ operations, limits, ...overrides }) };
}

export function transfer(id: string, source: string, target: string, amount: number | string) {
  return { id, operation: "transfer", input: { source, target, amount } };
}

/** Returns each verdict, or the code of the error. */
export function collectOutcomes(
  submitted: readonly Promise<Verdict>[],
): Promise<readonly string[]> {
  const getErrorCode = (error: unknown) =>
    error instanceof AdmissionError ? error.code : String(error);
  return Promise.all(submitted.map((each) => each.then(({ verdict }) => verdict, getErrorCode)));
}

export const accountsTableSql = `
create table accounts (account text primary key, balance bigint not null, note text default 'kept');
insert into accounts values ('ann', 200), ('bo', 60), ('cy', 40)`;

const dropSchemasSql = `
do $$ declare name text; begin
  for name in select nspname from pg_namespace where nspname !~ '^(pg_|public$|information_schema$)' loop
    execute format('drop schema %I cascade', name);
  end loop;
end $$`;

let sharedServer: Promise<PostgresServer> | undefined;
let roleCount = 0;

/**
 * Connects a test file to the server that this process shares, and that stops when the process ends. Each file starts
 * with an empty database. Each call to `createDatabase` creates a schema and a role that owns it.
 *
 * Like any tenant, such a schema must name its ids table, which the helpers do. With `namesIdsTable: false`, they use the
 * default name, and `createDatabase` first deletes the earlier schemas.
 */
export async function useTestServer({ namesIdsTable = true } = {}) {
  sharedServer ??= startSharedServer();
  const server = await sharedServer;
  // All tests of a file send their own SQL through `owner`, because a new backend costs more than most tests.
  const [admin, owner] = [new pg.Client(server.url()), new pg.Client(server.url())];
  await Promise.all([admin.connect(), owner.connect()]);
  afterAll(async () => {
    await Promise.all([admin.end(), owner.end()]);
    await recreateDatabase(server);
  });
  const createDatabase = async (setup = accountsTableSql) => {
    roleCount += 1;
    const role = `shop${roleCount}`;
    await owner.query("discard all");
    if (!namesIdsTable) await owner.query(dropSchemasSql);
    await owner.query(
      `create role ${role} login; create schema authorization ${role}; set session authorization ${role}`,
    );
    const db = openTestDatabase(server.url(role), owner, namesIdsTable);
    await db.sql(setup);
    return { ...db, role };
  };
  return { server, admin, createDatabase };
}

async function startSharedServer(): Promise<PostgresServer> {
  const [installation] = await listInstallations();
  if (installation === undefined) throw new Error("These tests need PostgreSQL.");
  // Autovacuum would take transaction ids, which a test counts.
  return startServer(installation, {
    settings: { deadlock_timeout: "50ms", autovacuum: "off", shared_buffers: "16MB" },
  });
}

/**
 * Removes what a test file has created, because the admitter inspects the whole catalog.
 */
async function recreateDatabase(server: PostgresServer): Promise<void> {
  const client = new pg.Client(server.url("postgres", "template1"));
  await client.connect();
  try {
    await client.query("drop database postgres with (force)");
    await client.query("create database postgres");
  } finally {
    await client.end();
  }
}

const blockedSessionsSql = `select from pg_locks join pg_stat_activity using (pid) where not granted and usename = user`;

/** Returns test helpers for a database. `owner` acts as its role, and new connections close when the test ends. */
function openTestDatabase(url: string, owner: pg.Client, namesIdsTable: boolean) {
  const nameIdsTable = (table: string, column: string) =>
    namesIdsTable ? `yichus_applied_${table.split(".").at(-1)}_${column}` : undefined;
  const connect = async (address = url): Promise<pg.Client> => {
    const client = new pg.Client(address);
    await client.connect();
    onTestFinished(() => client.end());
    return client;
  };
  const sql = async (text: string): Promise<readonly unknown[][]> =>
    (await owner.query({ text, rowMode: "array" })).rows;
  const tableOptions = {
    database: url,
    table: "accounts",
    keyColumn: "account",
    balanceColumn: "balance",
  };
  return {
    url,
    sql,
    connect,
    readBalances: async () =>
      Object.fromEntries(await sql("select account::text, balance::text from accounts")),
    /** Waits until this many of the role's sessions wait for a lock. */
    waitUntilBlocked: (count = 1) =>
      expect.poll(() => sql(blockedSessionsSql), { interval: 5 }).toHaveLength(count),
    open: async (options: Partial<AdmitterOptions> = {}) => {
      const defaults = { ...tableOptions, sources: [createRulesFile()], onNotice: () => undefined };
      const all = { ...defaults, ...options };
      const idsTable = nameIdsTable(all.table, all.balanceColumn);
      const admitter = (await openAdmitter({ idsTable, ...all })) as MonitoredAdmitter;
      onTestFinished(admitter.close);
      return admitter;
    },
    /** Runs `yichus admit` on `batch.csv` and `rules.json`. `flags` override the defaults. */
    admit: (files: Readonly<Record<string, string>>, flags: Record<string, string | true> = {}) => {
      const defaults = { database: url, table: "accounts", batch: "batch.csv" };
      const allFlags = {
        ...defaults,
        "key-column": "account",
        "balance-column": "balance",
        ...flags,
      };
      const idsTable = nameIdsTable(String(allFlags.table), String(allFlags["balance-column"]));
      const args = Object.entries<string | true | undefined>({
        "ids-table": idsTable,
        ...allFlags,
      }).flatMap(([name, value]) => {
        if (value === undefined) return [];
        return value === true ? [`--${name}`] : [`--${name}`, value];
      });
      const spec = "spec.bosatsu" in files ? "spec.bosatsu" : "rules.json";
      const fileEntries = Object.entries({ "rules.json": createRulesFile().text, ...files });
      const inputFiles = fileEntries.map(([name, text]) => ({ name, text }));
      return runInMemory(shellProgram, { args: ["admit", spec, ...args], files: inputFiles }, {});
    },
  };
}
