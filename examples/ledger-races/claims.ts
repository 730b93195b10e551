import type { Event } from "@receipts/formats/ledger/events.ts";
import type pg from "pg";
import { apply } from "../../ledger/delivery/apply.ts";
import { deliver } from "../../ledger/delivery/deliver.ts";
import { payloadText } from "../../ledger/delivery/event.ts";
import { relayBatch } from "../../ledger/delivery/outbox.ts";
import { record } from "../../ledger/delivery/record.ts";
import { migrationSources } from "../../ledger/migrations/sources.ts";
import { readBalances } from "../../ledger/reads/balances.ts";
import type { Database } from "../../ledger/store/database.ts";
import { migrate } from "../../ledger/store/migrate.ts";
import { onPool } from "../../ledger/store/postgres.ts";
import { expense, GROUP, id, story, testStamps } from "../../ledger/testing/story.ts";
import type { RaceOfCalls } from "../../solver/race/library/types.ts";

/** What the ledger claims of people who do things at the same time. */
type Claim = {
  readonly title: string;
  /** What has to hold at the end of every order. */
  readonly rule: string;
  readonly race: RaceOfCalls;
};

const first = expense({ event: id("e1"), expense: id("1"), minor: 900n });
const second = expense({ event: id("e2"), expense: id("1"), minor: 600n, version: 2 });
const third = expense({ event: id("e3"), expense: id("1"), minor: 300n, version: 3 });

const once: Claim = {
  title: "an expense that is told twice at once",
  rule: "it is recorded once, and the other one hears so",
  race: {
    schema: (pool) => startWith(pool),
    calls: {
      ann: (pool) => record(ledgerOn(pool), first),
      bea: (pool) => record(ledgerOn(pool), { ...first, id: id("e9") }),
    },
    rule: async (db, told) =>
      valuesOf(told).toSorted().join() === "recorded,replayed" &&
      (await countIn(db, "outbox")) === 1,
  },
};

const delivered: Claim = {
  title: "an event that two relays deliver at once",
  rule: "it moves the balances once",
  race: {
    schema: async (pool) => {
      await record(await startWith(pool), first);
    },
    calls: {
      one: (pool) => deliver(ledgerOn(pool), first, testStamps("one")),
      other: (pool) => deliver(ledgerOn(pool), first, testStamps("other")),
    },
    rule: async (db) => {
      const { rows } = await db.query("select amount_minor::int as owed from balances order by 1");
      const owed = rows.map((row) => row.owed).join();
      return owed === "-300,-300,600" && (await countIn(db, "journals")) === 1;
    },
  },
};

const corrected: Claim = {
  title: "a look at the balances while a correction is delivered",
  rule: "the reader sees the old amounts or the new ones",
  race: {
    schema: async (pool) => {
      await record(await startWith(pool, first), second);
    },
    calls: {
      relay: (pool) => deliver(ledgerOn(pool), second, testStamps("relay")),
      reader: async (pool) => {
        const { groups } = await readBalances(ledgerOn(pool));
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
    schema: (pool) => startWith(pool, first),
    calls: {
      ann: (pool) => record(ledgerOn(pool), second),
      bea: (pool) => record(ledgerOn(pool), third),
    },
    rule: async (db) => {
      const heard = await handedOver(db);
      const right = [first.id, second.id, third.id].slice(0, heard.length);
      return heard.join() === right.join();
    },
  },
};

/** As no function of the ledger does: what is written first takes the transaction's id, before the lock. */
const overtaken: Claim = {
  title: "two corrections by a program that writes before it takes the group's lock",
  rule: "each is handed over after the one that it amends",
  race: {
    schema: async (pool) => {
      await startWith(pool, first);
      await pool.query("create table diary (line text); grant insert on diary to ledger_app");
    },
    calls: { ann: (pool) => tellNext(pool, "ann"), bea: (pool) => tellNext(pool, "bea") },
    rule: async (db) => (await handedOver(db)).join() === [first.id, second.id, third.id].join(),
  },
};

export const claims = { once, delivered, corrected, ordered, overtaken } as const;

/** The role is given: to ask for it would be a statement of the first order alone. */
function ledgerOn(pool: pg.Pool): Database {
  const roleFor = async (mode: string) => (mode === "owner" ? undefined : "ledger_app");
  return onPool(pool, { isDirect: false, roleFor });
}

async function startWith(pool: pg.Pool, ...events: readonly Event[]): Promise<Database> {
  const ledger = ledgerOn(pool);
  const made = await migrate(ledger, migrationSources);
  if (!made.ok) throw new Error("the ledger could not be made");
  const applied = await apply(ledger, story(...events), { live: testStamps("race") });
  if (!applied.ok || applied.value.some(({ tag }) => tag !== "applied")) {
    throw new Error("what came before could not be applied");
  }
  return ledger;
}

/** What the calls came to, where they ended well. */
function valuesOf(told: Readonly<Record<string, unknown>>): readonly string[] {
  return Object.values(told).map((outcome) => {
    const isGood = typeof outcome === "object" && outcome !== null && "value" in outcome;
    return isGood ? String(outcome.value) : "";
  });
}

async function countIn(db: pg.Pool, table: string): Promise<number> {
  return (await db.query(`select count(*)::int as count from ${table}`)).rows[0].count;
}

/** The events that a consumer hears which has heard nothing yet. */
async function handedOver(db: pg.Pool): Promise<readonly string[]> {
  const heard: string[] = [];
  await relayBatch(ledgerOn(db), { consumer: "test", size: 100 }, async (rows) => {
    heard.push(...rows.map(({ event }) => event));
  });
  return heard;
}

/** Tells the next version, whichever that is, after a line in a diary. */
function tellNext(pool: pg.Pool, who: string): Promise<void> {
  return ledgerOn(pool).transaction("append", async (session) => {
    await session.query("insert into diary values ($1)", [who]);
    await session.query("select lock_group($1::uuid)", [GROUP]);
    const [row] = await session.query("select count(*)::int as told from outbox");
    const next = row?.["told"] === 1 ? second : third;
    await session.query(
      `insert into outbox (event_id, group_id, event_type, payload)
       values ($1::uuid, $2::uuid, $3, $4::jsonb)`,
      [next.id, next.group, next.type, payloadText(next)],
    );
  });
}
