import pg from "pg";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { Server } from "../../scripts/servers/postgres.ts";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { weakGuards } from "../audit/verify-guards.ts";
import { apply } from "../delivery/apply.ts";
import { migrationSources } from "../migrations/sources.ts";
import { answer } from "../testing/attempts.ts";
import { expense, id, story, testStamps } from "../testing/story.ts";
import { ROLE_OF_LEDGER } from "./app-role.ts";
import { migrate } from "./migrate.ts";
import { openPostgres } from "./postgres.ts";
import { textOf } from "./row.ts";

const told = story(expense({ event: id("e1"), expense: id("1"), minor: 900n }));
const before0015 = migrationSources.filter(({ name }) => name < "0015");

/** Ledgers whose owners are no superusers, on one server of each version that is here. */
describe.for(await listInstallations())("on $name", (installation) => {
  let server: Server;
  beforeAll(async () => {
    server = await startServer(installation);
  });
  afterAll(() => server.stop());

  /** One statement each, and no transaction around them: a database is made outside of any. */
  async function asSuperuser(database: string, ...statements: readonly string[]): Promise<void> {
    const client = new pg.Client({ connectionString: server.url("postgres", database) });
    await client.connect();
    for (const sql of statements) await client.query(sql);
    await client.end();
  }

  /** A ledger in a separate databaseer's name, and the role of its application. */
  async function ledgerOf(owner: string, migrations = migrationSources, ...first: string[]) {
    await asSuperuser(
      "postgres",
      `create role ${owner} login createrole`,
      `create database ${owner} owner ${owner}`,
    );
    await asSuperuser(owner, ...first);
    const database = await openPostgres(server.url(owner, owner));
    expect((await migrate(database, migrations)).ok).toBe(true);
    const [row] = await database.transaction("owner", (session) => session.query(ROLE_OF_LEDGER));
    return { database, role: textOf(row ?? {}, "role") };
  }

  test("two owners have a ledger each, and the login of one reads nothing of the other", async () => {
    const [alice, bob] = [await ledgerOf("alice"), await ledgerOf("bob")];
    expect([alice.role, bob.role]).toEqual(["ledger_app", "ledger_app_bob"]);
    for (const { database } of [alice, bob]) {
      const applied = await apply(database, told, { live: testStamps("roles") });
      expect(applied.ok && applied.value.map(({ tag }) => tag)).toEqual(["applied"]);
      expect(await database.transaction("snapshot", weakGuards)).toEqual([]);
    }
    await asSuperuser("postgres", `create role shop login in role ${alice.role}`);
    const postings = "select from postings";
    for (const [place, expected] of [
      ["alice", /^ok$/],
      ["bob", /^42501 permission denied/],
    ] as const) {
      const login = await openPostgres(server.url("shop", place));
      expect(await answer(login, "owner", postings)).toMatch(expected);
      await login.close();
    }
    await Promise.all([alice.database.close(), bob.database.close()]);
  });

  test("what default privileges gave to others is taken back, and found until then", async () => {
    const carol = await ledgerOf(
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
    const found = await database.transaction("snapshot", weakGuards);
    expect(found).toContainEqual({ guard: "members", problem: "anon may update" });
    expect(found).toContainEqual({ guard: "deliveries", problem: "anon may delete" });

    expect(await migrate(database, migrationSources)).toMatchObject({ ok: true });
    expect(await database.transaction("snapshot", weakGuards)).toEqual([]);
    const rights = async (role: string) =>
      (
        await database.transaction("owner", (session) =>
          session.query(
            "select string_agg(distinct lower(privilege_type), ' ') as rights from information_schema.role_table_grants where grantee = $1",
            [role],
          ),
        )
      )[0]?.["rights"];
    expect([await rights("anon"), await rights("reader")]).toEqual([null, "select"]);
    await database.close();
  });
});
