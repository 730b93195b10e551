import { expect, test } from "vitest";
import * as evenly from "../index.ts";
import { getCode, now, tea, useServerLedgers } from "../testing/server-ledgers.testing.ts";

const { add, consume, join, orThrow } = evenly;
const { setUp } = await useServerLedgers();

const group = "Flat";

test("after the abort, an earlier call finishes, and later ones return `closed` and send nothing", async () => {
  const { client, ledger } = await setUp();
  const request = new AbortController();
  const joined = await join(client, { signal: request.signal });
  await client.query("begin");
  const earlier = [add(joined, tea, now()), add(joined, { ...tea, title: "Queued" }, now())];
  request.abort();
  await client.query("commit; begin");
  expect((await Promise.all(earlier)).map(getCode)).toEqual(["ok", "ok"]);
  let replies = 0;
  client.connection.on("readyForQuery", () => replies++);
  const later = await Promise.all([
    add(joined, { ...tea, title: "Late" }, now()),
    evenly.entries(joined, { group }),
    evenly.balances(joined),
    evenly.record(joined, {}),
    evenly.deliver(joined, now()),
    evenly.verify(joined),
    consume(joined, { consumer: "mail" }, async () => undefined),
  ]);
  expect(later.map(getCode)).toEqual(later.map(() => "closed"));
  expect(replies).toBe(0);
  // Neither the abort nor `close` affects another ledger on the same client.
  const next = await join(client);
  await next.close();
  orThrow(await add(next, { ...tea, title: "Next" }, now()));
  await client.query("commit");
  const titles = orThrow(await evenly.entries(ledger, { group })).map(({ title }) => title);
  expect(titles).toEqual(["Next", "Queued", "Tea"]);
});

test("a consume that is aborted in its handler returns `closed`, and saves only the earlier batches", async () => {
  const { client, ledger } = await setUp();
  for (const title of ["One", "Two"]) orThrow(await add(ledger, { ...tea, title }, now()));
  const options = { consumer: "mail", size: 1 };
  const request = new AbortController();
  const joined = await join(client, { signal: request.signal });
  await client.query("begin");
  // Another transaction of the server, such as ANALYZE, can hold the events back for a moment.
  const consumeUntilAbort = () =>
    consume(joined, options, async ([event]) => {
      if (event?.payload["title"] === "Two") request.abort();
    }).then(getCode);
  await expect.poll(consumeUntilAbort).not.toBe("ok");
  expect(await consumeUntilAbort()).toBe("closed");
  await client.query("commit");
  const titles: unknown[] = [];
  await consume(ledger, options, async ([event]) => void titles.push(event?.payload["title"]));
  expect(titles).toEqual(["Two"]);
});

test.each([[undefined], ["postgres:///ledger"], [{ raw: () => undefined }]])(
  "join names the fix if its client is %j",
  async (client) => {
    await expect(join(client as never)).rejects.toThrow("Pass the pg client of your transaction");
  },
);

test("join rejects a controller in place of its signal", async () => {
  const client = { query: async () => ({ rows: [] }) };
  const signal = new AbortController() as never;
  await expect(join(client, { signal })).rejects.toThrow("controller.signal");
});
