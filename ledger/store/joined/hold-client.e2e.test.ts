import { once } from "node:events";
import { setImmediate } from "node:timers/promises";
import pg from "pg";
import { describe, expect, test } from "vitest";
import { type Client, join } from "../../index.ts";
import { connect, useServerLedgers } from "../../testing/server-ledgers.testing.ts";
import { holdDuringTasks } from "./hold-client.ts";

const { server } = await useServerLedgers();

/** Holds a client for two statements, which append `a` and `b` to the table `steps`. */
function hold(client: pg.Client): Promise<void> {
  const { queue, direct } = holdDuringTasks(client);
  return queue(async () => {
    for (const step of "ab") await direct.query({ text: append(step) });
  });
}

const append = (step: string) => `update steps set text = text || '${step}'`;
const readSteps = async (client: pg.Client) => (await client.query("table steps")).rows[0].text;

async function connectWithSteps(): Promise<pg.Client> {
  const client = await connect(server.url());
  await client.query("create temporary table steps as select '' as text");
  return client;
}

describe("a held client", () => {
  test("runs every form of query in order, returns what pg returns, and is restored", async () => {
    const client = await connectWithSteps();
    const keys = Reflect.ownKeys(client);
    const errors: unknown[] = [];
    const callback = (error: unknown) => errors.push(error);
    const submittable = new pg.Query(append("5"));
    const withCallback = { text: append("4"), callback };
    const returned = [
      hold(client),
      client.query(append("1")),
      client.query(append("2"), callback),
      client.query(append("3"), [], callback),
      hold(client),
      client.query(withCallback),
    ];
    expect(client.query(submittable)).toBe(submittable);
    const promise = expect.any(Promise);
    expect(returned).toEqual([promise, promise, undefined, undefined, promise, undefined]);
    expect(await readSteps(client)).toBe("ab123ab45");
    expect(errors).toEqual([null, null, null]);
    expect(Reflect.ownKeys(client)).toEqual(keys);
  });

  test.for(["argument", "field", "getter"] as const)(
    "sends the values of a query's %s as an idle client does, although they change while it waits",
    async (form) => {
      const client = await connectWithSteps();
      const sendAndChange = async () => {
        const [json, date, bytes] = [{ n: [1] }, new Date(0), new Uint16Array([1, 258])];
        const values = [1, json, [json, null], date, bytes.subarray(1), { toPostgres: () => "x" }];
        const text =
          "select $1::int a, $2::json b, $3::json[] c, $4::text d, $5::bytea e, $6::text f";
        const config = { text, values };
        const tag = Object.create({
          get text() {
            return config.text;
          },
          values,
        });
        const reply =
          form === "argument"
            ? client.query(text, values)
            : client.query(form === "field" ? config : (tag as pg.QueryConfig));
        config.text = "changed";
        values[0] = 2;
        json.n.push(2);
        date.setTime(1);
        bytes.fill(0);
        return (await reply).rows;
      };
      const expected = await sendAndChange();
      expect((await Promise.all([hold(client), sendAndChange()]))[1]).toEqual(expected);
    },
  );

  test("passes an error that query throws to its caller, and continues", async () => {
    const client = await connectWithSteps();
    const send = client.query.bind(client);
    const error = new Error("refused");
    const query = (config: pg.QueryConfig) => {
      if (config?.text === "refuse") throw error;
      return send(config);
    };
    Object.assign(client, { query });
    const held = hold(client);
    expect(() => client.query(null as never)).toThrow("null or undefined");
    expect(
      await Promise.all([
        client.query({ text: "refuse" }).catch((thrown) => thrown),
        new Promise((resolve) => client.query({ text: "refuse" }, resolve)),
        once(client.query(new pg.Query("refuse")), "error"),
        client.query({ text: "select $1", values: [{ n: 1n }] }).catch(String),
      ]),
    ).toEqual([error, error, [error], expect.stringContaining("BigInt")]);
    await held;
    expect(client.query).toBe(query);
  });

  test("lets through the queries of instrumentation, and keeps one that is installed during a hold", async () => {
    const client = await connectWithSteps();
    const held = hold(client);
    const send = client.query.bind(client);
    const query = async (config: string | pg.QueryConfig) => {
      await setImmediate();
      if (typeof config !== "string") await client.query(append("."));
      return send(config);
    };
    Object.assign(client, { query });
    await held;
    await Promise.all([hold(client), client.query({ text: append("1") }), hold(client)]);
    expect(await readSteps(client)).toBe("ab.a.b.1.a.b");
    expect(client.query).toBe(query);
  });

  test("makes a late query of a finished call's instrumentation wait for the next call", async () => {
    const client = await connectWithSteps();
    const send = client.query.bind(client);
    const nextCall = Promise.withResolvers<void>();
    let late: Promise<unknown> | undefined;
    const query = (config: string | pg.QueryConfig) => {
      late ??= nextCall.promise.then(() => client.query(append(".")));
      return send(config);
    };
    Object.assign(client, { query });
    const { queue, direct } = holdDuringTasks(client);
    await Promise.all([
      hold(client),
      queue(async () => {
        nextCall.resolve();
        for (const step of "cd") await direct.query({ text: append(step) });
      }),
    ]);
    await late;
    expect(await readSteps(client)).toBe("abcd.");
  });
});

test("join refuses a wrapper, a proxy, a pool and a sealed client", async () => {
  const client = await connect(server.url());
  const wrappers: (() => Client)[] = [
    () => ({ query: (config) => client.query(config) }),
    () => new Proxy(client, {}),
    () => Object.assign(Object.create(client), { query: client.query.bind(client) }),
    () => new pg.Pool(),
    () => Object.seal(client),
  ];
  for (const wrap of wrappers) await expect(join(wrap())).rejects.toThrow("Pass the pg client");
});
