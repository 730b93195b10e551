import pg from "pg";
import { afterAll, expect, onTestFinished } from "vitest";
import { findPgbouncer, startPooler } from "../../scripts/servers/pgbouncer.ts";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { migrationSources } from "../migrations/sources.ts";
import { createAppRoleLookup } from "../store/app-role.ts";
import type { Database } from "../store/database.ts";
import { migrate } from "../store/migrate.ts";
import { openPglite } from "../store/pglite.ts";
import { createPoolDatabase, joinTransaction } from "../store/postgres.ts";
import type { StatementProbe } from "./statement-probe.ts";

export const CONNECTION_KINDS = ["direct", "pooled", "joined", "embedded"] as const;

type ConnectionKind = (typeof CONNECTION_KINDS)[number];

type ConnectOptions = {
  /** Receives all statements. */
  readonly probe?: StatementProbe;
};

/** Starts a server and a pooler for a test file. `connect` opens a new ledger, which closes with the test. */
export async function useConnections() {
  const [installation] = await listInstallations();
  if (installation === undefined) throw new Error("this machine has no PostgreSQL");
  const server = await startServer(installation);
  const pgbouncer = findPgbouncer();
  const pooler =
    pgbouncer === undefined ? undefined : await startPooler(pgbouncer, server, { connections: 2 });
  afterAll(async () => {
    await pooler?.stop();
    await server.stop();
  });
  let ledgerCount = 0;
  const open = async (kind: ConnectionKind, probe?: StatementProbe): Promise<Database> => {
    if (kind === "embedded") return probe?.wrap(await openPglite()) ?? openPglite();
    ledgerCount += 1;
    const name = `ledger_${ledgerCount}`;
    const client = new pg.Client(server.url());
    await client.connect();
    await client.query(`create database ${name}`);
    await client.end();
    const connectionString = kind === "pooled" ? pooler?.url(name) : server.url("postgres", name);
    if (kind === "joined") return joinEachTransaction(new pg.Client(connectionString), probe);
    const pool = new pg.Pool({ connectionString, pipeline: true });
    pool.on("connect", (each) => probe?.attach(each)).on("error", () => undefined);
    const resolveRole = createAppRoleLookup();
    return createPoolDatabase(pool, { isDirect: kind === "direct", resolveRole });
  };
  const connect = async (kind: ConnectionKind, { probe }: ConnectOptions = {}) => {
    const database = await open(kind, probe);
    onTestFinished(database.close);
    expect(await migrate(database, migrationSources)).toMatchObject({ ok: true });
    return database;
  };
  return { connect, hasPooler: pooler !== undefined };
}

/** Joins a new transaction for each call, and commits it even if the call fails, as a careless application would. */
async function joinEachTransaction(client: pg.Client, probe?: StatementProbe): Promise<Database> {
  await client.connect();
  const sendUnseen = client.query.bind(client);
  probe?.attach(client);
  return {
    transaction: async (mode, work) => {
      await sendUnseen("begin");
      try {
        return await joinTransaction(client).transaction(mode, work);
      } finally {
        await sendUnseen("commit");
      }
    },
    close: () => client.end(),
  };
}
