import postgres from "postgres";
import { expect, onTestFinished, test } from "vitest";
import { expectNoRace, raceDatabase } from "yichus/race";

const schema = `create type tag as enum ('new');
  create table posts (tags tag[]); insert into posts values ('{}')`;

test("a second race on an enum array needs a new postgres.js client, as the manual says", async () => {
  const database = await raceDatabase();
  const connect = () => {
    const sql = postgres(database.url);
    onTestFinished(() => sql.end());
    return sql;
  };
  const race = (sql: postgres.Sql) => {
    const addTag = () =>
      sql.begin(async (tx) => {
        const [post] = await tx`select tags from posts for update`;
        await tx`update posts set tags = ${[...(post?.["tags"] ?? []), "new"]}`;
      });
    return expectNoRace({ database, schema, calls: { ana: addTag, ben: addTag } });
  };
  const first = connect();
  expect(await race(first)).toMatchObject({ orders: "6" });
  await expect(race(first)).rejects.toThrow("invalid input value for enum");
  expect(await race(connect())).toMatchObject({ orders: "6" });
});
