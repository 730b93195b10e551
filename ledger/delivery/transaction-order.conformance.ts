import type { Event } from "@receipts/formats/ledger/events.ts";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { readStatus } from "../reads/status.ts";
import type { Database, Session } from "../store/database.ts";
import { withRetries } from "../store/retry.ts";
import { getInt, getOnlyRow } from "../store/row.ts";
import { eventsFile, expense, GROUP, id, testIdsAndClock } from "../testing/event-fixtures.ts";
import { createTestLedgers } from "../testing/fresh-ledger.ts";
import { reuseLedgers } from "../testing/reused-ledgers.testing.ts";
import { applyEventsFile } from "./apply.ts";
import { encodePayload } from "./event.ts";
import { relayBatch } from "./outbox.ts";

const createEvent = (suffix: string) =>
  expense({ event: id(suffix), expense: id(suffix), minor: 3n });
const version2Event = createEvent("e2");
const version3Event = createEvent("e3");

/** An open transaction that a test advances step by step. */
type OpenTransaction = {
  readonly step: <Result>(work: (session: Session) => Promise<Result>) => Promise<Result>;
  readonly commit: () => Promise<void>;
};

/** A rollback function for each open transaction. A test that fails midway leaves some open. */
const openRollbacks = new Set<() => void>();

async function beginTransaction(
  database: Database,
  mode: "append" | "snapshot" | "owner" = "append",
): Promise<OpenTransaction> {
  const opened = Promise.withResolvers<Session>();
  const ended = Promise.withResolvers<void>();
  const completion = database.transaction(mode, async (session) => {
    opened.resolve(session);
    await ended.promise;
  });
  completion.catch((error: unknown) => opened.reject(error));
  const session = await opened.promise;
  const rollBack = () => ended.reject(new Error("the test is over"));
  openRollbacks.add(rollBack);
  return {
    step: (work) => work(session),
    commit: async () => {
      openRollbacks.delete(rollBack);
      ended.resolve();
      await completion;
    },
  };
}

const lockGroup = (session: Session) => session.query("select lock_group($1::uuid)", [GROUP]);
const insertOutboxEvent = (session: Session, outboxEvent: Event) =>
  session.query(
    `insert into outbox (event_id, group_id, event_type, payload)
     values ($1::uuid, $2::uuid, $3, $4::jsonb)`,
    [outboxEvent.id, outboxEvent.group, outboxEvent.type, encodePayload(outboxEvent)],
  );
const getBackendPid = async (session: Session) =>
  getInt(getOnlyRow(await session.query("select pg_backend_pid() as pid")), "pid");

/** Waits until a session is blocked on an advisory lock. Throws if `work`, which should block, finishes first. */
async function waitForBlockedLock(database: Database, work: Promise<unknown>): Promise<void> {
  let ended = false;
  const end = () => {
    ended = true;
  };
  work.then(end, end);
  while (!ended) {
    const rows = await database.transaction("owner", (session) =>
      session.query("select pid from pg_locks where locktype = 'advisory' and not granted"),
    );
    if (rows.length > 0) return;
  }
  throw new Error("the work finished without blocking on the lock");
}

