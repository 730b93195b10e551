import { mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import pg from "pg";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { Server } from "../../scripts/servers/postgres.ts";
import { listInstallations, startServer } from "../../scripts/servers/postgres.ts";
import { migrate, open, orThrow, verify } from "../index.ts";
import { migrationSources } from "../migrations/sources.ts";
import { OLDEST_READ } from "../store/find-ledger.ts";
import { migrate as migrateTo } from "../store/migrate.ts";
import { openPostgres } from "../store/postgres.ts";
import { textOf } from "../store/row.ts";
import { evenly } from "../testing/evenly.ts";
import { id } from "../testing/story.ts";

// What a command finds where it is sent: each state of a real server, and of a folder.

const reading = [
  ["verify-ledger"],
  ["heads"],
  ["balances"],
  ["paid"],
  ["settle-up"],
  ["feed"],
  ["export", "--to", "csv"],
  ["status"],
  ["parked", "list"],
];
/** They mend something, so it has to be there. */
const mending = [
  ["rebuild-balances"],
  ["relay", "rebase"],
  ["parked", "show", id("1")],
  ["parked", "retry", id("1")],
  ["parked", "drop", id("1"), "--because", "it is wrong"],
];

const servers = await Promise.all(
  (await listInstallations()).map(async (installation) => ({
    name: installation.name,
    server: await startServer(installation),
  })),
);
afterAll(() => Promise.all(servers.map(({ server }) => server.stop())));

/** Outside of a transaction, in which no database can be made. */
async function sql(server: Server, database: string, script: string): Promise<void> {
  const client = new pg.Client(server.url("postgres", database));
  await client.connect();
  for (const statement of script.split(";\n")) await client.query(statement);
  await client.end();
}

/** A database that its own login owns, with the ledger's tables up to a migration. */
async function makeLedger(server: Server, name: string, newest = "9"): Promise<void> {
  const opened = await openPostgres(server.url("owner", name));
  const known = migrationSources.filter((migration) => migration.name <= newest);
  expect(await migrateTo(opened, known)).toMatchObject({ ok: true });
  await opened.close();
}

/** Every table, function and right, and which migrations there are. */
async function contentOf(server: Server, database: string): Promise<string> {
  const opened = await openPostgres(server.url("postgres", database));
  const rows = await opened.transaction("owner", (session) =>
    session.query(`
      select string_agg(line, ' ' order by line) as content from (
        select concat(oid, relname, relacl) as line from pg_class
        where relnamespace = 'public'::regnamespace
        union all
        select concat(xmin, oid, proname) from pg_proc where pronamespace = 'public'::regnamespace
        union all
        select 'nothing'
      ) as lines`),
  );
  await opened.close();
  return textOf(rows[0] ?? {}, "content");
}

type State = {
  readonly title: string;
  /** What a superuser does to the database. */
  readonly script?: string;
  /** The newest migration that is applied before; left out, the database stays empty. */
  readonly ledger?: string;
  readonly login?: string;
  readonly words?: readonly string[];
  readonly says: string | RegExp;
};

const newest = migrationSources.at(-1)?.name ?? "";

const states: readonly State[] = [
  {
    title: "nothing",
    says: 'no ledger found: the database "DATABASE" is empty. Check the URL, or create a ledger with `evenly migrate`',
  },
  {
    title: "tables of another program, one of which is called like one of ours",
    script: "create table journals (id integer)",
    says: 'no ledger found: the database "DATABASE" has no evenly tables. ',
  },
  {
    title: "the history of another program",
    script: "create table schema_migrations (version bigint)",
    says: 'no ledger found: the database "DATABASE" has no evenly tables. ',
  },
  {
    title: "an older schema, asked by its owner",
    ledger: "0013",
    says: `the ledger schema is at 0012_2026-11-30_cluster.sql, but this version needs ${OLDEST_READ} or newer: ask its owner to run \`evenly migrate\``,
  },
  {
    title: "an older schema, asked by the application",
    ledger: "0013",
    login: "shop",
    says: "ask its owner to run `evenly migrate`",
  },
  {
    title: "a newer schema",
    ledger: newest,
    script: "insert into schema_migrations values ('9999_later.sql', 'x')",
    says: "the database has the migration 9999_later.sql, which this version does not know: upgrade evenly",
  },
  {
    title: "a login that may read every table, but not act as the application",
    ledger: newest,
    script: "grant select on all tables in schema public to reader",
    login: "reader",
    says: '"reader" has no permission to read this ledger: ask its owner to run `grant ledger_app to "reader"`',
  },
  {
    title: "a login that may not even look into the schema",
    ledger: newest,
    script: "revoke usage on schema public from public",
    login: "reader",
    says: '"reader" has no permission to read this ledger',
  },
  {
    title: "an owner whose ledger was restored from a dump, which gives nobody a role",
    ledger: newest,
    script: "alter database DATABASE owner to reader;\nreassign owned by owner to reader",
    login: "reader",
    says: "ask its owner to run `grant ledger_app to",
  },
  {
    title: "a ledger without one of its tables",
    ledger: newest,
    script: "drop table parked_events",
    says: 'database error: relation "parked_events" does not exist. Part of the ledger schema is missing: ask its owner to run `evenly migrate`, or restore it from a backup',
  },
  {
    title: "a login that does not exist",
    login: "stranger",
    says: 'cannot reach the database: role "stranger" does not exist. Check the user name and password',
  },
  {
    title: "migrate: tables of another program",
    script: "create table journals (id integer)",
    login: "postgres",
    words: ["migrate"],
    says: 'relation "journals" already exists. Another object has this name: use a separate database for the ledger',
  },
  {
    title: "migrate: the history of another program",
    script: "create table schema_migrations (version bigint)",
    login: "postgres",
    words: ["migrate"],
    says: "another program stores its migration history in the table schema_migrations: use a separate database for the ledger",
  },
  {
    title: "migrate: the application, where the schema is older",
    ledger: "0013",
    login: "shop",
    words: ["migrate"],
    says: "this role has no permission to migrate the ledger: must be owner of function append_journal. Ask the ledger's owner to run `evenly migrate`",
  },
  {
    title: "migrate: a login that owns nothing",
    login: "reader",
    words: ["migrate"],
    says: "this role has no permission to migrate the ledger: permission denied for schema public. Ask the database owner to grant this role the `create` privilege",
  },
  {
    title: "migrate: a server that takes no changes",
    script: "alter database DATABASE set default_transaction_read_only = on",
    words: ["migrate"],
    says: "The server is read-only: connect to the primary",
  },
];

describe.each(servers)("on $name", ({ server }) => {
  let made = 0;
  beforeAll(() =>
    sql(
      server,
      "postgres",
      `create role owner login createrole;
create role ledger_app;
grant ledger_app to owner with admin option;
create role shop login in role ledger_app;
create role reader login`,
    ),
  );

  const templates = new Set<string>();

  /** Returns a database that is migrated this far. Copying it is quicker than migrating. */
  async function templateAt(migration: string): Promise<string> {
    const name = `at_${migration.replaceAll(/\W/g, "_")}`;
    if (!templates.has(name)) {
      await sql(server, "postgres", `create database ${name} owner owner`);
      await makeLedger(server, name, migration);
      templates.add(name);
    }
    return name;
  }

  async function arrange({ ledger, script }: Partial<State>): Promise<string> {
    made += 1;
    const name = `state_${made}`;
    const template = ledger === undefined ? "template1" : await templateAt(ledger);
    const copy = `create database ${name} owner owner template ${template} strategy file_copy`;
    await sql(server, "postgres", copy);
    if (script !== undefined) await sql(server, name, script.replaceAll("DATABASE", name));
    return name;
  }

  test.each(states)("$title: one sentence, status 2, nothing changed", async (state) => {
    const { login = "owner", words = ["verify-ledger"], says } = state;
    const name = await arrange(state);
    const before = await contentOf(server, name);
    const did = await evenly(...words, "--database", server.url(login, name));
    expect(did.err).toContain(String(says).replace("DATABASE", name));
    expect(did.err.trim().split("\n")).toHaveLength(1);
    expect(did).toMatchObject({ status: 2, out: "" });
    expect(await contentOf(server, name)).toBe(before);
  });

  test("where no ledger is, no command that reads or mends one makes it", async () => {
    const name = await arrange({});
    const before = await contentOf(server, name);
    for (const words of [...reading, ...mending]) {
      const did = await evenly(...words, "--database", server.url("owner", name));
      expect(did, words.join(" ")).toMatchObject({
        status: 2,
        err: expect.stringContaining("no ledger found"),
      });
    }
    expect(await contentOf(server, name)).toBe(before);
  });

  test("another program is told the same as a value, makes the ledger and opens it", async () => {
    const where = { server: server.url("owner", await arrange({})) };
    expect(await open(where)).toMatchObject({ ok: false, problem: { code: "no_ledger" } });
    expect(orThrow(await migrate(where))).toHaveLength(migrationSources.length);
    const ledger = orThrow(await open(where));
    expect(orThrow(await verify(ledger)).findings).toEqual([]);
    await ledger.close();
  });

  test(`a ledger at ${OLDEST_READ} is read as it is, by the application as well`, async () => {
    const name = await arrange({ ledger: OLDEST_READ });
    const before = await contentOf(server, name);
    for (const login of ["owner", "shop"]) {
      for (const words of reading) {
        const did = await evenly(...words, "--database", server.url(login, name));
        expect(did, `${login}: ${words.join(" ")}`).toMatchObject({ status: 0, err: "" });
      }
    }
    expect(await contentOf(server, name)).toBe(before);
  });

  test("a ledger that is kept takes neither --tamper nor --events", async () => {
    const at = ["--database", server.url("owner", await arrange({ ledger: newest }))];
    expect(await evenly("verify-ledger", "--tamper", "/dev/null", ...at)).toMatchObject({
      status: 2,
      err: expect.stringContaining("--tamper corrupts the ledger"),
    });
    expect(await evenly("balances", "--events", "/dev/null", ...at)).toMatchObject({
      status: 2,
      err: expect.stringContaining("`evenly apply /dev/null`"),
    });
  });

  test("status tells who holds the relay back, and for how long only to who may see it", async () => {
    const name = await arrange({ ledger: newest });
    const other = new pg.Client(server.url("postgres", name));
    await other.connect();
    await other.query("begin; select pg_current_xact_id()");
    const told = async (login: string) =>
      (await evenly("status", "--database", server.url(login, name))).out;
    expect(await told("shop")).toContain(`in ${name}: running, duration unknown (requires pg_read`);
    expect(await told("postgres")).toMatch(/: idle in transaction, for \d+ ms\n/);
    await other.end();
  });

  test("a database that does not exist, and a server that is down", async () => {
    const missing = await evenly("balances", "--database", server.url("owner", "nowhere"));
    expect(missing).toMatchObject({
      status: 2,
      err: expect.stringContaining(
        'database "nowhere" does not exist. Check the database name, or create',
      ),
    });
    await server.kill();
    const down = await evenly("balances", "--database", server.url());
    expect(down.err).toMatch(/^evenly: cannot reach the database: .*\. Start the server, or .*\n$/);
    expect(down.status).toBe(2);
    await server.restart();
  });
});

describe("in a folder", () => {
  const folder = mkdtempSync(join(tmpdir(), "evenly-states-"));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  test("where no ledger is, no command that reads or mends one makes it", async () => {
    mkdirSync(join(folder, "empty"));
    for (const words of [...reading, ...mending]) {
      for (const [name, has] of [
        ["typo", "does not exist"],
        ["empty", "does not contain one"],
      ] as const) {
        const did = await evenly(...words, "--data", join(folder, name));
        expect(did.err).toContain("no ledger found: ");
        expect(did.err).toContain(`${name} ${has}. Check the path, or create`);
        expect(did.status).toBe(2);
      }
    }
    expect(readdirSync(folder, { recursive: true })).toEqual(["empty"]);
  });
});
