import pg from "pg";
import { afterAll, expect, test } from "vitest";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { verifyLedger } from "../audit/verify.ts";
import { applyEventsFile } from "../delivery/apply.ts";
import { transactionOrderConformance } from "../delivery/transaction-order.conformance.ts";
import { migrationSources } from "../migrations/sources.ts";
import { eventsFile, expense, id, testIdsAndClock } from "../testing/event-fixtures.ts";
import { inSchema } from "../testing/fresh-ledger.ts";
import { storeConformance } from "../testing/store.conformance.ts";
import { tryScript } from "../testing/try-script.ts";
import { createAutocommitSession } from "./autocommit.ts";
import { concurrencyConformance } from "./concurrency.conformance.ts";
import { migrate } from "./migrate.ts";
import { openPostgres } from "./postgres.ts";
import { getInt, getOnlyRow } from "./row.ts";

const servers = await Promise.all(
  (await listInstallations()).map(async (installation) => ({
    name: installation.name,
    server: await startServer(installation, { settings: { deadlock_timeout: "100ms" } }),
  })),
);
afterAll(() => Promise.all(servers.map(({ server }) => server.stop())));

test("at least one PostgreSQL server is available", () => {
  expect(servers.length).toBeGreaterThan(0);
});

for (const { name, server } of servers) {
  storeConformance(name, () => openPostgres(server.url()));

  test(`on ${name}, an application's own login can append but cannot rewrite history`, async () => {
    const superuser = await openPostgres(server.url());
    await superuser.transaction("owner", (session) => session.script("create schema shop"));
    const owner = inSchema(superuser, "shop");
    expect((await migrate(owner, migrationSources)).ok).toBe(true);
    await owner.transaction("owner", (session) =>
      session.script("create role shop login in role ledger_app"),
    );
    const login = await openPostgres(server.url("shop"));
    const shop = inSchema(login, "shop");
    expect(await migrate(shop, migrationSources)).toEqual({ ok: true, value: [] });
    const events = eventsFile(expense({ event: id("e1"), expense: id("1"), minor: 900n }));
    const applied = await applyEventsFile(shop, events, { live: testIdsAndClock("shop") });
    expect(applied.ok && applied.value.map(({ tag }) => tag)).toEqual(["applied"]);
    for (const sql of [
      "update postings set amount_minor = 1",
      "delete from journals",
      "truncate outbox",
      "set role postgres",
      "reset role; update postings set amount_minor = 1",
      "set session authorization postgres",
      "alter table postings disable trigger postings_append_only",
    ]) {
      expect(await tryScript(shop, "owner", sql), sql).toMatch(/^42501/);
    }
    const { deep, scanned } = await verifyLedger(shop);
    expect(deep.weakGuards).toEqual([]);
    expect(scanned.journals).toBe(1);
    await Promise.all([superuser.close(), login.close()]);
  });

  test(`on ${name}, a connection killed between two statements fails only its own transaction`, async () => {
    const [ledger, adminConnection] = [
      await openPostgres(server.url()),
      await openPostgres(server.url()),
    ];
    const findSessions = async (pid: number) =>
      adminConnection.transaction("owner", (session) =>
        session.query("select from pg_stat_activity where pid = $1::integer", [pid]),
      );
    const work = ledger.transaction("owner", async (session) => {
      const pid = getInt(getOnlyRow(await session.query("select pg_backend_pid() as pid")), "pid");
      await adminConnection.transaction("owner", (killer) =>
        killer.query("select pg_terminate_backend($1::integer)", [pid]),
      );
      while ((await findSessions(pid)).length > 0);
      await session.query("select 1");
    });
    await expect(work).rejects.toThrow();
    expect(await ledger.transaction("owner", async () => "goes on")).toBe("goes on");
    await Promise.all([ledger.close(), adminConnection.close()]);
  });

  test(`on ${name}, a transaction runs with the role that its mode requires, regardless of earlier transactions on the connection`, async () => {
    const adminClient = new pg.Client(server.url());
    await adminClient.connect();
    await adminClient.query("create database acting");
    await adminClient.end();
    const ledger = await openPostgres(server.url("postgres", "acting"));
    expect((await migrate(ledger, migrationSources)).ok).toBe(true);
    const getRoleAndIsolation = (mode: "append" | "snapshot" | "owner") =>
      ledger.transaction(mode, async (session) => {
        const [row] = await session.query(
          "select current_user::text || ' ' || current_setting('transaction_isolation') as who",
        );
        return row?.["who"];
      });
    const appendSettings = await getRoleAndIsolation("append");
    // The second ledger on a server has its own role name.
    expect(appendSettings).toMatch(/^ledger_app\w* read committed$/);
    const snapshotSettings = String(appendSettings).replace("read committed", "repeatable read");
    const ownerSettings = "postgres read committed";
    for (let round = 0; round < 2; round += 1) {
      expect([await getRoleAndIsolation("append"), await getRoleAndIsolation("append")]).toEqual([
        appendSettings,
        appendSettings,
      ]);
      expect([await getRoleAndIsolation("owner"), await getRoleAndIsolation("append")]).toEqual([
        ownerSettings,
        appendSettings,
      ]);
      expect([await getRoleAndIsolation("snapshot"), await getRoleAndIsolation("append")]).toEqual([
        snapshotSettings,
        appendSettings,
      ]);
      await ledger.transaction("append", (session) => session.script("reset role"));
      expect(await getRoleAndIsolation("append")).toBe(appendSettings);
      for (const mode of ["append", "owner", "snapshot"] as const) {
        const failing = ledger.transaction(mode, (session) => session.query("select 1 / 0"));
        await expect(failing).rejects.toThrow("division by zero");
        expect([await getRoleAndIsolation("owner"), await getRoleAndIsolation("append")]).toEqual([
          ownerSettings,
          appendSettings,
        ]);
      }
    }
    await ledger.close();
  });

  test(`on ${name}, a query without BEGIN runs with the application role at read committed`, async () => {
    const adminClient = new pg.Client(server.url());
    await adminClient.connect();
    await adminClient.query("create database strict");
    await adminClient.query(
      "alter database strict set default_transaction_isolation = serializable",
    );
    await adminClient.end();
    const ledger = await openPostgres(server.url("postgres", "strict"));
    expect((await migrate(ledger, migrationSources)).ok).toBe(true);
    const { query } = createAutocommitSession(ledger);
    const settingsQuery = `select current_user ~ '^ledger_app' as app, now() = statement_timestamp() as alone,
      current_setting('transaction_isolation') as isolation`;
    for (const changeSessionState of [
      () => ledger.transaction("owner", async () => undefined),
      () => ledger.transaction("snapshot", async () => undefined),
      () => createAutocommitSession(ledger).script("reset role"),
    ]) {
      await changeSessionState();
      const expected = { app: true, isolation: "read committed" };
      expect(await query(settingsQuery)).toMatchObject([expected]);
      await expect(query("delete from journals")).rejects.toThrow("permission denied");
      expect(await query(settingsQuery)).toEqual([{ ...expected, alone: true }]);
    }
    await ledger.close();
  });

  transactionOrderConformance(name, (database) => openPostgres(server.url("postgres", database)));

  concurrencyConformance(name, () => openPostgres(server.url()));
}

test("openPostgres rejects with ENOENT if the server's socket does not exist", async () => {
  await expect(openPostgres("postgresql://postgres@/postgres?host=/nowhere")).rejects.toThrow(
    /ENOENT/,
  );
});
