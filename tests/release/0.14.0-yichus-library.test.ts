import { createRequire } from "node:module";
import path from "node:path";
import { pathToFileURL } from "node:url";
import type { Pool } from "pg";
import { expect, onTestFinished, test, vi } from "vitest";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("yichus");

function importInstalled(name: string) {
  const { resolve } = createRequire(path.join(installed.directoryOf("yichus"), "package.json"));
  return import(pathToFileURL(resolve(name)).href);
}

test.for([
  ["gives up", 3, { rule: async (db: Pool) => (await db.query("table jobs")).rows[0].done === 3 }],
  ["reads a failed attempt", 2, { strict: true, conflicts: ["busy"] }],
] as const)(
  "as in release 0.14.0, a race passes if a call %s in a polling loop that is found late",
  async ([, attempts, options]) => {
    const { expectNoRace }: typeof import("yichus/race") = await importInstalled("yichus/race");
    const warn = vi.spyOn(console, "warn").mockImplementation(() => undefined);
    onTestFinished(() => warn.mockRestore());
    let done = 0;
    const work = async (pool: Pool) => {
      for (done = 0; done < 3; done += 1) await pool.query("update jobs set done = done + 1");
    };
    // It waits long only if it has seen steady progress, which takes many preemptions.
    const wait = async (pool: Pool) => {
      let progress = "";
      for (const name of ["a", "b", "c"]) {
        await pool.query(`select 1 as ${name} from jobs`);
        progress += done;
      }
      for (let left = progress === "012" ? 1000 : attempts; left > 0; left -= 1)
        if ((await pool.query("select from jobs where done in (0, 3)")).rowCount) return;
      throw new Error("busy");
    };
    const schema = "create table jobs as select 0 as done";
    const { notes } = await expectNoRace({ schema, calls: { work, wait }, runs: 120, ...options });
    expect(String(notes)).toContain("wait polls");
  },
);

test("a renamed table with two ids tables keeps the one that release 0.14.0 chose, and names the other", async () => {
  const { openAdmitter }: typeof import("yichus/postgres") =
    await importInstalled("yichus/postgres");
  const { url, psql, stop } = await startPostgres();
  onTestFinished(stop);
  const rules = { operations: { pay: { adds: ["account"], amount: "amount" } } };
  const onNotice = vi.fn();
  const pay = async (id: string, target: { table: string; idsTable?: string }) => {
    const { submit, close } = await openAdmitter({
      sources: [{ path: "rules.json", text: JSON.stringify(rules) }],
      database: url,
      keyColumn: "account",
      balanceColumn: "balance",
      onNotice,
      ...target,
    });
    const input = { account: "ann", amount: 1 };
    return (await submit({ id, operation: "pay", input }).finally(close)).verdict;
  };
  psql(`create table accounts (account text primary key, balance int not null);
    insert into accounts values ('ann', 0);`);
  // A second table can now be created only while the first is empty.
  await pay("import", { table: "accounts", idsTable: "yichus_applied_imports" });
  psql("delete from yichus_applied_imports;");
  await pay("payment", { table: "accounts", idsTable: "yichus_applied_accounts_balance" });
  await pay("import", { table: "accounts", idsTable: "yichus_applied_imports" });
  psql("alter table accounts rename to wallets;");
  onNotice.mockClear();
  expect(await pay("payment", { table: "wallets" })).toBe("already applied");
  expect(onNotice).toHaveBeenCalledWith(expect.stringContaining("yichus_applied_imports"));
});

test("as in release 0.14.0, a long race goes on if its rule was checked before a late statement arrived", async () => {
  const { expectNoRace, raceDatabase }: typeof import("yichus/race") =
    await importInstalled("yichus/race");
  let checkCount = 0;
  let lastPool: Pool | undefined;
  const update = "update jobs set done = done + 1";
  const work = async (pool: Pool) => {
    lastPool = pool;
    for (let count = 0; count < 4; count += 1) await pool.query(update);
  };
  const race = expectNoRace({
    database: await raceDatabase(),
    schema: "create table jobs as select 0 as done",
    calls: { ana: work, ben: work },
    rule: () => {
      checkCount += 1;
      if (checkCount < 25) return true;
      setTimeout(() => lastPool?.query(update).catch(() => undefined), 0);
      return false;
    },
    // The rest of the race would wait for silence after each statement, which is slow.
    before: () => {
      if (checkCount >= 25) throw new Error("the race goes on");
    },
  });
  await expect(race).rejects.toThrow("the race goes on");
});
