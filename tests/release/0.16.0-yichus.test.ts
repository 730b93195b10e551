import { createRequire } from "node:module";
import path from "node:path";
import { pathToFileURL } from "node:url";
import type pg from "pg";
import { expect, test } from "vitest";
import { installedPackages } from "./installed-packages.ts";

const installed = installedPackages("yichus");
const schema = "create table t (id int primary key, n int); insert into t values (1,0)";

type Work = (client: pg.Client) => Promise<unknown>;
type Client = pg.Client & pg.PoolClient;

async function race(call: (pool: pg.Pool) => Promise<unknown>, options: object = {}) {
  const require = createRequire(path.join(installed.directoryOf("yichus"), "../../package.json"));
  const { expectNoRace } = await import(pathToFileURL(require.resolve("yichus/race")).href);
  return expectNoRace({ schema, calls: { ana: call, ben: call }, ...options });
}

async function withEndedClient(pool: pg.Pool, work: Work, { isDestroyed = false } = {}) {
  const client = (await pool.connect()) as Client;
  try {
    return await work(client);
  } finally {
    await client.end();
    client.release(isDestroyed);
  }
}

const increment: Work = (client) => client.query("update t set n=n+1");

const loseUpdate: Work = async (client) => {
  const { rows } = await client.query("select n from t");
  await client.query("update t set n=$1", [rows[0].n + 1]);
};

const compareAndSet: Work = async (client) => {
  const [{ n }] = (await client.query("select n from t")).rows;
  return (await client.query("update t set n=$1 where n=$2", [n + 1, n])).rowCount === 1;
};

const incrementIfFree: Work = async (client) => {
  if (!(await client.query("select pg_try_advisory_lock(1) as ok")).rows[0].ok) return false;
  await increment(client);
  await client.query("select pg_advisory_unlock(1)");
  return true;
};

const retry = (work: Work) => async (pool: pg.Pool) => {
  while (!(await withEndedClient(pool, work)));
};

const incrementTwice = (close: (client: Client) => void) => async (pool: pg.Pool) => {
  const client = (await pool.connect()) as Client;
  await increment(client);
  close(client);
  await pool.query("update t set n=n+1");
};

const endThenRelease = (client: Client) => {
  void client.end();
  client.release();
};

const destroyThenEnd = (client: Client) => {
  client.release(true);
  void client.end();
};

const incrementInBranches = (pool: pg.Pool) => {
  const twice = () => withEndedClient(pool, increment).then(() => withEndedClient(pool, increment));
  return Promise.all([twice(), twice()]);
};

const incrementAfterOwnClient = async (pool: pg.Pool) => {
  pool.on("connect", (client) => void client.query("set application_name = 'shop'"));
  await pool.query("select");
  const own: pg.Client = new (Reflect.get(pool, "Client"))();
  await own.connect();
  await own.end();
  await pool.query("update t set n=n+1 where current_setting('application_name') = 'shop'");
};

const rule = async (pool: pg.Pool) => (await pool.query("table t")).rows[0].n === 2;

test.for([
  ["retries an optimistic update with a new client", retry(compareAndSet), {}, "6"],
  ["polls for a lock with a new client", retry(incrementIfFree), { rule }, "12"],
  ["does not await the end of a client", incrementTwice(endThenRelease), { strict: true }, "6"],
  ["ends a destroyed client", incrementTwice(destroyThenEnd), {}, "20"],
] as const)("a call that %s passes as in release 0.16.0", async ([, call, options, orders]) => {
  expect(await race(call, options)).toMatchObject({ orders });
});

test("a call that ends clients in parallel branches passes as in release 0.16.0", async () => {
  const calls = {
    ana: incrementInBranches,
    ben: (pool: pg.Pool) => withEndedClient(pool, increment),
  };
  expect(await race(incrementInBranches, { calls })).toMatchObject({ orders: "5" });
});

test("a pool's connect listener sets up its clients although a separate client has ended", async () => {
  await expect(race(incrementAfterOwnClient, { rule })).resolves.not.toHaveProperty("errors");
});

test.for([
  ["ended", false],
  ["destroyed", true],
] as const)("pipelined queries keep their order after a client is %s", async ([, isDestroyed]) => {
  const lockTooEarly = async (pool: pg.Pool) => {
    const client = (await pool.connect()) as Client;
    await withEndedClient(pool, (other) => other.query("select"), { isDestroyed });
    await Promise.all([client.query("select pg_advisory_xact_lock(1)"), client.query("begin")]);
    await loseUpdate(client);
    await client.query("commit");
    client.release();
  };
  await expect(race(lockTooEarly, { rule })).rejects.toThrow("Every serial order gives 2");
});

test.for([
  ["ended", false, "rc-a1b2a1-fa5-e551c2-e551c2"],
  ["ended and destroyed", true, "rc-a1b3a2-fa5-5e17d5-5e17d5"],
] as const)(
  "a schedule of release 0.16.0 replays a lost update on a client that is %s",
  async ([, isDestroyed, replay]) => {
    const call = (pool: pg.Pool) => withEndedClient(pool, loseUpdate, { isDestroyed });
    await expect(race(call, { replay })).rejects.toThrow("no serial order has this outcome");
  },
);
