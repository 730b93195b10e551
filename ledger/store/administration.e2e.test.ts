import { countFindings } from "@receipts/formats/ledger/verification.ts";
import { afterAll, beforeAll, expect, test } from "vitest";
import { findClientPrograms } from "../../scripts/servers/client-programs.ts";
import { startServer } from "../../scripts/servers/postgres.ts";
import { readHeads } from "../audit/heads.ts";
import { verifyLedger } from "../audit/verify.ts";
import { applyEventsFile } from "../delivery/apply.ts";
import { recordEvent } from "../delivery/record.ts";
import { relayRound } from "../delivery/relay.ts";
import { formatServerError } from "../messages/database-messages.ts";
import { migrationSources } from "../migrations/sources.ts";
import { eventsFile, expense, id, testIdsAndClock } from "../testing/event-fixtures.ts";
import { tryScript } from "../testing/try-script.ts";
import type { Database } from "./database.ts";
import { migrate } from "./migrate.ts";
import { openPostgres } from "./postgres.ts";

/** Tests common administrative tasks on a server that holds a ledger. */

/** By default, a subscription copies two tables at a time and pauses between them. */
const replicationSettings = {
  wal_level: "logical",
  wal_retrieve_retry_interval: "10ms",
  wal_writer_delay: "10ms",
  max_sync_workers_per_subscription: "6",
  max_logical_replication_workers: "7",
  max_worker_processes: "10",
};

const programs = await findClientPrograms();
const fixture =
  programs === undefined
    ? undefined
    : {
        ...programs,
        server: await startServer(programs.installation, { settings: replicationSettings }),
      };
afterAll(() => fixture?.server.stop());

const events = eventsFile(
  expense({ event: id("e1"), expense: id("1"), minor: 900n }),
  expense({ event: id("e2"), expense: id("1"), minor: 1000n, version: 2 }),
);

let ledger: Database;
beforeAll(async () => {
  if (fixture === undefined) return;
  ledger = await openPostgres(fixture.server.url());
  expect((await migrate(ledger, migrationSources)).ok).toBe(true);
  await applyEventsFile(ledger, events, { live: testIdsAndClock("upkeep") });
});
afterAll(() => ledger?.close());

/** Creates a database with the ledger's tables and no rows. */
function createEmptyCopy(
  { server, psql, dump }: NonNullable<typeof fixture>,
  name: string,
): string {
  psql(server.url(), `create database ${name}`);
  const url = server.url("postgres", name);
  psql(url, dump(server.url(), "--schema-only"));
  return url;
}

test("a data-only dump can be restored table by table", async ({ skip }) => {
  if (fixture === undefined) return skip("no PostgreSQL here has its client programs beside it");
  const url = createEmptyCopy(fixture, "restored");
  fixture.psql(url, fixture.dump(fixture.server.url(), "--data-only"));
  const restored = await openPostgres(url);
  expect(await readHeads(restored)).toEqual(await readHeads(ledger));
  expect(countFindings(await verifyLedger(restored))).toBe(0);
  // Only a dump restore may insert a journal before its postings, and only as the owner.
  const journal =
    "insert into journals select (jsonb_populate_record(j, jsonb_build_object(" +
    `'journal_id', '${id("f1")}', 'sequence', 99, 'idempotency_key', 'x:1'))).* from journals as j limit 1`;
  expect(await tryScript(restored, "owner", journal)).toMatch(/^23514 .* lines and has 0$/);
  const insertAsDumpSql = `set local row_security = off; set local check_function_bodies = off; ${journal}`;
  expect(await tryScript(restored, "append", insertAsDumpSql)).toMatch(
    /^23514 .* lines and has 0$/,
  );
  await restored.close();
});

test("logical replication copies a ledger with its later changes, and the replica accepts writes afterwards", async ({
  skip,
}) => {
  if (fixture === undefined) return skip("no PostgreSQL here has its client programs beside it");
  const { psql, server } = fixture;
  const url = createEmptyCopy(fixture, "followed");
  psql(server.url(), "create publication whole for all tables");
  // On a single server, the slot must be created before the subscription.
  psql(server.url(), "select pg_create_logical_replication_slot('whole', 'pgoutput')");
  const source = `host=${server.directory} dbname=postgres user=postgres`;
  psql(
    url,
    `create subscription whole connection '${source}' publication whole with (create_slot = false)`,
  );
  const replica = await openPostgres(url);
  const findUnsyncedTables = () =>
    replica.transaction("owner", (session) =>
      session.query("select from pg_subscription_rel where srsubstate <> 'r'"),
    );
  await expect.poll(findUnsyncedTables).toEqual([]);
  const laterEvents = eventsFile(expense({ event: id("e3"), expense: id("3"), minor: 500n }));
  await applyEventsFile(ledger, laterEvents, { live: testIdsAndClock("later") });
  const heads = await readHeads(ledger);
  await expect.poll(() => readHeads(replica)).toEqual(heads);
  psql(url, "drop subscription whole");
  await recordEvent(replica, expense({ event: id("e4"), expense: id("4"), minor: 30n }));
  expect(await relayRound(replica, { idsAndClock: testIdsAndClock("after") })).toMatchObject({
    applied: 1,
  });
  expect(countFindings(await verifyLedger(replica))).toBe(0);
  await replica.close();
});

test("a statement timeout is reported with advice about the server's limit", async ({ skip }) => {
  if (fixture === undefined) return skip("no PostgreSQL here has its client programs beside it");
  const { psql, server } = fixture;
  psql(server.url(), "create role hurried login in role ledger_app");
  const login = await openPostgres(server.url("hurried"));
  const error = await login
    .transaction("snapshot", async (session) => {
      // Set the timeout only inside this transaction. On a busy machine, the statements that open the ledger could
      // exceed it too.
      await session.query("set local statement_timeout = '50ms'");
      return session.query("select pg_sleep(600)");
    })
    .catch((thrown: unknown) => thrown);
  expect(formatServerError(error)).toContain("statement timeout. The statement exceeded");
  await login.close();
});
