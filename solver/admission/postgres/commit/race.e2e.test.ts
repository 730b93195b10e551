import { readFileSync } from "node:fs";
import type pg from "pg";
import { expect, test } from "vitest";
import { expectNoRace } from "../../../../race/expect-no-race.ts";
import { includesNightly, nightly } from "../../../../tests/support/nightly.ts";
import { accountsTableSql, transfer } from "../database.testing.ts";
import { probe } from "../guarded/guarded-statement.ts";
import { createGuardedWriter } from "../guarded/guarded-write.ts";
import type { Operation } from "../index.ts";
import { createSession, type QueryRows, type QuerySession } from "../session.ts";
import { readCatalogVersion } from "../table/catalog-version.ts";
import { inspectDependencies } from "./dependencies.ts";
import { inspectTarget } from "./open-target.ts";
import { compileRules, settle, targetSettings } from "./paths.testing.ts";
import type { CommitTarget } from "./target.ts";

type Batches = Readonly<Record<string, readonly Operation[]>>;

type RaceOptions = {
  readonly rules?: object;
  readonly setup?: string;
  readonly table?: { readonly table: string; readonly balanceColumn: string };
  readonly search?: Partial<Parameters<typeof expectNoRace>[0]>;
  /** The calls that try a guarded write before the transaction. */
  readonly guarded?: readonly string[];
  readonly editSql?: (sql: string) => string;
};

/** Runs the batches concurrently, in every interleaving. Each must have the same outcome as some serial order. */
async function raceBatches(
  batches: Batches,
  { rules = {}, setup = "", table, search, guarded = [], editSql = (sql) => sql }: RaceOptions = {},
) {
  const model = await compileRules(rules);
  let tables: Omit<CommitTarget, "connection"> | undefined;
  /** The catalog does not change, so reading it would only add interleavings. */
  const catalogReplies = new Map<string, readonly QueryRows[]>();
  const schema = (pool: pg.Pool) =>
    withSession(pool, async (session) => {
      await session({ text: `${accountsTableSql}; ${setup}` });
      tables = await inspectTarget(session, model, { ...targetSettings, ...table });
      // The timestamp would make every run's final state differ.
      await session({ text: `alter table ${tables.ids?.sql} drop applied_at` });
      const dependencies = await inspectDependencies(session, tables);
      tables.inspection.dependencies = dependencies;
      const version = readCatalogVersion(dependencies.catalog);
      for (const statement of [probe(tables.table, dependencies), version])
        catalogReplies.set(statement.text, await session(statement));
    });
  const createCall = (name: string, batch: readonly Operation[]) => (pool: pg.Pool) =>
    withSession(pool, async (unedited) => {
      if (tables === undefined) throw new Error("the schema has not run");
      const session: QuerySession = async (...statements) => {
        const results: QueryRows[] = [];
        for (const each of statements) {
          const text = withoutStamp(withoutTimeLimits(editSql(each.text)));
          results.push(...(catalogReplies.get(each.text) ?? (await unedited({ ...each, text }))));
        }
        return results;
      };
      const connection = {
        getSession: async () => session,
        queryAsUser: () => Promise.reject(new Error("these rules have no callback")),
        hasAbandonedTransaction: async () => false,
        cancelLockWait: async () => undefined,
        limitLockWaits: <Result>(_: number, work: () => Promise<Result>) => work(),
        getConnectError: () => undefined,
        disconnect: async () => undefined,
        close: async () => undefined,
      };
      const target = { ...tables, connection, inspection: { ...tables.inspection } };
      const guardedWriter = guarded.includes(name) ? createGuardedWriter(target) : undefined;
      return settle({ ...target, guardedWriter }, batch);
    });
  const calls = Object.entries(batches).map(([name, batch]) => [name, createCall(name, batch)]);
  return expectNoRace({ schema, calls: Object.fromEntries(calls), ...search });
}

/** The race pauses its calls, so on a busy machine a short lock wait or a guarded statement would expire. */
function withoutTimeLimits(sql: string): string {
  return sql
    .replace(/lock_timeout = \d+/, "lock_timeout = 0")
    .replace("date_part('epoch', clock_timestamp())", "0");
}

/** The race resets its tables before each run, which changes their stamp, and no guarded statement would write. */
function withoutStamp(sql: string): string {
  return sql.replace(/ = \$1(?=\s+then count)/, "$& or true");
}

async function withSession<Result>(
  pool: pg.Pool,
  work: (session: QuerySession) => Promise<Result>,
) {
  const client = await pool.connect();
  try {
    return await work(createSession(client, false));
  } finally {
    client.release();
  }
}

/** One preemption exposes a missing lock. The nightly run explores every interleaving. */
const usualSearch = includesNightly ? {} : { preemptions: 1 };

const contendingBatches = {
  ana: [transfer("a", "ann", "bo", 150), transfer("both", "bo", "cy", 10)],
  ben: [transfer("both", "bo", "cy", 10), transfer("b", "ann", "cy", 150)],
};

test.for([["two transactions", []], ...nightly(["two guarded writes", ["ana", "ben"]])] as const)(
  "%s that share a balance and an operation id are serializable",
  async ([, guarded]) => {
    const { orders } = await raceBatches(contendingBatches, { guarded, search: usualSearch });
    expect(Number(orders)).toBeGreaterThan(guarded.length === 0 ? 2 : 1);
  },
);

const competingDebits = {
  ana: [transfer("a", "ann", "bo", 150)],
  ben: [transfer("b", "ann", "cy", 150)],
};

test("a guarded write beside a transaction is serializable", async () => {
  const { orders } = await raceBatches(competingDebits, { guarded: ["ana"] });
  expect(Number(orders)).toBeGreaterThan(2);
});