/** Tests outbox order under concurrent writers. This needs a server, because it uses several connections. */
export function transactionOrderConformance(
  name: string,
  open: (database?: string) => Promise<Database>,
): void {
  describe(`outbox order with concurrent transactions on ${name}`, () => {
    let engine: Database;
    const ledgers = reuseLedgers(createTestLedgers(() => engine, "order"));
    beforeAll(async () => {
      engine = await open();
    });
    afterEach(() => {
      for (const rollBack of openRollbacks) rollBack();
      openRollbacks.clear();
    });
    afterAll(() => engine.close());

    const createLedger = async () => {
      const ledger = await ledgers.fresh();
      await applyEventsFile(ledger, eventsFile(), { live: testIdsAndClock("order") });
      return ledger;
    };
    const relayEventIds = async (ledger: Database) => {
      const eventIds: string[] = [];
      await relayBatch(ledger, { consumer: "test", size: 100 }, async (rows) => {
        eventIds.push(...rows.map((row) => row.event));
      });
      return eventIds;
    };

    test("the relay delivers nothing past a transaction that is still open", async () => {
      const ledger = await createLedger();
      const slow = await beginTransaction(ledger);
      await slow.step((session) => insertOutboxEvent(session, version3Event));
      await ledger.transaction("append", (session) => insertOutboxEvent(session, version2Event));
      expect(await relayEventIds(ledger)).toEqual([]);
      await slow.commit();
      expect(await relayEventIds(ledger)).toEqual([version3Event.id, version2Event.id]);
    });

    test("the relay skips the event of a transaction that rolled back", async () => {
      const ledger = await createLedger();
      const failed = ledger.transaction("append", async (session) => {
        await insertOutboxEvent(session, version3Event);
        await ledger.transaction("append", (otherSession) =>
          insertOutboxEvent(otherSession, version2Event),
        );
        throw new Error("forced rollback");
      });
      await expect(failed).rejects.toThrow("forced rollback");
      expect(await relayEventIds(ledger)).toEqual([version2Event.id]);
    });

    test("an event written in a savepoint keeps the position of its outer transaction", async () => {
      const ledger = await createLedger();
      const outer = await beginTransaction(ledger);
      await outer.step(async (session) => {
        await session.script("savepoint a");
        await insertOutboxEvent(session, version3Event);
        await session.script("release savepoint a");
      });
      await ledger.transaction("append", (session) => insertOutboxEvent(session, version2Event));
      expect(await relayEventIds(ledger)).toEqual([]);
      await outer.commit();
      expect(await relayEventIds(ledger)).toEqual([version3Event.id, version2Event.id]);
    });

    test("a read-only transaction does not block the relay", async () => {
      const ledger = await createLedger();
      const reader = await beginTransaction(ledger, "snapshot");
      await reader.step((session) => session.query("select count(*) from journals"));
      await ledger.transaction("append", (session) => insertOutboxEvent(session, version2Event));
      expect(await relayEventIds(ledger)).toEqual([version2Event.id]);
      expect((await readStatus(ledger)).holders).toEqual([]);
      await reader.commit();
    });

    test("a writer in another database of the cluster blocks the relay, and status names its process", async () => {
      const ledger = await createLedger();
      const otherDatabase = await open("template1");
      const writer = await beginTransaction(otherDatabase, "owner");
      const writerPid = await writer.step(async (session) => {
        await session.query("select pg_current_xact_id()::text as xid");
        return getBackendPid(session);
      });
      await ledger.transaction("append", (session) => insertOutboxEvent(session, version2Event));
      expect(await relayEventIds(ledger)).toEqual([]);
      const status = await readStatus(ledger);
      expect(status).toMatchObject({
        undelivered: 1,
        holders: [{ pid: writerPid, database: "template1" }],
      });
      expect(status.holders[0]?.state).toBe("idle in transaction");
      expect(BigInt(status.next) - BigInt(status.oldestRunning)).toBeGreaterThan(0n);
      await expect.poll(async () => (await readStatus(ledger)).oldestMs).toBeGreaterThanOrEqual(20);
      await writer.commit();
      expect(await relayEventIds(ledger)).toEqual([version2Event.id]);
      await otherDatabase.close();
    });

    /**
     * Runs two transactions: one writes version 2 while the other waits for the group's lock to write version 3.
     * Returns the event ids in relay order.
     */
    const raceForGroupLock = async (waiterFirstStep: (session: Session) => Promise<unknown>) => {
      const ledger = await createLedger();
      await ledger.transaction("owner", (session) =>
        session.script("create table diary (line text); grant insert on diary to ledger_app"),
      );
      const lockHolder = await beginTransaction(ledger);
      const waiter = await beginTransaction(ledger);
      await waiter.step(waiterFirstStep);
      await lockHolder.step(lockGroup);
      const waiterDone = waiter.step(async (session) => {
        await lockGroup(session);
        await session.query("insert into diary values ('v3')");
        await insertOutboxEvent(session, version3Event);
      });
      await waitForBlockedLock(ledger, waiterDone);
      await lockHolder.step((session) => insertOutboxEvent(session, version2Event));
      await lockHolder.commit();
      await waiterDone;
      await waiter.commit();
      return relayEventIds(ledger);
    };

    test("a transaction that writes before waiting for the group lock is delivered after its predecessor", async () => {
      const writeFirst = (session: Session) => session.query("insert into diary values ('hello')");
      expect(await raceForGroupLock(writeFirst)).toEqual([version2Event.id, version3Event.id]);
    });

    test("transactions that take the group lock before any write are delivered in commit order", async () => {
      const readFirst = (session: Session) => session.query("select count(*) from members");
      expect(await raceForGroupLock(readFirst)).toEqual([version2Event.id, version3Event.id]);
    });

    test("a deadlocked transaction is retried and succeeds", async () => {
      const ledger = withRetries(await createLedger());
      const otherGroup = id("91");
      let runs = 0;
      let lockedCount = 0;
      const bothLocked = Promise.withResolvers<void>();
      const lockInOrder = (groups: readonly [string, string]) =>
        ledger.transaction("append", async (session) => {
          runs += 1;
          await session.query("select lock_group($1::uuid)", [groups[0]]);
          lockedCount += 1;
          if (lockedCount === 2) bothLocked.resolve();
          await bothLocked.promise;
          await session.query("select lock_group($1::uuid)", [groups[1]]);
          return groups[0];
        });
      expect(
        await Promise.all([lockInOrder([GROUP, otherGroup]), lockInOrder([otherGroup, GROUP])]),
      ).toEqual([GROUP, otherGroup]);
      expect(runs).toBe(3);
    });
  });
}
