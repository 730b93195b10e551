import { spawnSync } from "node:child_process";
import { dirname, join } from "node:path";
import { createServerDirectory } from "@receipts/postgres/temporary-server.ts";
import pg from "pg";
import { expect, onTestFinished, test } from "vitest";
import {
  listInstallations,
  type PostgresServer,
  startServer,
} from "../../../scripts/servers/postgres.ts";
import {
  accountsTableSql,
  collectOutcomes,
  createRulesFile,
  transfer,
} from "./database.testing.ts";
import { type AdmitterOptions, openAdmitter, type Verdict } from "./index.ts";

const settings = { wal_level: "replica", max_wal_senders: "4", wal_keep_size: "16MB" };
const rent = transfer("rent", "ann", "bo", 30);
const sharedLimit = { shared: { atLeast: { sql: "(select 0 * count(*) from accounts o)" } } };
const waitingCommitsSql = "select from pg_stat_activity where wait_event = 'SyncRep'";
const admitterSessionsSql = "select from pg_stat_activity where application_name = 'yichus'";

test("an operation whose commit a restart interrupts is already applied only once the synchronous standby has it", async () => {
  const { primary, standby } = await startPair();
  const admitter = await open(primary);
  await standby.halt();
  const submitted = admitter.submit(rent);
  await expect.poll(() => query(primary, waitingCommitsSql)).toHaveLength(1);
  await primary.halt();
  await primary.restart();
  await expectToAwaitStandby(submitted, primary, standby);
});

test("a retry waits for the standby even if it has no row to lock", async () => {
  const { primary, standby } = await startPair();
  const admitter = await open(primary);
  const database = `${primary.url()}&options=-csynchronous_commit%3Dlocal`;
  const localAdmitter = await open(primary, { database });
  await standby.halt();
  await localAdmitter.submit(rent);
  await query(primary, "set synchronous_commit = local; delete from accounts");
  await expectToAwaitStandby(admitter.submit(rent), primary, standby);
});

test("the verdicts of a loop wait for the synchronous standby, also if a restart interrupts its commit", async () => {
  const { primary, standby } = await startPair();
  const admitter = await open(primary, { sources: [createRulesFile({ limits: sharedLimit })] });
  await standby.halt();
  const submitted = admitter.submit(rent);
  // These fill a second loop, which is sent behind the commit of the first.
  const deferred = Array.from({ length: 60 }, (_, index) =>
    admitter.submit(transfer(`t${index}`, "ann", "bo", 999)),
  );
  await expect.poll(() => query(primary, waitingCommitsSql)).toHaveLength(1);
  await primary.halt();
  await primary.restart();
  const verdicts = collectOutcomes(deferred);
  await expectToAwaitStandby(submitted, primary, standby, verdicts);
  expect(new Set(await verdicts)).toEqual(new Set(["deferred"]));
});

test("without the standby, close waits only for submissions that have no outcome, and leaves the commits waiting", async () => {
  const { primary, standby } = await startPair();
  await query(primary, "insert into accounts values ('dee', 9), ('eve', 9), ('fay', 9)");
  const awaited = await open(primary);
  const guarded = await open(primary);
  const ordinary = await open(primary, { write: () => undefined });
  await standby.halt();
  const controller = new AbortController();
  const { signal } = controller;
  const submitted = awaited.submit(rent);
  const aborted = collectOutcomes([
    guarded.submit(transfer("guarded", "cy", "dee", 1), { signal }),
    ordinary.submit(transfer("ordinary", "eve", "fay", 1), { signal }),
  ]);
  await expect.poll(() => query(primary, waitingCommitsSql)).toHaveLength(3);
  const closed = awaited.close().then(() => "closed");
  controller.abort();
  await Promise.all([guarded.close(), ordinary.close()]);
  expect(await aborted).toEqual(["unknown outcome", "unknown outcome"]);
  expect(await Promise.race([closed, query(primary, waitingCommitsSql)])).toEqual([{}, {}, {}]);
  await standby.restart();
  expect(await submitted).toMatchObject({ verdict: "admitted" });
  await closed;
  await expect.poll(() => query(primary, admitterSessionsSql)).toEqual([]);
});

