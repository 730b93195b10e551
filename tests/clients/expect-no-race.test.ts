import type pg from "pg";
import { expect, test } from "vitest";
import { expectNoRace } from "yichus/race";
import { testExpectNoRace } from "./in-process.ts";

testExpectNoRace("postgres.js", "postgres-js/shop.mjs");

// `orms.nightly.test.ts` races Prisma itself.
test("a unique violation in the shape of Prisma's error fails a race, although the error's class is declared", async () => {
  class RequestError extends Error {}
  const place = async (pool: pg.Pool) => {
    if ((await pool.query("select from orders")).rowCount !== 0) return "exists";
    await pool.query("insert into orders values ('a')").catch(({ code }: pg.DatabaseError) => {
      const meta = { driverAdapterError: { cause: { originalCode: code } } };
      throw Object.assign(new RequestError("Unique constraint failed"), { code: "P2002", meta });
    });
    return "placed";
  };
  const race = expectNoRace({
    schema: "create table orders (id text primary key)",
    calls: { ana: place, ben: place },
    conflicts: [RequestError],
    first: true,
  });
  await expect(race).rejects.toThrow(/23505(?!.*conflicts: )/s);
});
