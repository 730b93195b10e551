import { setTimeout as sleep } from "node:timers/promises";
import { serialize } from "pg-protocol";
import { afterAll, expect, test } from "vitest";
import { startServer } from "../../database/start-server.ts";
import { raceCalls } from "../functions/race-calls.ts";
import { openRaceDatabase } from "../functions/race-database.ts";
import { connectWire, encodeExtendedQuery } from "./wire.testing.ts";

const server = await startServer();
afterAll(() => server.stop());

test.for([
  ["a Sync that only arrives late does not add a step", false, "2"],
  ["a Sync that follows the reply commits in a step of its own", true, "4"],
] as const)("after a Flush, %s", async ([, awaitsReply, orders]) => {
  const database = await openRaceDatabase(server.directory, 10);
  const createCall = async (name: string) => {
    const client = await connectWire(new URL(await database.urlFor(name)));
    return async () => {
      const reply = client.send(
        [...encodeExtendedQuery("update c set n = n + 1"), serialize.flush()],
        "C",
      );
      await (awaitsReply ? reply : sleep(5));
      await client.send([serialize.sync()]);
    };
  };
  const { race } = await raceCalls(server.directory, {
    database,
    schema: "create table c as select 0 as n",
    calls: { ana: await createCall("ana"), ben: await createCall("ben") },
  });
  expect(race.levels).toMatchObject([{ orders, undecided: null }]);
});
