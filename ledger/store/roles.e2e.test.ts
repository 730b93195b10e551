import pg from "pg";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { PostgresServer } from "../../scripts/servers/postgres.ts";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { findWeakGuards } from "../audit/verify-guards.ts";
import { applyEventsFile } from "../delivery/apply.ts";
import { migrationSources } from "../migrations/sources.ts";
import { eventsFile, expense, id, testIdsAndClock } from "../testing/event-fixtures.ts";
import { tryScript } from "../testing/try-script.ts";
import { LEDGER_ROLE_QUERY } from "./app-role.ts";
import { migrate } from "./migrate.ts";
import { openPostgres } from "./postgres.ts";
import { getText } from "./row.ts";

const events = eventsFile(expense({ event: id("e1"), expense: id("1"), minor: 900n }));
const before0015 = migrationSources.filter(({ name }) => name < "0015");

/** Tests ledgers whose owners are not superusers, on one server of each installed version. */
describe.for(await listInstallations())("on $name", (installation) => {
  let server: PostgresServer;
  beforeAll(async () => {
    server = await startServer(installation);
  });
  afterAll(() => server.stop());

  /** Runs statements one by one outside a transaction, which CREATE DATABASE requires. */
  async function asSuperuser(database: string, ...statements: readonly string[]): Promise<void> {
    const client = new pg.Client({ connectionString: server.url("postgres", database) });
    await client.connect();
    for (const sql of statements) await client.query(sql);
    await client.end();
  }

  /** Creates a ledger in a separate database named after its owner, and returns it with its application role. */
  async function createLedger(
    owner: string,
    migrations = migrationSources,
    ...setupStatements: string[]
  ) {
    await asSuperuser(
      "postgres",
      `create role ${owner} login createrole`,
      `create database ${owner} owner ${owner}`,
    );
    await asSuperuser(owner, ...setupStatements);
    const database = await openPostgres(server.url(owner, owner));
    expect((await migrate(database, migrations)).ok).toBe(true);
    const [row] = await database.transaction("owner", (session) =>
      session.query(LEDGER_ROLE_QUERY),
    );
    return { database, role: getText(row ?? {}, "role") };
  }

  test("with two owners on one server, a login of one ledger cannot read the other", async () => {
    const [alice, bob] = [await createLedger("alice"), await createLedger("bob")];
    expect([alice.role, bob.role]).toEqual(["ledger_app", "ledger_app_bob"]);
    for (const { database } of [alice, bob]) {
      const applied = await applyEventsFile(database, events, { live: testIdsAndClock("roles") });
      expect(applied.ok && applied.value.map(({ tag }) => tag)).toEqual(["applied"]);
      expect(await database.transaction("snapshot", findWeakGuards)).toEqual([]);
    }
    await asSuperuser("postgres", `create role shop login in role ${alice.role}`);
    const postings = "select from postings";
    for (const [databaseName, expected] of [
      ["alice", /^ok$/],
      ["bob", /^42501 permission denied/],
    ] as const) {
      const login = await openPostgres(server.url("shop", databaseName));
      expect(await tryScript(login, "owner", postings)).toMatch(expected);
      await login.close();
    }
    await Promise.all([alice.database.close(), bob.database.close()]);
  });

  test("verification reports rights granted by default privileges until migration 0015 revokes them", async () => {
    const carol = await createLedger(
      "carol",
      before0015,
      "create role anon",
      "create role reader",
      "grant usage on schema public to anon, reader",
      "alter default privileges for role carol in schema public grant all on tables to anon",
    );
    const { database } = carol;
    await database.transaction("owner", (session) =>
      session.script("grant select, update on members to reader"),
    );
    const findings = await database.transaction("snapshot", findWeakGuards);
    expect(findings).toContainEqual({ guard: "members", problem: "anon may update" });
    expect(findings).toContainEqual({ guard: "deliveries", problem: "anon may delete" });

    expect(await migrate(database, migrationSources)).toMatchObject({ ok: true });
    expect(await database.transaction("snapshot", findWeakGuards)).toEqual([]);
    const getPrivileges = async (role: string) =>
      (
        await database.transaction("owner", (session) =>
          session.query(
            "select string_agg(distinct lower(privilege_type), ' ') as rights from information_schema.role_table_grants where grantee = $1",
            [role],
          ),
        )
      )[0]?.["rights"];
    expect([await getPrivileges("anon"), await getPrivileges("reader")]).toEqual([null, "select"]);
    await database.close();
  });
});
