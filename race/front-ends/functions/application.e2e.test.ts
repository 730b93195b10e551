import { setTimeout } from "node:timers/promises";
import pg from "pg";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { expectNoRace, step } from "../../expect-no-race.ts";
import type { RaceOptions } from "./types.ts";

type CallFunction = RaceOptions["calls"][string];

const schema = "create table t (id int primary key, n int); insert into t values (1, 0), (2, 0)";
const incrementSql = "update t set n = n + 1 where id = 1";
const readCounter = async (db: pg.Pool): Promise<number> =>
  (await db.query("select n from t where id = 1")).rows[0].n;
const isCounterTwo = async (db: pg.Pool) => (await readCounter(db)) === 2;
const raceTwoCopies = (
  work: CallFunction,
  overrides: Partial<RaceOptions> = { rule: isCounterTwo },
) => expectNoRace({ schema, calls: { ana: work, ben: work }, ...overrides });

const withClient =
  (work: (client: pg.PoolClient) => Promise<unknown>, error?: Error | boolean) =>
  async (pool: pg.Pool) => {
    const client = await pool.connect();
    await work(client).finally(() => client.release(error));
  };

let warnings: unknown[] = [];
beforeEach(() => {
  warnings = [];
  vi.spyOn(console, "warn").mockImplementation((text) => warnings.push(text));
  vi.stubEnv("PGHOST", "/nonexistent/yichus");
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

describe("expectNoRace with calls that throw", () => {
  const insert: CallFunction = (pool) =>
    pool.query("insert into t values (3, 0)").catch((cause: unknown) => {
      throw new Error("Failed query", { cause });
    });
  const insertOnce: CallFunction = async (pool) => {
    if ((await pool.query("select from t where id = 3")).rowCount === 0) await insert(pool);
  };
  const rule = () => true;

  test("a database error that the application wraps fails the race, even though the rule holds", async () => {
    await expect(raceTwoCopies(insertOnce, { rule })).rejects.toThrow("4 of 6 interleavings");
  });

  test("an exception that occurs in no serial order fails the race, even though the rule holds", async () => {
    const getOrCreate: CallFunction = async (pool) => {
      if ((await pool.query("select from t where id = 3")).rowCount === 1) return 3;
      const created = await pool.query(
        "insert into t values (3) on conflict do nothing returning id",
      );
      return created.rows[0].id;
    };
    await expect(raceTwoCopies(getOrCreate, { rule })).rejects.toThrow(
      "ana threw: Cannot read properties of undefined (reading 'id'); no serial order has this error",
    );
  });

  test("an exception that a serial order also throws does not fail the race, even after a write", async () => {
    const claim: CallFunction = async (pool) => {
      const { rows } = await pool.query(`${incrementSql} returning n`);
      if (rows[0].n > 1) throw new Error("sold out");
    };
    expect((await raceTwoCopies(claim, { rule })).orders).toBe("2");
    expect((await raceTwoCopies(claim, {})).orders).toBe("2");
  });

  test("the `before` hook also runs before each serial order that is used for comparison", async () => {
    let quota = 0;
    const send: CallFunction = (pool) => pool.query(quota-- > 0 ? incrementSql : "select 1");
    const before = () => {
      quota = 2;
    };
    expect((await raceTwoCopies(send, { before })).orders).toBe("2");
  });
});

describe("expectNoRace with state outside the database", () => {
  const raceWithCache = (wait: () => Promise<unknown>) => {
    let cached: number | undefined;
    const reader: CallFunction = async (pool) => {
      const { rows } = await pool.query("select n, $1::text from t where id = 1", [Math.random()]);
      await wait();
      cached = rows[0].n;
    };
    const writer: CallFunction = async (pool) => {
      await pool.query(incrementSql);
      cached = undefined;
    };
    const before = () => {
      cached = undefined;
    };
    return expectNoRace({ schema, calls: { reader, writer }, before, rule: () => cached !== 0 });
  };

  test("a fake cache that awaits step() exposes a stale cache entry", async () => {
    await expect(raceWithCache(() => step("cache.set"))).rejects.toThrow(
      /\n1 of 3 interleavings[\s\S]*\$1 = \(varies\)[\s\S]*3 {2}step: cache.set/,
    );
    await expect(step("outside a race")).resolves.toBeUndefined();
  });

  test("a call that awaits a timer gets a note in the result", async () => {
    const { notes } = await raceWithCache(() => setTimeout(1));
    expect(notes?.join()).toContain("reader waited for a timer");
    expect(warnings.join()).toContain("reader waited for a timer");
  });

  test("calls that share a mutex pass, and awaiting step() before the mutex explores both acquisition orders", async () => {
    let queue: Promise<unknown> = Promise.resolve();
    const incrementWithMutex: CallFunction = async (pool) => {
      await step("lock");
      queue = queue.then(async () => {
        const n = await readCounter(pool);
        await setTimeout(1);
        await pool.query("update t set n = $1 where id = 1", [n + 1]);
      });
      await queue;
    };
    const before = () => {
      queue = Promise.resolve();
    };
    const { orders, notes } = await raceTwoCopies(incrementWithMutex, {
      before,
      rule: isCounterTwo,
    });
    // The second call's step comes before, between or after the two statements of the first.
    expect(orders).toBe(String(2 * 3));
    expect(notes?.join()).toContain("ana and ben waited for another call");
  });

  test("parallel queries are also run in reverse order", async () => {
    const copySql = "update t set n = (select n from t where id = 1) where id = 2";
    const calls: RaceOptions["calls"] = {
      ana: (pool) => Promise.all([pool.query(incrementSql), pool.query(copySql)]),
      ben: readCounter,
    };
    const rule = async (db: pg.Pool) =>
      (await db.query("select from t where n = 1")).rowCount === 2;
    await expect(expectNoRace({ schema, calls, rule })).rejects.toThrow("run in reverse order");
  });

  test("parallel queries that need new connections run only in the order of sending and in reverse", async () => {
    const orders = new Set<string>();
    const append = (pool: pg.Pool, part: string) =>
      pool.query("update words set text = text || $1", [part]);
    await expectNoRace({
      schema: "create table words as select '' as text",
      calls: {
        ana: (pool) => Promise.all([..."abcdefgh"].map((part) => append(pool, part))),
        ben: (pool) => pool.query("select 1"),
      },
      rule: async (db) => orders.add((await db.query("table words")).rows[0].text).size > 0,
    });
    orders.delete("");
    expect([...orders]).toEqual(["abcdefgh", "hgfedcba"]);
  });

  test("a call that waits for a notification leaves the race undecided", async () => {
    const listen = withClient(async (client) => {
      await client.query("listen jobs");
      await new Promise((resolve) => client.on("notification", resolve));
    });
    await expect(raceTwoCopies(listen)).rejects.toThrow(
      'not decided: "ana" waits for notifications',
    );
  });
});

describe("the pg.Pool that expectNoRace passes to a call", () => {
  class TaggedQuery {
    get text() {
      return "update t set n = n + $1 where id = 1";
    }
    get values() {
      return [1];
    }
  }

  test.for<readonly [string, CallFunction]>([
    [
      "is an instance of the application's own pg classes, as are its clients and errors",
      async (pool) => {
        expect(pool).toBeInstanceOf(pg.Pool);
        await withClient(async (client) => {
          expect(client).toBeInstanceOf(pg.Client);
          await expect(client.query("select 1 / 0")).rejects.toBeInstanceOf(pg.DatabaseError);
          await client.query(incrementSql);
        })(pool);
      },
    ],
    [
      "can be passed as the options of a second pool, whose queries then also take part in the race",
      (pool) => new pg.Pool(pool as never).query(incrementSql),
    ],
    [
      "accepts a query object whose text and values are getters",
      (pool) => pool.query(new TaggedQuery()),
    ],
    [
      "invokes the `callback` property of a query object",
      withClient(
        (client) =>
          new Promise((callback) => client.query({ text: incrementSql, callback } as never)),
      ),
    ],
    [
      "runs a query that the call does not await",
      (pool) => {
        void pool.query(incrementSql);
      },
    ],
    [
      "rolls back the transaction and releases advisory locks when a client is released with an error",
      async (pool) => {
        const abandon = (client: pg.PoolClient) =>
          client.query(`select pg_advisory_lock(1); begin; ${incrementSql}`);
        await withClient(abandon, new Error("give up"))(pool);
        await pool.query(incrementSql);
      },
    ],
    [
      "emits the connect, acquire, release and notice events",
      async (pool) => {
        const events: string[] = [];
        for (const name of ["connect", "acquire", "release"] as const) {
          pool.on(name, () => events.push(name));
        }
        pool.on("connect", (client) =>
          client.on("notice", ({ message }) => events.push(`${message}`)),
        );
        await pool.query(`do $$ begin raise notice 'hello'; ${incrementSql}; end $$`);
        await withClient(async () => undefined)(pool);
        expect(events.join()).toBe("connect,acquire,hello,release,acquire,release");
      },
    ],
  ])("%s", async ([, work]) => {
    await expect(raceTwoCopies(work)).resolves.not.toHaveProperty("errors");
  });

  const closers = {
    "is ended": (client: pg.PoolClient) =>
      (client as unknown as pg.Client).end().then(() => client.release()),
    "is destroyed": (client: pg.PoolClient) => client.release(true),
  };

  test.for([
    ["the pool", "is ended"],
    ["a second pool", "is ended"],
    ["a second pool", "is destroyed"],
  ] as const)(
    "rolls back and releases advisory locks when a client of %s %s",
    async ([owner, closing]) => {
      const work: CallFunction = async (pool) => {
        const source = owner === "the pool" ? pool : new pg.Pool(pool as never);
        for (const text of [`begin; ${incrementSql}`, incrementSql]) {
          const client = await source.connect();
          await client.query("select pg_advisory_lock(1)");
          await client.query(text);
          await closers[closing](client);
        }
      };
      const summary = raceTwoCopies(work, { rule: isCounterTwo, preemptions: 1 });
      await expect(summary).resolves.not.toHaveProperty("errors");
    },
  );

  test.for([
    ["a setting", "set application_name = 'left'", "current_setting('application_name') = 'left'"],
    ["a temporary table", "create temp table scratch ()", "to_regclass('scratch') is not null"],
  ] as const)(
    "gives the next client a session without %s of an ended one",
    async ([, change, isLeft]) => {
      const seen = new Set<unknown>();
      const work: CallFunction = async (pool) => {
        const client = await pool.connect();
        await client.query(change);
        await closers["is ended"](client);
        seen.add((await pool.query(`select ${isLeft} as is_left`)).rows[0].is_left);
      };
      await raceTwoCopies(work, { rule: () => true });
      expect([...seen]).toEqual([false]);
    },
  );

  test("lets a test end the clients of an earlier interleaving", async () => {
    const clients: pg.Client[] = [];
    const work = withClient((client) => {
      clients.push(client as unknown as pg.Client);
      return client.query(incrementSql);
    });
    const before = () => Promise.all(clients.splice(0).map((client) => client.end()));
    expect((await raceTwoCopies(work, { rule: isCounterTwo, before })).orders).toBe("2");
  });

  test("reports no transaction during an autocommit statement that the race runs in one", async () => {
    const statuses = new Set<unknown>();
    const work: CallFunction = (pool) =>
      withClient(async (client) => {
        const written = client.query(`${incrementSql} returning now()`);
        const timer = setInterval(() => statuses.add(client.getTransactionStatus()));
        await written.finally(() => clearInterval(timer));
        statuses.add(client.getTransactionStatus());
      })(pool);
    await raceTwoCopies(work);
    expect([...statuses]).toEqual(["I"]);
  });

  test("can be spread into the options of a second pool during migrations, which then connects to the race's server", async () => {
    const migrate = async (pool: pg.Pool) => {
      const other = new pg.Pool({ ...pool, Promise: undefined } as never);
      await other.query(schema).finally(() => other.end());
    };
    expect(
      (await raceTwoCopies((pool) => pool.query(incrementSql), { schema: migrate })).orders,
    ).toBe("2");
  });
});
