import { expect, test } from "vitest";
import * as evenly from "../index.ts";
import {
  connect,
  getCode,
  now,
  tea,
  useServerLedgers,
  waitForBlockedCalls,
} from "../testing/server-ledgers.testing.ts";

// Tests a write that waits for another transaction. Its result is computed in memory, so it must see that one's changes.

const { add, join, orThrow } = evenly;
const { setUp } = await useServerLedgers();

type Write = (ledger: evenly.Ledger) => Promise<evenly.Result<evenly.WriteResult>>;

/** Runs `first` in a transaction that commits once `second` waits for it. */
async function overlap(first: Write, second: Write) {
  const { client, ledger, url } = await setUp();
  orThrow(await evenly.addPeople(ledger, { group: "Trip", members: ["Ann", "Bea"] }, now()));
  await client.query("begin");
  const earlier = orThrow(await first(await join(client)));
  const waiting = second(ledger);
  await waitForBlockedCalls(await connect(url));
  await client.query("commit");
  const later = await waiting;
  expect(orThrow(await evenly.verify(ledger)).findings).toEqual([]);
  return { earlier, later, ledger };
}

test("a write that waits for its group sees the new balances and takes the next number", async () => {
  const debt = { group: "Flat", creditor: "Ann", debtor: "Bea", amount: "6 EUR", force: true };
  const { later } = await overlap(
    (on) => add(on, tea, now()),
    (on) => evenly.forgive(on, debt, now()),
  );
  expect(orThrow(later)).toMatchObject({
    entries: [{ number: 2 }],
    warnings: ["6.00 EUR is forgiven, but Bea owes only 5.00 EUR"],
  });
});

test("a write whose group is renamed while it waits goes to the group that then has the name", async () => {
  const { later, ledger } = await overlap(
    async (on) => {
      orThrow(await evenly.rename(on, { group: "Flat", to: "Old" }, now()));
      return evenly.rename(on, { group: "Trip", to: "Flat" }, now());
    },
    (on) => add(on, tea, now()),
  );
  const [log] = orThrow(await evenly.log(ledger, { group: "Flat" }));
  expect(log).toMatchObject({ group: orThrow(later).groupId, entries: [{ title: "Tea" }] });
});

test("a retry that waits for its first call returns that call's result", async () => {
  const key = now();
  const { earlier, later } = await overlap(
    (on) => add(on, tea, key),
    (on) => add(on, tea, key),
  );
  expect(orThrow(later)).toEqual(earlier);
});

test("with the seed of an open write to another group, the same function is refused", async () => {
  const key = now();
  const { later, ledger } = await overlap(
    (on) => add(on, tea, key),
    (on) => add(on, { ...tea, group: "Trip" }, key),
  );
  expect(getCode(later)).toBe("told_differently");
  expect(orThrow(await evenly.log(ledger, { group: "Trip" }))[0]?.entries).toEqual([]);
});

test("a retry does not wait for a transaction that has locked its group", async () => {
  const { client, ledger, url } = await setUp();
  const key = now();
  const first = orThrow(await add(ledger, tea, key));
  await client.query("begin");
  orThrow(await add(await join(client), tea, now()));
  const other = await connect(url);
  await other.query("begin; set local lock_timeout = 1");
  expect(orThrow(await add(await join(other), tea, key))).toEqual(first);
});
