import { getPasses } from "@receipts/formats/solver/race-graph.ts";
import { serialize } from "pg-protocol";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { type RaceServer, startServer } from "../../database/start-server.ts";
import { raceCalls } from "../functions/race-calls.ts";
import { openRaceDatabase } from "../functions/race-database.ts";
import type { RaceDatabase } from "../functions/types.ts";
import { isError, WireError } from "./messages.ts";
import { connectWire, encodeExtendedQuery } from "./wire.testing.ts";

let server: RaceServer;
let database: RaceDatabase;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.stop());

beforeEach(async () => {
  database = await openRaceDatabase(server.directory, 10);
});

const schema = `create table c as select 0 as n, 'René' as name;
  create procedure bump() language plpgsql as $$ begin update c set n = n + 1; commit; end $$`;

type RoundTrip = readonly Buffer[];

/** Races two clients that send the same messages, and returns the counts or the reason of each pass, and the notes. */
async function raceRoundTrips(roundTrips: readonly RoundTrip[]): Promise<string> {
  const createCall = async (name: string) => {
    const client = await connectWire(new URL(await database.urlFor(name)));
    const run = async () => {
      for (const messages of roundTrips) {
        const error = (await client.send(messages)).find(isError);
        if (error === undefined) continue;
        await client.send([serialize.query("rollback")]);
        throw new WireError(error);
      }
    };
    return { run, close: client.close };
  };
  const [ana, ben] = [await createCall("ana"), await createCall("ben")];
  const { race } = await raceCalls(server.directory, {
    database,
    schema,
    calls: { ana: ana.run, ben: ben.run },
    rule: async (db) => (await db.query("table c")).rows[0].n === 2,
  }).finally(() => [ana, ben].forEach(({ close }) => void close()));
  const verdicts = race.levels
    .flatMap(getPasses)
    .map(({ undecided, broken }) => undecided ?? `${broken} broken`);
  return [...verdicts, ...(race.levels[0]?.notes ?? [])].join("; ");
}

const toQueries = (...texts: readonly string[]): RoundTrip[] =>
  texts.map((text) => [serialize.query(text)]);

/** Returns a Query message in LATIN1. */
function toLatin1Query(text: string): RoundTrip {
  const message = serialize.query("x".repeat(text.length));
  message.write(text, 5, "latin1");
  return [message];
}

const increment = "update c set n = n + 1";
const fetchBatch = [serialize.execute({ portal: "days", rows: 2 }), serialize.sync()];
const openPortal = [
  serialize.parse({ text: "select generate_series(1, 3)" }),
  serialize.bind({ portal: "days" }),
  ...fetchBatch,
];
const callInPipeline = [
  ...encodeExtendedQuery("call bump()"),
  ...encodeExtendedQuery("select 1"),
  serialize.sync(),
];
const useLatin1 = "set client_encoding = latin1";
const unreadable = /^ana exchanges non-ASCII text in the client encoding LATIN1/;

test.for<readonly [string, readonly RoundTrip[], RegExp]>([
  [
    "a portal that is suspended before the transaction's first write passes",
    [
      ...toQueries("begin"),
      openPortal,
      ...toQueries(increment),
      fetchBatch,
      ...toQueries("commit"),
    ],
    /^0 broken$/,
  ],
  [
    "a procedure that commits inside a pipeline is not decided",
    [callInPipeline],
    /^ana commits or rolls back inside a pipeline.*: call bump\(\)$/,
  ],
  [
    "a procedure that commits inside the client's own transaction fails",
    [...toQueries("begin"), callInPipeline],
    /^6 broken/,
  ],
  ["ASCII text in LATIN1 passes", toQueries(useLatin1, increment), /^0 broken; 0 broken$/],
  [
    "a non-ASCII setting in LATIN1 is not decided",
    [
      ...toQueries(useLatin1, "begin"),
      toLatin1Query("set local app.author = 'René'"),
      ...toQueries(increment, "commit"),
    ],
    unreadable,
  ],
  ["a non-ASCII result in LATIN1 is not decided", toQueries(useLatin1, "table c"), unreadable],
  [
    "a non-ASCII binary result in LATIN1 is not decided",
    [
      ...toQueries(useLatin1),
      [
        ...encodeExtendedQuery("table c").with(1, serialize.bind({ binary: true })),
        serialize.sync(),
      ],
    ],
    unreadable,
  ],
  [
    "a lock wait with lock_timeout set passes with a note",
    toQueries("set lock_timeout = '9.5min'", "begin", increment, "commit"),
    /^0 broken; A statement waits for a lock with lock_timeout set/,
  ],
])("through the proxy, %s", async ([, roundTrips, expected]) => {
  expect(await raceRoundTrips(roundTrips)).toMatch(expected);
});
