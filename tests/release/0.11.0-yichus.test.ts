import { createRequire } from "node:module";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("yichus");
const { url, psql, stop } = await startPostgres();
afterAll(stop);

beforeEach(() => {
  psql(`set client_min_messages = warning; drop schema public cascade; create schema public;
    create table accounts (account text primary key, balance bigint not null, collateral bigint not null);
    insert into accounts values ('ann', 10, 0);
    create table pledges (id text constraint known_pledge check (id <> 'secret'), wait text default current_setting('lock_timeout'))`);
});

const rules = {
  operations: { borrow: { takes: ["account"], amount: "amount" } },
  limits: { covered: { atLeast: { sql: "-collateral" }, check: "after" } },
  writesPer: "operation",
  writes: [
    "insert into pledges select operation_id from admitted",
    "update accounts set collateral = collateral - delta from admitted where admitted.account = accounts.account",
  ],
};

async function borrow(id: string, options: { readonly lockWaitMs?: number } = {}) {
  const { resolve } = createRequire(path.join(installed.directoryOf("yichus"), "package.json"));
  const { openAdmitter }: typeof import("yichus/postgres") = await import(
    pathToFileURL(resolve("yichus/postgres")).href
  );
  const admitter = await openAdmitter({
    sources: [{ path: "rules.json", text: JSON.stringify(rules) }],
    database: url,
    table: "accounts",
    keyColumn: "account",
    balanceColumn: "balance",
    onNotice: () => undefined,
    ...options,
  });
  onTestFinished(() => admitter.close());
  return admitter.submit({ id, operation: "borrow", input: { account: "ann", amount: 50 } });
}

describe("an admitter, as in release 0.11.0,", () => {
  test("waits lockWaitMs for a lock, 200 ms by default and at most", async () => {
    await borrow("default");
    await borrow("short", { lockWaitMs: 20 });
    expect(psql("copy (table pledges order by 1) to stdout csv")).toBe(
      "default,200ms\nshort,20ms\n",
    );
    await expect(borrow("long", { lockWaitMs: 201 })).rejects.toMatchObject({ code: "setup" });
  });

  test("names the SQLSTATE and the constraint of a failed write in a deferral's last reason, without its data", async () => {
    const { verdict, reasons } = await borrow("secret");
    expect(verdict).toBe("deferred");
    expect(reasons.at(-1)).toMatch(/your write failed.*23514.*known_pledge/);
    expect(reasons.at(-1)).not.toContain("secret");
  });
});