test("no path acknowledges an operation or its retry after a canceled wait for the standby, even if the role hides warnings", async () => {
  const { primary, standby } = await startPair();
  const database = `${primary.url()}&options=-cclient_min_messages%3Derror`;
  const paths: readonly Partial<AdmitterOptions>[] = [
    {},
    { write: () => undefined },
    { sources: [createRulesFile({ limits: sharedLimit })] },
  ];
  for (const [index, options] of paths.entries()) {
    const admitter = await open(primary, { database, ...options });
    await standby.halt();
    const submitted = admitter.submit(transfer(`t${index}`, "ann", "bo", 1));
    const listWaiting = () =>
      query(primary, "select pid from pg_stat_activity where wait_event = 'SyncRep'");
    const observe = () => Promise.race([submitted, listWaiting()]);
    await expect.poll(observe).toEqual([{ pid: expect.any(Number) }]);
    for (const _ of ["the commit", "its retry"]) {
      const [canceled] = await query(
        primary,
        "select pid, pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'",
      );
      await expect
        .poll(observe)
        .toEqual([expect.not.objectContaining({ pid: Object(canceled).pid })]);
    }
    await standby.restart();
    expect(await submitted).toMatchObject({ verdict: "already applied" });
  }
  expect(await query(primary, "select balance from accounts where account = 'bo'")).toEqual([
    { balance: "63" },
  ]);
});

test("the error on a read-only server names target_session_attrs, with or without an ids table", async () => {
  const { primary, standby } = await startPair();
  const submit = async () => (await open(standby)).submit(rent);
  const error = { message: expect.stringContaining("target_session_attrs=read-write") };
  await expect(submit()).rejects.toMatchObject(error);
  await open(primary);
  await expect
    .poll(() => query(standby, "select from pg_tables where tablename like 'yichus%'"))
    .toHaveLength(1);
  await expect(submit()).rejects.toMatchObject(error);
});

/** Checks that the verdict waits until the halted standby is back, and holds after its promotion. */
async function expectToAwaitStandby(
  submitted: Promise<Verdict>,
  primary: PostgresServer,
  standby: PostgresServer,
  later?: Promise<unknown>,
) {
  const observe = () => Promise.race([submitted, query(primary, waitingCommitsSql)]);
  await expect.poll(observe).toEqual([{}]);
  await standby.restart();
  expect(await submitted).toMatchObject({ verdict: "already applied" });
  await later;
  await primary.stop();
  await query(standby, "select pg_promote()");
  expect(await query(standby, "select id from yichus_applied_accounts_balance")).toEqual([
    { id: "rent" },
  ]);
}

/** Starts a primary with the table of accounts, and its synchronous standby. */
async function startPair() {
  const [installation] = await listInstallations();
  if (installation === undefined) throw new Error("These tests need PostgreSQL.");
  const primary = await startServer(installation, { settings });
  onTestFinished(primary.stop);
  await query(primary, accountsTableSql);
  const cluster = createServerDirectory("standby-");
  onTestFinished(cluster.remove);
  const backup = spawnSync(
    join(dirname(installation.postgres), "pg_basebackup"),
    ["-h", primary.directory, "-U", "postgres", "-D", cluster.dataDirectory, "-RN", "-c", "fast"],
    cluster.spawnOptions,
  );
  expect(backup.status, String(backup.error ?? backup.stderr)).toBe(0);
  const standby = await startServer(installation, { settings, cluster });
  onTestFinished(standby.stop);
  await query(primary, "alter system set synchronous_standby_names = '*'");
  await query(primary, "select pg_reload_conf()");
  await expect
    .poll(() => query(primary, "select sync_state from pg_stat_replication"))
    .toEqual([{ sync_state: "sync" }]);
  return { primary, standby };
}

async function open(server: PostgresServer, options: Partial<AdmitterOptions> = {}) {
  const admitter = await openAdmitter({
    sources: [createRulesFile()],
    database: server.url(),
    table: "accounts",
    keyColumn: "account",
    balanceColumn: "balance",
    onNotice: () => undefined,
    ...options,
  });
  onTestFinished(admitter.close);
  return admitter;
}

async function query(server: PostgresServer, text: string): Promise<readonly unknown[]> {
  const client = new pg.Client(server.url());
  await client.connect();
  try {
    return (await client.query(text)).rows;
  } finally {
    await client.end();
  }
}
