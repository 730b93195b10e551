import pg from "pg";
import { expect, onTestFinished, test, vi } from "vitest";
import * as evenly from "../index.ts";
import {
  connect,
  createLedgerAt,
  getCode,
  now,
  tea,
  useServerLedgers,
} from "../testing/server-ledgers.testing.ts";

const { add, consume, join, orThrow } = evenly;
const { server, setUp } = await useServerLedgers();

const group = "Flat";

test("after the abort, an earlier call finishes, and later ones return `closed` and send nothing", async () => {
  const { client, ledger } = await setUp();
  const request = new AbortController();
  await client.query("begin");
  const joined = await join(client, { signal: request.signal });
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
  await client.query("begin");
  const joined = await join(client, { signal: request.signal });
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

test.for([
  "commit, begin",
  "rollback, begin",
  "commit and chain",
  "rollback; begin",
  "select 1 / 0, commit, begin",
])(
  "after `%s`, a late call returns `closed`, and leaves the next transaction alone",
  async (statements) => {
    const { client, ledger } = await setUp();
    // The call is made before the replies have arrived, and then after them.
    for (const isAwaited of [false, true]) {
      await client.query("begin");
      const joined = await join(client);
      const ended = Promise.allSettled(statements.split(", ").map((sql) => client.query(sql)));
      if (isAwaited) await ended;
      expect(getCode(await add(joined, tea, now()))).toBe("closed");
      await client.query("set transaction isolation level serializable");
      expect(await client.query("commit")).toMatchObject({ command: "COMMIT" });
    }
    expect(orThrow(await evenly.entries(ledger, { group }))).toEqual([]);
  },
);

test.for([
  "rollback and /* retry */ chain",
  "rollback; reset all; begin",
  "abort; select 1; begin",
])(
  "after `%s`, whose replies are those of a savepoint, a late call returns `closed`",
  async (sql) => {
    const { client, ledger } = await setUp();
    await client.query("begin");
    const joined = await join(client);
    await client.query(sql);
    expect(getCode(await add(joined, tea, now()))).toBe("closed");
    expect(await client.query("commit")).toMatchObject({ command: "COMMIT" });
    expect(orThrow(await evenly.entries(ledger, { group }))).toEqual([]);
  },
);

test("a joined ledger outlives savepoints, even an earlier one, and new settings", async () => {
  const { client, ledger } = await setUp();
  await client.query("begin; savepoint before");
  const joined = await join(client);
  await client.query("savepoint step");
  await expect(client.query("select 1 / 0")).rejects.toThrow("division");
  for (const sql of [
    "rollback to step",
    "rollback to before",
    "reset all; set timezone = 'Japan'",
  ]) {
    await client.query(sql);
    orThrow(await add(joined, tea, now()));
  }
  await client.query("commit");
  expect(orThrow(await evenly.entries(ledger, { group }))).toHaveLength(2);
});

test.for(["pg", "pg-native"])("with %s, join takes no snapshot", async (driver) => {
  const { client, ledger } = await setUp();
  await client.query("begin");
  const joined = await join(driver === "pg" ? client : hideReplies(client));
  await client.query("set transaction isolation level repeatable read");
  orThrow(await add(ledger, tea, now()));
  expect(orThrow(await evenly.entries(joined, { group }))).toHaveLength(1);
});

test.for([
  ["select 1", "ok"],
  ["savepoint step; rollback to step", "ok"],
  ["commit and chain", "closed"],
  ["rollback; reset all; begin", "closed"],
] as const)(
  "if a client hides its replies, the first call after `%s` and another join returns %s",
  async ([sql, code]) => {
    const { client } = await setUp();
    const native = hideReplies(client);
    await client.query("begin");
    const first = await join(native);
    await client.query(sql);
    const second = await join(native);
    expect(getCode(await add(first, tea, now()))).toBe(code);
    expect(getCode(await add(second, tea, now()))).toBe("ok");
    await client.query("reset all");
    expect(getCode(await add(second, tea, now()))).toBe("ok");
  },
);

test("a ledger that joined before `begin` is closed", async () => {
  const { client } = await setUp();
  const joined = await join(client);
  await client.query("begin");
  expect(getCode(await add(joined, tea, now()))).toBe("closed");
});

test.for(["pg", "pg-native"])(
  "with %s, a ledger that joined a failed transaction is closed",
  async (driver) => {
    const { client } = await setUp();
    await client.query("begin");
    await expect(client.query("select 1 / 0")).rejects.toThrow("division");
    const joined = await join(driver === "pg" ? client : hideReplies(client));
    expect(getCode(await add(joined, tea, now()))).toBe("closed");
  },
);

test("behind a pipelined commit and begin, join belongs to the new transaction", async () => {
  const { url } = await setUp();
  const client = new pg.Client({ connectionString: url, pipeline: true });
  await client.connect();
  onTestFinished(() => client.end());
  await client.query("begin");
  const [early, , , late] = await Promise.all([
    join(client),
    client.query("commit"),
    client.query("begin"),
    join(client),
  ]);
  expect(getCode(await add(early, tea, now()))).toBe("closed");
  expect(getCode(await add(late, tea, now()))).toBe("ok");
});

test("join refuses the pipeline of pg-native before it sends a query", async () => {
  const query = vi.fn();
  const client = { query, connectionParameters: {}, native: {}, pipeline: true };
  await expect(join(client)).rejects.toThrow("pg-native with `pipeline: true`");
  expect(query).not.toHaveBeenCalled();
});

test.for([
  ["commit; begin", "ok", []],
  ["savepoint step; rollback to step; commit and chain", "ok", []],
  ["begin, commit, begin", "ok", []],
  ["rollback /* one; two */ work to before, commit, begin, savepoint before", "ok", []],
  ["commit, rollback, begin", "ok", []],
  ["rollback; begin", "closed", ["One", "Two"]],
  ["commit and chain, savepoint step, rollback and chain", "closed", ["One", "Two"]],
  [
    "commit and chain; savepoint step; abort and chain -- rollback to step",
    "closed",
    ["One", "Two"],
  ],
  ["commit and chain, savepoint step, select 1 / 0, commit and chain", "closed", ["One", "Two"]],
  ["rollback and chain; commit; begin", "closed", ["One", "Two"]],
  ["commit; begin; savepoint step; rollback; reset all; begin", "closed", ["One", "Two"]],
] as const)(
  "a consume whose handler ends the transaction with %s returns %s",
  async ([end, code, remaining]) => {
    const { client, ledger } = await setUp();
    for (const title of ["One", "Two"]) orThrow(await add(ledger, { ...tea, title }, now()));
    const options = { consumer: "mail", size: 1 };
    await client.query("begin; savepoint before");
    const joined = await join(client);
    const handle = async () => {
      for (const sql of end.split(", ")) await client.query(sql).catch(() => undefined);
    };
    expect(getCode(await consume(joined, options, handle))).toBe(code);
    expect(getCode(await consume(joined, options, async () => undefined))).toBe("closed");
    await client.query("commit");
    const titles: unknown[] = [];
    await consume(ledger, options, async ([event]) => void titles.push(event?.payload["title"]));
    expect(titles).toEqual(remaining);
  },
);

test.for(["repeatable read", "serializable"])(
  "at %s, a joined ledger reads, but refuses to write",
  async (level) => {
    const { client } = await setUp();
    await client.query(`begin isolation level ${level}`);
    const joined = await join(client);
    const groups = [
      { id: crypto.randomUUID(), name: "Trip", members: [{ id: crypto.randomUUID(), name: "Di" }] },
    ];
    const results = [
      await evenly.addPeople(joined, { group, members: ["Di"] }, now()),
      await evenly.record(joined, { groups }),
      await evenly.members(joined, { group }),
    ];
    expect(results.map(getCode)).toEqual(["isolation", "isolation", "ok"]);
    expect(await client.query("commit")).toMatchObject({ command: "COMMIT" });
  },
);

test("a joined write on schema 0017 names migrate", async () => {
  const client = await connect(server.url("postgres", await createLedgerAt(server, "0017")));
  await client.query("begin");
  expect(
    await evenly.addPeople(await join(client), { group, members: ["Di"] }, now()),
  ).toMatchObject({
    problem: { message: expect.stringContaining("`evenly migrate`") },
  });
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

/** Returns a client that has no `connection`, like that of pg-native. */
function hideReplies(client: pg.Client) {
  return { query: client.query.bind(client), connectionParameters: {}, setTypeParser: undefined };
}
