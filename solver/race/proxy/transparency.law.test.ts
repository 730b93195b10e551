import fc from "fast-check";
import { serialize } from "pg-protocol";
import { afterAll, beforeAll, expect, test } from "vitest";
import { createKeptDatabase } from "../run/database.ts";
import { runOrder } from "../run/run-order.ts";
import { connect } from "../run/session.ts";
import { type Server, startServer } from "../server/start-server.ts";
import { urlOf } from "./listen.ts";
import { raceThroughProxy } from "./proxied-race.ts";
import { makeSwitchboard, openPort } from "./switchboard.ts";
import { socketPath } from "./upstream.ts";
import { connectWire, executing, transcriptOf, type WireClient } from "./wire.testing.ts";

let server: Server;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.stop());

const schema = `create table t (id int primary key, n int);
  create table late (t int references t deferrable initially deferred);
  insert into t values (1, 0), (2, 0)`;

const queries = fc.constantFrom(
  "select * from t order by id",
  "update t set n = n + 1 returning n",
  "insert into t values (3, 0)",
  "insert into t values (1, 0)",
  "insert into late values (1)",
  "insert into late values (9)",
  "select * from missing, t",
  "select 1",
  "select current_setting('app.buyer', true) = 'ana' is true from t",
  "select set_config('app.buyer', 'ana', true)",
);
const controls = fc.constantFrom(
  "begin",
  "commit",
  "rollback",
  "savepoint s",
  "release s",
  "rollback to s",
  "set local app.buyer = 'ana'",
  "",
);

type Exchange = { readonly kind: string; readonly texts: readonly string[] };

const exchanges = fc.oneof(
  fc.record({
    kind: fc.constantFrom("simple", "extended"),
    texts: fc.tuple(fc.oneof(queries, controls)),
  }),
  fc.record({ kind: fc.constantFrom("prepared", "cursor"), texts: fc.tuple(queries) }),
  fc.record({
    kind: fc.constantFrom("pipeline", "compound"),
    texts: fc.array(fc.oneof(queries, fc.constantFrom("begin", "commit")), {
      minLength: 2,
      maxLength: 3,
    }),
  }),
);

async function exchange(
  { send }: WireClient,
  { kind, texts }: Exchange,
): Promise<readonly Buffer[]> {
  const [text = ""] = texts;
  const [sync, flush] = [serialize.sync(), serialize.flush()];
  if (kind === "simple" || kind === "compound") return send([serialize.query(texts.join("; "))]);
  if (kind === "prepared") {
    const described = await send([
      serialize.parse({ text }),
      serialize.describe({ type: "S" }),
      sync,
    ]);
    if (transcriptOf(described).some((line) => line.startsWith("E"))) return described;
    return [...described, ...(await send([serialize.bind(), serialize.execute(), sync]))];
  }
  if (kind !== "cursor") return send([...texts.flatMap((each) => executing(each)), sync]);
  const first = await send([...executing(text, 1), flush], "sCE");
  const isSuspended = transcriptOf(first).at(-1)?.startsWith("s");
  return [...first, ...(await send([...(isSuspended ? [serialize.execute()] : []), sync]))];
}

async function play(client: WireClient, script: readonly Exchange[]): Promise<readonly string[]> {
  const replies: Buffer[] = [];
  const end = ["commit", "select * from t, late order by 1, 3"].map((text) => ({
    kind: "simple",
    texts: [text],
  }));
  for (const each of [...script, ...end]) replies.push(...(await exchange(client, each)));
  client.close();
  return transcriptOf(replies);
}

test("a client whose statements are scheduled receives the same replies as from the server itself", async () => {
  const place = await createKeptDatabase(server.directory);
  const admin = await connect(place);
  await admin.query(schema);
  await admin.end();
  const board = makeSwitchboard(place);
  const port = await openPort(board, "ana");
  let script: readonly Exchange[] = [];
  const start = async () => play(await connectWire(new URL(urlOf(port, place.database))), script);
  const works = [{ name: "ana", start, isComputing: () => false, disconnects: true }];
  const options = {
    works,
    watchMs: 0,
    areSeparate: true,
    before: () => undefined,
    silent: () => "",
    resetHint: "",
  };
  await raceThroughProxy(board, options, async ({ world, calls, before }) => {
    const law = fc.asyncProperty(
      fc.array(exchanges, { minLength: 1, maxLength: 6 }),
      fc.boolean(),
      fc.boolean(),
      async (given, splits, isIsolated) => {
        const isolate = { kind: "extended", texts: ["begin isolation level repeatable read"] };
        script = isIsolated ? [isolate, ...given] : given;
        const level = "read committed" as const;
        // A failed case must not leave its error to the next one.
        board.trouble = undefined;
        const order = {
          level,
          choose: () => 0,
          known: [],
          connectionsMax: 1,
          hasFootprints: true,
          splits,
          before,
        };
        const { ended } = await runOrder(world, calls, order);
        await before();
        await world.reset(level);
        const direct = await connectWire({
          path: socketPath(server.directory),
          database: place.database,
        });
        const expected = await play({ ...direct, close: () => undefined }, script);
        await direct.send([serialize.query("select pg_stat_force_next_flush()")]);
        direct.close();
        expect(ended).toEqual([{ ok: true, returned: expected }]);
      },
    );
    await fc.assert(law, { numRuns: 40 * Number(process.env["RACE_PROGRAMS"] ?? 1) });
  });
  port.close();
});
