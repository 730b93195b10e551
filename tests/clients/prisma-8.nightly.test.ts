import { readFileSync } from "node:fs";
import type pg from "pg";
import { beforeAll, expect, test } from "vitest";
import { expectNoRace } from "yichus/race";
import { installOnDemand } from "../../scripts/dependencies/install-on-demand.ts";
import { transfer } from "../../solver/admission/postgres/database.testing.ts";
import { describeManualCallbacks, useOrmProject } from "./admission-orms.conformance.ts";

// `orms.nightly.test.ts` has Prisma 7.

const application = "tests/clients/applications/prisma-8";

beforeAll(() => void installOnDemand(application, "Prisma 8"));

const project = await useOrmProject(application, {
  "contract.ts": "contract.mjs",
  "shop.mjs": "shop.mjs",
});
const { load, open, readOrders } = project;

describeManualCallbacks(project, ["Prisma 8"]);

test("a callback's transactions in Prisma 8 become savepoints", async () => {
  const { submit } = await open(async (_, client) => {
    const db = connect(new (load("pg").Pool)(client));
    type Transaction = { orm: { public: { Order: { create: (row: object) => unknown } } } };
    const insert = (...ids: readonly string[]) =>
      db.transaction(async ({ orm }: Transaction) => {
        for (const id of ids) await orm.public.Order.create({ id });
      });
    await insert("a", "a").catch(() => insert("b"));
  });
  await submit(transfer("t", "ann", "bo", 1));
  expect(await readOrders()).toEqual(["b"]);
});

test("the manual's client for Prisma 8 fails a race without a row lock, and passes with one", async () => {
  await expect(raceBuyers(connect, false)).rejects.toThrow(/Lost update on products/);
  await expect(raceBuyers(connect, true)).resolves.not.toHaveProperty("errors");
});

test("the signature check of Prisma 8 multiplies the interleavings", async () => {
  const { default: postgres } = load("@prisma/orm-postgres/runtime");
  const connectWithCheck = (pool: pg.Pool) =>
    postgres({ contract: load("./contract.ts").contract, pg: pool, log: { warn() {} } });
  const count = async (createClient: (pool: pg.Pool) => unknown) =>
    Number((await raceBuyers(createClient, true)).orders);
  expect(await count(connectWithCheck)).toBeGreaterThan(10 * (await count(connect)));
});

/** Evaluates the manual's line for Prisma 8. */
function connect(pool: pg.Pool) {
  const manual = readFileSync("docs/race/expect-no-race.md", "utf8");
  const [, line] = /^\| Prisma 8 \| `(.*?)`/m.exec(manual) ?? [];
  const create = new Function("postgres", "contract", "pool", `return ${line}`);
  return create(load("@prisma/orm-postgres/runtime").default, load("./contract.ts").contract, pool);
}

function raceBuyers(createClient: (pool: pg.Pool) => unknown, lock: boolean) {
  const buy = (buyer: string) => (pool: pg.Pool) =>
    load("./shop.mjs").buy(createClient(pool), buyer, lock);
  return expectNoRace({
    schema: `create table products (id int primary key, stock int not null); insert into products values (1, 1);
      create table orders (id text primary key)`,
    calls: { ana: buy("ana"), ben: buy("ben") },
  });
}
