import { spawnSync } from "node:child_process";
import { rmSync, symlinkSync } from "node:fs";
import path from "node:path";
import type { Event } from "@receipts/formats/ledger/events.ts";
import { createServerDirectory } from "@receipts/postgres/temporary-server.ts";
import pg from "pg";
import { expect, onTestFinished } from "vitest";
import { findPgbouncer, startPooler } from "../../scripts/servers/pgbouncer.ts";
import {
  listInstallations,
  type PostgresServer,
  startServer,
} from "../../scripts/servers/postgres.ts";
import { encodePayload } from "../delivery/event.ts";
import { type Ledger, migrate, open, orThrow, record } from "../index.ts";
import { eventsFile } from "./event-fixtures.ts";

// An automatic ANALYZE takes a transaction id, and would hold back the watermark at random times.
const baseSettings = {
  wal_level: "replica",
  max_wal_senders: "4",
  wal_keep_size: "64MB",
  autovacuum: "off",
};

/** Starts a server whose ledger has the group of `eventsFile`. The login `shop` has the application's role. */
export async function startPrimary(
  settings: Readonly<Record<string, string>> = {},
): Promise<PostgresServer> {
  const server = await startServer(await getInstallation(), {
    settings: { ...baseSettings, ...settings },
  });
  onTestFinished(server.stop);
  orThrow(await migrate({ server: server.url() }));
  await query(server, "create role shop login in role ledger_app");
  const ledger = await openLedger(server.url());
  orThrow(await record(ledger, { groups: eventsFile().groups }));
  await ledger.close();
  return server;
}

/** Starts a primary and its standby. `address` leads to whichever is the primary, as a DNS name or a proxy does. */
export async function startPair({ isSynchronous = false } = {}) {
  const primary = await startPrimary();
  const standby = await startStandby(primary);
  if (isSynchronous) {
    await setSetting(primary, "synchronous_standby_names", "*");
    const readState = () => query(primary, "select sync_state from pg_stat_replication");
    await expect.poll(readState).toEqual([{ sync_state: "sync" }]);
  }
  const links = createServerDirectory("address-");
  onTestFinished(links.remove);
  const directory = path.join(links.path, "primary");
  symlinkSync(primary.directory, directory);
  const catchUp = async () => {
    const [{ lsn } = {}] = await query(primary, "select pg_current_wal_flush_lsn() as lsn");
    const sql = `select from pg_last_wal_replay_lsn() as replayed where replayed >= '${lsn}'`;
    await expect.poll(() => query(standby, sql)).toHaveLength(1);
  };
  const promote = async () => {
    await standby.restart();
    await query(standby, "select pg_promote()");
    rmSync(directory);
    symlinkSync(standby.directory, directory);
  };
  return {
    primary,
    standby,
    catchUp,
    promote,
    /** Stops the standby once it has caught up, so that a failover loses all later commits. */
    cutOff: () => catchUp().then(standby.halt),
    failOver: () => primary.halt().then(promote),
    address: `postgresql://shop@/postgres?host=${directory}`,
    /** Starts PgBouncer in front of `address`, and returns its URL. */
    startPgbouncer: async () => {
      const program = findPgbouncer() ?? expect.fail("This test needs PgBouncer.");
      const options = { connections: 8, user: "shop", settings: { server_login_retry: "1" } };
      const pooler = await startPooler(program, { ...primary, directory }, options);
      onTestFinished(pooler.stop);
      return pooler.url();
    },
  };
}

export type Pair = Awaited<ReturnType<typeof startPair>>;

export async function startStandby(primary: PostgresServer): Promise<PostgresServer> {
  const installation = await getInstallation();
  const cluster = createServerDirectory("standby-");
  onTestFinished(cluster.remove);
  const backup = spawnSync(
    path.join(path.dirname(installation.postgres), "pg_basebackup"),
    ["-h", primary.directory, "-U", "postgres", "-D", cluster.dataDirectory, "-RN", "-c", "fast"],
    cluster.spawnOptions,
  );
  expect(backup.status, String(backup.error ?? backup.stderr)).toBe(0);
  const standby = await startServer(installation, { settings: baseSettings, cluster });
  onTestFinished(standby.stop);
  return standby;
}

/** Returns a URL that lists these servers, and by default asks for the primary. */
export function listHosts(
  servers: readonly PostgresServer[],
  parameters = "&target_session_attrs=read-write",
): string {
  const hosts = servers.map(({ directory }) => directory).join();
  return `postgresql://shop@/postgres?host=${hosts}${parameters}`;
}

/** Opens a ledger that closes with the test. */
export async function openLedger(server: string): Promise<Ledger> {
  const ledger = orThrow(await open({ server, exactNames: true, decimalMark: "." }));
  onTestFinished(ledger.close);
  return ledger;
}

/** Runs SQL as the superuser, on a connection of its own. */
export async function query(
  server: PostgresServer,
  sql: string,
  values: readonly unknown[] = [],
): Promise<readonly Readonly<Record<string, unknown>>[]> {
  const client = new pg.Client(server.url()).on("error", () => undefined);
  await client.connect();
  try {
    return (await client.query(sql, [...values])).rows;
  } finally {
    await client.end();
  }
}

export async function countRows(server: PostgresServer, table: string): Promise<number> {
  return (await query(server, `select from ${table}`)).length;
}

/** Writes events as an application does in plain SQL. */
export async function insertEvents(
  server: PostgresServer,
  ...events: readonly Event[]
): Promise<void> {
  const sql =
    "insert into outbox (event_id, group_id, event_type, payload) values ($1, $2, $3, $4)";
  for (const event of events)
    await query(server, sql, [event.id, event.group, event.type, encodePayload(event)]);
}

/** Changes a setting of a running server, and waits until new connections have it. */
export async function setSetting(
  server: PostgresServer,
  name: string,
  value: string,
): Promise<void> {
  await query(server, `alter system set ${name} = '${value}'`);
  await query(server, "select pg_reload_conf()");
  await expect.poll(() => query(server, `show ${name}`)).toEqual([{ [name]: value }]);
}

export async function getInstallation() {
  return (await listInstallations())[0] ?? expect.fail("These tests need PostgreSQL.");
}