const lastSeat = {
  batches: { ana: [sell("a", "ann")], ben: [sell("b", "bo")] },
  rules: {
    operations: { sell: { takes: ["tier"] } },
    conditions: { room: { sql: "(select used < seats from venue)" } },
    writes: ["update venue set used = used + (select count(*) from admitted)"],
  },
  setup: "create table venue (seats int, used int); insert into venue values (100, 99)",
};

test("two services that sell the last seat from different rows are serializable", async () => {
  const { orders } = await raceBatches(lastSeat.batches, { ...lastSeat, search: usualSearch });
  expect(Number(orders)).toBeGreaterThan(1);
});

function sell(id: string, tier: string): Operation {
  return { id, operation: "sell", input: { tier } };
}

if (includesNightly) {
  test("two services sell the last seat twice without the admitters' lock", async () => {
    const editSql = (sql: string) => sql.replaceAll(/pg_advisory_xact_lock\w*/g, "num_nulls");
    const rule = async (db: pg.Pool) => (await db.query("table venue")).rows[0].used === 100;
    const search = { rule, first: true, preemptions: 1 };
    const race = raceBatches(lastSeat.batches, { ...lastSeat, editSql, search });
    await expect(race).rejects.toThrow("seats 100, used 101");
  });

  test("a guarded write that does not test the newest rows is not serializable", async () => {
    const editSql = (sql: string) => sql.replace(" for no key update of a", "");
    const race = raceBatches(competingDebits, { guarded: ["ana"], editSql });
    await expect(race).rejects.toThrow(/ana and ben fail/);
  });

  test("two concurrent batches that debit different keys of one bounded sum are serializable only with the row locks", async () => {
    const limits = { reserve: { atLeast: 200, sumOf: ["ann", "bo"] } };
    const operations = { spend: { takes: ["source"], amount: "amount" } };
    const spend = (source: string) => [
      { id: source, operation: "spend", input: { source, amount: 60 } },
    ];
    const batches = { ana: spend("ann"), ben: spend("bo") };
    const rules = { limits, operations };
    await raceBatches(batches, { rules, guarded: ["ana", "ben"] });
    const editSql = (sql: string) => sql.replace(" for no key update", "");
    const raceWithoutLocks = raceBatches(batches, { rules, editSql });
    await expect(raceWithoutLocks).rejects.toThrow(
      /ana and ben fail.*ann, balance 140.*bo, balance 0/s,
    );
  });

  test("two concurrent batches that create different keys of one bounded sum are serializable", async () => {
    const limits = { cap: { atMost: 50, sumOf: ["dee", "eve"] } };
    const batches = {
      ana: [transfer("a", "ann", "dee", 40)],
      ben: [transfer("b", "bo", "eve", 40)],
    };
    // The loser restarts, so its statements have no counterpart in a serial order. Only the final state is compared.
    const rule = async (db: pg.Pool) => {
      const { rows } =
        await db.query(`select (select string_agg(id, ',') from yichus_applied_accounts_balance)
        || ':' || string_agg(balance::text, ',' order by account) as state from accounts`);
      expect(["a:160,60,40,40,0", "b:200,20,40,0,40"]).toContain(rows[0].state);
    };
    const options = { rules: { limits, newKeys: 0 }, search: { rule } };
    expect(Number((await raceBatches(batches, options)).orders)).toBeGreaterThan(2);
  });
}

/** Races two services on the holds recipe of the docs, with an open hold of 80 of the 100 credits. */
function raceHolds(
  batches: Batches,
  search: RaceOptions["search"],
  editSchema = (sql: string) => sql,
) {
  const [, recipe = ""] = readFileSync("docs/admit/recipes.md", "utf8").split("\n## Holds");
  const [schema = "", rules = ""] = Array.from(
    recipe.matchAll(/```\w.*\n([^`]*)```/g),
    ([, text]) => text,
  );
  // The time of expiry would make every run's final state differ.
  const setup = `${editSchema(schema)}; alter table holds alter expires_at type date;
    update credits set available = 20; insert into holds values ('h', 'ann', 80, now())`;
  const totalSql = `select available + (select sum(coalesce(used, h.held)) from holds as h
    left join (select hold, sum(used) as used from settlements group by hold) as s on hold = id) as total from credits`;
  const rule = async (db: pg.Pool) => {
    expect((await db.query(totalSql)).rows).toEqual([{ total: "100" }]);
    expect((await db.query("select from settlements")).rowCount).toBe(1);
  };
  const table = { table: "credits", balanceColumn: "available" };
  return raceBatches(batches, {
    rules: JSON.parse(rules),
    setup,
    table,
    search: { rule, ...search },
  });
}

function createSettlements(captureId: string, expiryId: string): Batches {
  const input = { hold: "h", account: "ann", held: 80 };
  return {
    ana: [{ id: captureId, operation: "capture", input: { ...input, used: 30 } }],
    ben: [{ id: expiryId, operation: "expire", input }],
  };
}

test("in the holds recipe, a capture that races the expiry settles the hold once", async () => {
  const { orders } = await raceHolds(createSettlements("settle-h", "settle-h"), usualSearch);
  expect(Number(orders)).toBeGreaterThan(2);
});

if (includesNightly)
  test("the holds recipe settles a hold twice only with neither the shared id nor the primary key", async () => {
    const search = { preemptions: 1, first: true };
    const dropKey = (sql: string) => sql.replace("hold text primary key", "hold text");
    await raceHolds(createSettlements("settle-h", "settle-h"), search, dropKey);
    await raceHolds(createSettlements("capture-h", "expire-h"), search);
    const unprotected = raceHolds(createSettlements("capture-h", "expire-h"), search, dropKey);
    await expect(unprotected).rejects.toThrow("credits: account ann, available 150");
  });
