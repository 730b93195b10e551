import { EventEmitter } from "node:events";
import { readFileSync } from "node:fs";
import pg from "pg";
import { expect, test } from "vitest";
import { expectNoRace } from "yichus/race";
import { transfer, useTestServer } from "../../solver/admission/postgres/database.testing.ts";

// Users' code gets two stand-ins for pg: the pool of a race, and the client of a write callback. When pg gains a member,
// make it work on them and add it to a probe, or list it as absent, here and in the manuals.

const { createDatabase } = await useTestServer();

const ignore = () => undefined;
const split = (names: string) => names.split(/\s+/);

/** The settings and the internal state of a socket, which no stand-in has. */
const connectionMembers = split(`activeQuery binary cancel connection connectionParameters database
  enableChannelBinding getStartupConf hasExecuted host password pipeline port queryQueue readyForQuery replication
  scramMaxIterations secretKey ssl sslNegotiation user`);

const clientMembers = {
  everywhere: split(`connect end escapeIdentifier escapeLiteral getTransactionStatus query ref
    release unref`),
  onlyInRaces: split("getTypeParser processID setTypeParser"),
  absent: connectionMembers,
};

/** A write callback gets no pool. It creates a real one. */
const poolMembers = {
  inRaces: split(`Client Promise connect expiredCount idleCount log options query totalCount
    waitingCount`),
  absent: split("end ended ending newClient"),
};

function listPublicMembers(instance: object): readonly string[] {
  const names: string[] = [];
  for (let own = instance; own !== EventEmitter.prototype; own = Object.getPrototypeOf(own))
    names.push(...Object.getOwnPropertyNames(own));
  return [...new Set(names)].filter((name) => !/^_|^constructor$|^domain$/.test(name)).sort();
}

async function withClient<Result>(pool: pg.Pool, work: (client: pg.PoolClient) => Promise<Result>) {
  const client = await pool.connect();
  return work(client).finally(() => client.release());
}

async function withRealPool<Result>(work: (pool: pg.Pool) => Promise<Result>): Promise<Result> {
  const pool = new pg.Pool({ connectionString: (await createDatabase()).url });
  return work(pool).finally(() => pool.end());
}

/** Returns the distinct results of `work` in a call of a race, or in its rule. */
async function runInRace(place: "call" | "rule", work: (pool: pg.Pool) => Promise<unknown>) {
  const results = new Set<string>();
  const record = async (pool: pg.Pool) => void results.add(JSON.stringify(await work(pool)));
  const write = (pool: pg.Pool) => pool.query("update t set n = n + 1");
  await expectNoRace({
    schema: "create table t as select 0 as n",
    calls: { ana: place === "call" ? record : write, ben: write },
    rule: async (db) => {
      if (place === "rule") await record(db);
      return (await db.query("table t")).rows[0].n > 0;
    },
  });
  return [...results].map((text) => JSON.parse(text));
}

const toSecondPool = (pool: object) => new pg.Pool(pool);

/** Uses the members that both stand-ins have. */
async function probeClient(client: pg.PoolClient) {
  const statuses = [client.getTransactionStatus()];
  for (const text of ["begin", "savepoint a", "select 1 / 0", "rollback to a", "commit"]) {
    // pg reports an error before the status arrives, so a second statement waits for that.
    await client.query(text).catch(() => client.query("select").catch(ignore));
    statuses.push(client.getTransactionStatus());
  }
  const { ref, unref } = client as unknown as Record<"ref" | "unref", () => void>;
  for (const method of [unref, ref]) method.call(client);
  const text = `select ${client.escapeLiteral("o'\\clock")} as ${client.escapeIdentifier('a"b')}`;
  return { statuses: statuses.join(""), rows: (await client.query(text)).rows };
}

const probed = { statuses: "ITTETI", rows: [{ 'a"b': "o'\\clock" }] };

/** Uses the members that only the clients of a race have, and those of its pool. */
async function probePool(pool: pg.Pool) {
  const count = () => [pool.totalCount, pool.idleCount, pool.waitingCount, pool.expiredCount];
  const getMessage = (error: Error) => error.message;
  const inUse = await withClient(pool, async (client) => {
    client.setTypeParser(pg.types.builtins.BOOL, (text) => `<${text}>`);
    const processId = Reflect.get(client, "processID");
    const { rows } = await client.query("select pg_backend_pid() = $1 as own", [processId]);
    const parse = client.getTypeParser(pg.types.builtins.BOOL);
    return [rows, parse("f"), await client.connect().catch(getMessage), count()];
  });
  const idle = count();
  const ended = await withClient(pool, async (client) => {
    const onEnd = new Promise((resolve) => client.on("end", () => resolve("end")));
    await (client as unknown as pg.Client).end();
    return [await onEnd, await client.query("select").catch(getMessage), count()];
  });
  return { inUse, idle, ended, removed: count(), next: (await pool.query("select 1 as n")).rows };
}

test("each public member of pg's Client and Pool works on the stand-ins, or is listed as absent", async () => {
  await withRealPool((pool) =>
    withClient(pool, async (client) => {
      await client.query("select");
      expect(listPublicMembers(client)).toEqual(Object.values(clientMembers).flat().sort());
      expect(listPublicMembers(pool)).toEqual(Object.values(poolMembers).flat().sort());
      expect(await probeClient(client)).toEqual(probed);
    }),
  );
});

test.for([
  ["a call", "call", (pool: pg.Pool) => pool],
  ["a second pool in a call", "call", toSecondPool],
  ["a rule", "rule", (pool: pg.Pool) => pool],
] as const)("the client of %s behaves like that of pg", async ([, place, getPool]) => {
  const results = await runInRace(place, (pool) => withClient(getPool(pool), probeClient));
  expect(results).toEqual([probed]);
});

test("the pool of a race behaves like that of pg", async () => {
  expect(await runInRace("call", probePool)).toEqual([await withRealPool(probePool)]);
});

test("the client of a write callback, and of its pool, behaves like that of pg, but stays open after end()", async () => {
  const results: unknown[] = [];
  const { submit } = await (await createDatabase()).open({
    write: async (_, given) => {
      const client = given as unknown as pg.Client & pg.PoolClient;
      await client.connect();
      await client.end();
      results.push(await probeClient(client), await withClient(toSecondPool(given), probeClient));
      results.push(
        Object.values(clientMembers).flatMap((names) => names.filter((it) => it in client)),
      );
    },
  });
  await submit(transfer("a", "ann", "bo", 1));
  expect(results).toEqual([probed, probed, clientMembers.everywhere]);
});

test("the manual names the members that a write callback's client lacks", () => {
  const manual = readFileSync("docs/admit/orms.md", "utf8");
  expect(clientMembers.onlyInRaces.filter((name) => !manual.includes(`\`${name}\``))).toEqual([]);
});
