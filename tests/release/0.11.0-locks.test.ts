import { createRequire } from "node:module";
import path from "node:path";
import { pathToFileURL } from "node:url";
import pg from "pg";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("yichus");
const { url, psql, stop } = await startPostgres();
afterAll(stop);

const rules = {
  operations: { pay: { takes: ["account"], amount: "amount" } },
  limits: { funds: { atLeast: 0 } },
};

async function connect() {
  const client = new pg.Client(url);
  await client.connect();
  return client;
}

/** Lets four writers take turns on the row `hot` until the returned function is called. Each holds it longer than an admitter waits. */
async function keepBusy() {
  const clients = await Promise.all(Array.from({ length: 4 }, connect));
  const progress = { count: 0, isStopped: false };
  const loops = clients.map(async (client) => {
    for (; !progress.isStopped; progress.count += 1) {
      await client.query(`update accounts set balance = balance + 1 where account = 'hot';
        select pg_sleep(0.3)`);
    }
    await client.end();
  });
  await expect.poll(() => progress.count).toBeGreaterThan(1);
  return async () => {
    progress.isStopped = true;
    await Promise.all(loops);
  };
}

test("as in release 0.11.0, an operation that waited for the ids table commits while another row stays busy", async () => {
  psql(`create table accounts (account text primary key, balance bigint not null);
    insert into accounts values ('hot', 1000), ('cold', 1000)`);
  const { resolve } = createRequire(path.join(installed.directoryOf("yichus"), "package.json"));
  const { openAdmitter }: typeof import("yichus/postgres") = await import(
    pathToFileURL(resolve("yichus/postgres")).href
  );
  const { submit, stats, close } = await openAdmitter({
    sources: [{ path: "rules.json", text: JSON.stringify(rules) }],
    database: url,
    table: "accounts",
    keyColumn: "account",
    balanceColumn: "balance",
    onNotice: () => undefined,
    write: (_, { query }) => query("select"),
  });
  const pay = (id: string, account: string) =>
    submit({ id, operation: "pay", input: { account, amount: 1 } });
  await pay("first", "cold");

  const stopWriters = await keepBusy();
  const hotPayments: Promise<unknown>[] = [];
  const traffic = setInterval(() => hotPayments.push(pay(`${hotPayments.length}`, "hot")), 500);
  onTestFinished(async () => {
    clearInterval(traffic);
    await stopWriters();
    await Promise.all(hotPayments);
    await close();
  });
  await expect.poll(() => stats?.().setAside).toBeGreaterThan(2);

  const maintenance = await connect();
  await maintenance.query("begin; lock table yichus_applied_accounts_balance");
  const payment = pay("second", "cold");
  await maintenance.query("select pg_sleep(2); commit");
  await maintenance.end();
  await expect
    .poll(() => psql("copy (select balance from accounts where account = 'cold') to stdout"))
    .toBe("998\n");
  expect(await payment).toMatchObject({ verdict: "admitted" });
});
