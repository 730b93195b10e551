import { setTimeout as sleep } from "node:timers/promises";
import { expect, test } from "vitest";
import { add, consume, orThrow, type Result, record, verify } from "./index.ts";
import { runEvenlyWith } from "./testing/evenly.ts";
import { expense, GROUP as group } from "./testing/event-fixtures.ts";
import {
  listHosts,
  openLedger,
  query,
  setSetting,
  startPair,
} from "./testing/replicated-ledger.testing.ts";
import { now } from "./testing/server-ledgers.testing.ts";

// Four writers, the relay and a consumer run while the primary is killed and its standby is promoted.

test.for([
  ["synchronous", "a list of hosts"],
  ["synchronous", "PgBouncer"],
  ["asynchronous", "a list of hosts"],
  ["asynchronous", "PgBouncer"],
] as const)("a failover under %s replication through %s skips no event", async ([mode, route]) => {
  const pair = await startPair({ isSynchronous: mode === "synchronous" });
  const { primary, standby } = pair;
  const url = route === "PgBouncer" ? await pair.startPgbouncer() : listHosts([primary, standby]);
  const ledger = await openLedger(url);
  const confirmed: string[] = [];
  const received = new Set<string>();
  let [isWriting, isReading] = [true, true];
  const write = async (writer: number) => {
    while (isWriting) {
      const [title, options] = [crypto.randomUUID(), now()];
      const event = { ...expense({ event: title, expense: title, minor: 900n }), title };
      await persist<unknown>(() =>
        writer % 2 === 0
          ? add(ledger, { group, title, amount: "9 EUR", paid: "Ann" }, options)
          : record(ledger, { events: [event] }),
      );
      confirmed.push(title);
    }
  };
  const read = async () => {
    const handle = async (events: readonly { payload: { title?: unknown } }[]) => {
      await sleep(20);
      for (const { payload } of events) received.add(String(payload.title));
    };
    while (isReading) await persist(() => consume(ledger, { consumer: "mail", size: 20 }, handle));
  };
  const writers = Promise.all([0, 1, 2, 3].map(write));
  const consumer = read();
  const relay = runEvenlyWith({ pause: () => sleep(10).then(() => isReading) }, [
    ..."relay --follow --batch 20 --database".split(" "),
    url,
  ]);
  const awaitWrites = async () => {
    const count = confirmed.length + 100;
    await expect.poll(() => confirmed.length).toBeGreaterThan(count);
  };
  const readTitles = async (table: string) =>
    (await query(standby, `select payload ->> 'title' as title from ${table}`)).flatMap(
      ({ title }) => (typeof title === "string" ? title : []),
    );
  try {
    await awaitWrites();
    if (mode === "asynchronous") await pair.cutOff().then(awaitWrites);
    await primary.kill();
    await pair.promote();
    await setSetting(standby, "synchronous_standby_names", "");
    await awaitWrites();
    isWriting = false;
    await writers;

    const stored = await readTitles("outbox");
    const lost = confirmed.filter((title) => !stored.includes(title));
    expect(lost.length > 0).toBe(mode === "asynchronous");
    expect(stored).toHaveLength(confirmed.length - lost.length);
    await expect.poll(() => stored.filter((title) => !received.has(title))).toEqual([]);
    const countJournals = async () =>
      (await readTitles("outbox join journals using (event_id)")).length;
    await expect.poll(countJournals).toBe(stored.length);
    expect(orThrow(await verify(ledger))).toMatchObject({ journals: stored.length, findings: [] });
  } finally {
    [isWriting, isReading] = [false, false];
    await Promise.allSettled([writers, consumer, relay]);
  }
  await consumer;
  expect(await relay).toMatchObject({ status: 0 });
});

/** Repeats a call while it returns the code `database`, as the manual says. */
async function persist<Value>(call: () => Promise<Result<Value>>): Promise<Value> {
  for (let attempt = 1; ; attempt += 1) {
    const result = await call();
    if (result.ok || result.problem.code !== "database" || attempt === 2000) return orThrow(result);
    await sleep(20);
  }
}
