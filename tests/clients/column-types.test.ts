import postgres from "postgres";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { startServer } from "../../race/database/start-server.ts";
import { raceCalls } from "../../race/front-ends/functions/race-calls.ts";
import { openRaceDatabase } from "../../race/front-ends/functions/race-database.ts";
import { expectedSummaries, getSaveSql, schema, summarize } from "./column-types.ts";

const server = await startServer();
afterAll(() => server.stop());

// postgres.js reads some types as text the first time, and in binary afterwards.
test.for([
  ["without a row lock loses an update in each column", "", expectedSummaries.unlocked],
  ["with a row lock passes", "for update", expectedSummaries.locked],
] as const)(
  "through postgres.js, a race on columns of all common types %s, and masks no value",
  async ([, lock, expected]) => {
    const database = await openRaceDatabase(server.directory);
    const sql = postgres(database.url);
    onTestFinished(() => sql.end());
    const update = () =>
      sql.begin(async (transaction) => {
        const [item] = await transaction`select * from items ${sql.unsafe(lock)}`;
        await transaction.unsafe(getSaveSql("$1"), [item?.["version"] + 1]);
      });
    const calls = { ana: update, ben: update };
    const { race } = await raceCalls(server.directory, { database, schema, calls });
    expect(summarize(race)).toEqual(expected);
  },
);
