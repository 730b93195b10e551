import type { Event } from "@receipts/formats/ledger/events.ts";
import type pg from "pg";
import { applyEventsFile } from "../../ledger/delivery/apply.ts";
import { deliverEvent } from "../../ledger/delivery/deliver.ts";
import { encodePayload } from "../../ledger/delivery/event.ts";
import { relayBatch } from "../../ledger/delivery/outbox.ts";
import { recordEvent } from "../../ledger/delivery/record.ts";
import { migrationSources } from "../../ledger/migrations/sources.ts";
import { readBalances } from "../../ledger/reads/balances.ts";
import type { Database } from "../../ledger/store/database.ts";
import { migrate } from "../../ledger/store/migrate.ts";
import { createPoolDatabase } from "../../ledger/store/postgres.ts";
import {
  eventsFile,
  expense,
  GROUP,
  id,
  testIdsAndClock,
} from "../../ledger/testing/event-fixtures.ts";
import type { RaceOfCalls } from "../../race/front-ends/functions/types.ts";

/** A guarantee that the ledger makes about concurrent calls. */
type Claim = {
  readonly title: string;
  /** The condition that must hold at the end of every interleaving. */
  readonly rule: string;
  readonly race: RaceOfCalls;
};

const expenseV1 = expense({ event: id("e1"), expense: id("1"), minor: 900n });
const expenseV2 = expense({ event: id("e2"), expense: id("1"), minor: 600n, version: 2 });
const expenseV3 = expense({ event: id("e3"), expense: id("1"), minor: 300n, version: 3 });

const once: Claim = {
  title: "an expense that is told twice at once",
  rule: "it is recorded once, and the other one hears so",
  race: {
    schema: (pool) => setUpLedger(pool),
    calls: {
      ann: (pool) => recordEvent(wrapPool(pool), expenseV1),
      bea: (pool) => recordEvent(wrapPool(pool), { ...expenseV1, id: id("e9") }),
    },
    rule: async (db, results) =>
      getResultValues(results).toSorted().join() === "recorded,replayed" &&
      (await countRows(db, "outbox")) === 1,
  },
};

const delivered: Claim = {
  title: "an event that two relays deliver at once",
  rule: "it moves the balances once",
  race: {
    schema: async (pool) => {
      await recordEvent(await setUpLedger(pool), expenseV1);
    },
    calls: {
      one: (pool) => deliverEvent(wrapPool(pool), expenseV1, testIdsAndClock("one")),
      other: (pool) => deliverEvent(wrapPool(pool), expenseV1, testIdsAndClock("other")),
    },
    rule: async (db) => {
      const { rows } = await db.query("select amount_minor::int as owed from balances order by 1");
      const amounts = rows.map((row) => row.owed).join();
      return amounts === "-300,-300,600" && (await countRows(db, "journals")) === 1;
    },
  },
};

const corrected: Claim = {
  title: "a look at the balances while a correction is delivered",
  rule: "the reader sees the old amounts or the new ones",
  race: {
    schema: async (pool) => {
      await recordEvent(await setUpLedger(pool, expenseV1), expenseV2);
    },
    calls: {
      relay: (pool) => deliverEvent(wrapPool(pool), expenseV2, testIdsAndClock("relay")),
      reader: async (pool) => {
        const { groups } = await readBalances(wrapPool(pool));
        return groups.flatMap(({ balances }) => balances.map(({ minor }) => minor)).join();
      },
    },
    rule: (_, { reader }) => reader === "600,-300,-300" || reader === "400,-200,-200",
  },
};

const ordered: Claim = {
  title: "two corrections of one expense at once",
  rule: "each is handed over after the one that it amends",
  race: {
    schema: (pool) => setUpLedger(pool, expenseV1),
    calls: {
      ann: (pool) => recordEvent(wrapPool(pool), expenseV2),
      bea: (pool) => recordEvent(wrapPool(pool), expenseV3),
    },
    rule: async (db) => {
      const eventIds = await readRelayedEventIds(db);
      const expected = [expenseV1.id, expenseV2.id, expenseV3.id].slice(0, eventIds.length);
      return eventIds.join() === expected.join();
    },
  },
};

/**
 * A claim that is expected to fail. Unlike every ledger function, this program writes before it takes the group's
 * lock. Its transaction id is therefore assigned before the lock is held, so its event can be delivered ahead of an
 * earlier one.
 */
const overtaken: Claim = {
  title: "two corrections by a program that writes before it takes the group's lock",
  rule: "each is handed over after the one that it amends",
  race: {
    schema: async (pool) => {
      await setUpLedger(pool, expenseV1);
      await pool.query("create table diary (line text); grant insert on diary to ledger_app");
    },
    calls: {
      ann: (pool) => recordNextVersion(pool, "ann"),
      bea: (pool) => recordNextVersion(pool, "bea"),
    },
    rule: async (db) =>
      (await readRelayedEventIds(db)).join() === [expenseV1.id, expenseV2.id, expenseV3.id].join(),
  },
};

export const claims = { once, delivered, corrected, ordered, overtaken } as const;

/**
 * Wraps a pool as a ledger database. The role is hard-coded, because looking it up would send an extra statement, and
 * only in the first interleaving.
 */
function wrapPool(pool: pg.Pool): Database {
  const resolveRole = async (mode: string) => (mode === "owner" ? undefined : "ledger_app");
  return createPoolDatabase(pool, { isDirect: false, resolveRole });
}

async function setUpLedger(pool: pg.Pool, ...events: readonly Event[]): Promise<Database> {
  const ledger = wrapPool(pool);
  const migrated = await migrate(ledger, migrationSources);
  if (!migrated.ok) throw new Error("the ledger could not be made");
  const applied = await applyEventsFile(ledger, eventsFile(...events), {
    live: testIdsAndClock("race"),
  });
  if (!applied.ok || applied.value.some(({ tag }) => tag !== "applied")) {
    throw new Error("what came before could not be applied");
  }
  return ledger;
}

/** Returns the value of each call that succeeded, and an empty string for the others. */
function getResultValues(results: Readonly<Record<string, unknown>>): readonly string[] {
  return Object.values(results).map((outcome) => {
    const isOk = typeof outcome === "object" && outcome !== null && "value" in outcome;
    return isOk ? String(outcome.value) : "";
  });
}

async function countRows(db: pg.Pool, table: string): Promise<number> {
  return (await db.query(`select count(*)::int as count from ${table}`)).rows[0].count;
}

/** Returns the ids of the events that a new consumer receives, in order. */
async function readRelayedEventIds(db: pg.Pool): Promise<readonly string[]> {
  const eventIds: string[] = [];
  await relayBatch(wrapPool(db), { consumer: "test", size: 100 }, async (rows) => {
    eventIds.push(...rows.map(({ event }) => event));
  });
  return eventIds;
}

/** Writes a row to the unrelated `diary` table, then locks the group and records the next version of the expense. */
function recordNextVersion(pool: pg.Pool, author: string): Promise<void> {
  return wrapPool(pool).transaction("append", async (session) => {
    await session.query("insert into diary values ($1)", [author]);
    await session.query("select lock_group($1::uuid)", [GROUP]);
    const [row] = await session.query("select count(*)::int as told from outbox");
    const nextVersion = row?.["told"] === 1 ? expenseV2 : expenseV3;
    await session.query(
      `insert into outbox (event_id, group_id, event_type, payload)
       values ($1::uuid, $2::uuid, $3, $4::jsonb)`,
      [nextVersion.id, nextVersion.group, nextVersion.type, encodePayload(nextVersion)],
    );
  });
}
