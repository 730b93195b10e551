import { symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { scratchDirectory } from "./fixture-files.ts";
import { installedPackages, runNode } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";

// Services that were correct and fast under release 0.8.0, and that the operation loop of 0.9.0 broke.

const installed = installedPackages("yichus");
const { url, psql, stop } = await startPostgres();
afterAll(stop);

const schemaSql = `set client_min_messages = warning; drop schema public cascade; create schema public;
create table accounts (account text primary key, balance bigint not null, changed_by text);
insert into accounts select 'a' || i, 1000 from generate_series(0, 3) i;
create table history (note text check (note <> 'bad'), written_at timestamptz default statement_timestamp());
create table postings (xact bigint primary key default txid_current(), total bigint not null);
create table movements (account text, at timestamptz default now(), primary key (account, at));
create table audit (account text);`;

const history = "insert into history (note) select input ->> 'note' from admitted";
const selectNumber = (query: string) => Number(/^\s*(-?\d+)\s*$/m.exec(psql(`${query};`))?.[1]);

/** Submits three rounds of 20 withdrawals of 1, and returns how many are admitted. The one at `badIndex` fails. */
async function spend(setup: string, fields: object, badIndex?: number): Promise<number> {
  psql(`${schemaSql} ${setup};`);
  const { resolve } = createRequire(path.join(installed.directoryOf("yichus"), "package.json"));
  const { openAdmitter }: typeof import("yichus/postgres") = await import(
    pathToFileURL(resolve("yichus/postgres")).href
  );
  const rules = {
    operations: { spend: { takes: ["account"], amount: "amount", notes: ["note"] } },
    limits: { floor: { atLeast: 0 } },
    ...fields,
  };
  const admitter = await openAdmitter({
    sources: [{ path: "rules.json", text: JSON.stringify(rules) }],
    database: url,
    table: "accounts",
    keyColumn: "account",
    balanceColumn: "balance",
    onNotice: () => undefined,
  });
  onTestFinished(() => admitter.close());
  let admittedCount = 0;
  const submit = async (index: number) => {
    const input = { account: `a${index % 4}`, amount: 1, note: index === badIndex ? "bad" : "ok" };
    const { verdict } = await admitter.submit({ id: `op${index}`, operation: "spend", input });
    if (verdict === "admitted") admittedCount += 1;
  };
  for (const first of [0, 20, 40])
    await Promise.allSettled(Array.from({ length: 20 }, (_, index) => submit(first + index)));
  return admittedCount;
}

test.for([
  [
    'a "batch" write',
    "",
    ["insert into postings (total) select sum(delta) from admitted on conflict do nothing"],
  ],
  [
    "a statement trigger",
    `create function post() returns trigger language plpgsql as $$ begin
      insert into postings (total) select (select sum(balance) from n) - (select sum(balance) from o) on conflict do nothing;
      return null; end $$;
    create trigger post after update on accounts referencing old table as o new table as n
      for each statement execute function post()`,
    [],
  ],
] as const)(
  "%s that keeps one row per transaction counts every admitted operation after a failure",
  async ([, setup, writes]) => {
    expect(await spend(setup, { writesPer: "batch", writes: [history, ...writes] }, 7)).toBe(59);
    expect(selectNumber("select -sum(total) from postings")).toBe(59);
  },
);

test("a row that is unique within a transaction fails no sound operation", async () => {
  const writes = ["insert into movements (account) select account from admitted"];
  expect(await spend("", { writesPer: "operation", writes })).toBe(60);
  expect(selectNumber("select count(*) from movements")).toBe(60);
});

const createAudit = (body: string) =>
  `create function audit() returns trigger language plpgsql as $$ begin ${body} end $$;
  create trigger audit after update on accounts for each row execute function audit()`;

test.for([
  [
    "catches every error",
    createAudit(
      "insert into audit values (new.account); return new; exception when others then return new;",
    ),
  ],
  [
    "has dynamic SQL",
    createAudit("execute 'insert into audit values ($1)' using new.account; return new;"),
  ],
  [
    "is written in C",
    `create extension insert_username;
    create trigger sign before update on accounts for each row execute function insert_username(changed_by)`,
  ],
] as const)(
  "a shared limit and a trigger that %s need no statement for each operation",
  async ([, setup]) => {
    const others = "-(select sum(balance) from accounts o where o.account <> accounts.account)";
    const limits = { total: { atLeast: { sql: others } } };
    expect(await spend(setup, { limits, writes: [history] })).toBe(60);
    expect(selectNumber("select count(distinct written_at) from history")).toBeLessThanOrEqual(6);
  },
);

test("a typed mock of the Admitter of release 0.9.0 compiles", () => {
  const program = `
    import { type Admitter, openAdmitter } from "yichus/postgres";
    export const mock: Admitter = {
      submit: async ({ id }: { id: string }) => ({ id, verdict: "admitted", reasons: [] }),
      close: async () => undefined,
    };
    export const open: (...args: Parameters<typeof openAdmitter>) => Promise<Admitter> = openAdmitter;`;
  const directory = scratchDirectory();
  symlinkSync(path.dirname(installed.directoryOf("yichus")), path.join(directory, "node_modules"));
  writeFileSync(path.join(directory, "program.mts"), program);
  const compiler = path.resolve("node_modules/typescript-native/bin/tsc");
  const options = "--noEmit --strict --skipLibCheck --target es2022 --module nodenext program.mts";
  expect(runNode([compiler, ...options.split(" ")], directory)).toMatchObject({
    stdout: "",
    status: 0,
  });
});
