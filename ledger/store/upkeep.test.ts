import { findingCount } from "@receipts/formats/ledger/verification.ts";
import { afterAll, beforeAll, expect, test } from "vitest";
import { findClientPrograms } from "../../scripts/servers/client-programs.ts";
import { startServer } from "../../scripts/servers/postgres.ts";
import { readHeads } from "../audit/heads.ts";
import { verifyLedger } from "../audit/verify.ts";
import { apply } from "../delivery/apply.ts";
import { record } from "../delivery/record.ts";
import { relayRound } from "../delivery/relay.ts";
import { migrationSources } from "../migrations/sources.ts";
import { serverWords } from "../report/database-words.ts";
import { answer } from "../testing/attempts.ts";
import { expense, id, story, testStamps } from "../testing/story.ts";
import type { Database } from "./database.ts";
import { migrate } from "./migrate.ts";
import { openPostgres } from "./postgres.ts";

/** What the people who run a server do with it, on one that holds a ledger. */

const programs = await findClientPrograms();
const stage =
  programs === undefined
    ? undefined
    : {
        ...programs,
        server: await startServer(programs.installation, { settings: { wal_level: "logical" } }),
      };
afterAll(() => stage?.server.stop());

const events = story(
  expense({ event: id("e1"), expense: id("1"), minor: 900n }),
  expense({ event: id("e2"), expense: id("1"), minor: 1000n, version: 2 }),
);

let ledger: Database;
beforeAll(async () => {
  if (stage === undefined) return;
  ledger = await openPostgres(stage.server.url());
  expect((await migrate(ledger, migrationSources)).ok).toBe(true);
  await apply(ledger, events, { live: testStamps("upkeep") });
});
afterAll(() => ledger?.close());

/** A database with the tables of the ledger and without a row. */
function emptyCopy({ server, psql, dump }: NonNullable<typeof stage>, name: string): string {
  psql(server.url(), `create database ${name}`);
  const url = server.url("postgres", name);
  psql(url, dump(server.url(), "--schema-only"));
  return url;
}

test("a dump of the rows alone is restored one table after the other", async ({ skip }) => {
  if (stage === undefined) return skip("no PostgreSQL here has its client programs beside it");
  const url = emptyCopy(stage, "restored");
  stage.psql(url, stage.dump(stage.server.url(), "--data-only"));
  const restored = await openPostgres(url);
  expect(await readHeads(restored)).toEqual(await readHeads(ledger));
  expect(findingCount(await verifyLedger(restored))).toBe(0);
  // Only a dump may leave a journal without lines for later, and only as the owner.
  const journal =
    "insert into journals select (jsonb_populate_record(j, jsonb_build_object(" +
    `'journal_id', '${id("f1")}', 'sequence', 99, 'idempotency_key', 'x:1'))).* from journals as j limit 1`;
  expect(await answer(restored, "owner", journal)).toMatch(/^23514 .* lines and has 0$/);
  const asDump = `set local row_security = off; set local check_function_bodies = off; ${journal}`;
  expect(await answer(restored, "append", asDump)).toMatch(/^23514 .* lines and has 0$/);
  await restored.close();
});

test("logical replication copies a ledger and follows it, and the copy takes over", async ({
  skip,
}) => {
  if (stage === undefined) return skip("no PostgreSQL here has its client programs beside it");
  const { psql, server } = stage;
  const url = emptyCopy(stage, "followed");
  psql(server.url(), "create publication whole for all tables");
  // On one server the slot has to be there before whoever follows it.
  psql(server.url(), "select pg_create_logical_replication_slot('whole', 'pgoutput')");
  const source = `host=${server.directory} dbname=postgres user=postgres`;
  psql(
    url,
    `create subscription whole connection '${source}' publication whole with (create_slot = false)`,
  );
  const copied = "select bool_and(srsubstate = 'r') from pg_subscription_rel";
  await expect.poll(() => psql(url, copied).trim(), { interval: 500 }).toBe("t");
  const later = story(expense({ event: id("e3"), expense: id("3"), minor: 500n }));
  await apply(ledger, later, { live: testStamps("later") });
  const copy = await openPostgres(url);
  const heads = await readHeads(ledger);
  await expect.poll(() => readHeads(copy)).toEqual(heads);
  psql(url, "drop subscription whole");
  await record(copy, expense({ event: id("e4"), expense: id("4"), minor: 30n }));
  expect(await relayRound(copy, { stamps: testStamps("after") })).toMatchObject({ applied: 1 });
  expect(findingCount(await verifyLedger(copy))).toBe(0);
  await copy.close();
});

test("a limit of the server on statements is told as one", async ({ skip }) => {
  if (stage === undefined) return skip("no PostgreSQL here has its client programs beside it");
  const { psql, server } = stage;
  psql(server.url(), "create role hurried login in role ledger_app");
  const login = await openPostgres(server.url("hurried"));
  const error = await login
    .transaction("snapshot", async (session) => {
      // Set only now: on a busy machine, the statements that open the ledger could exceed it too.
      await session.query("set local statement_timeout = '50ms'");
      return session.query("select pg_sleep(600)");
    })
    .catch((thrown: unknown) => thrown);
  expect(serverWords(error)).toContain("statement timeout. The statement exceeded");
  await login.close();
});
