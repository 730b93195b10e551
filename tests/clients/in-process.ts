import { readFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { expectNoRace, raceDatabase } from "yichus/race";

/** A module in `applications/` with a module-level client on `DATABASE_URL`. */
type Shop = {
  readonly buy: (buyer: string, lock: boolean) => Promise<boolean>;
  readonly close: () => Promise<void>;
};

type RaceDatabase = Awaited<ReturnType<typeof raceDatabase>>;

const applications = path.join(import.meta.dirname, "applications");

let instanceCount = 0;

/** Defines the tests that race a module's function `buy` with `expectNoRace`. */
export function testExpectNoRace(client: string, file: string): void {
  describe(`expectNoRace with ${client}`, () => {
    test("with a shared client, the race runs every interleaving, and passes only with a row lock", async () => {
      const database = await raceDatabase();
      const shop = await loadShop(file, database.url);
      expect(await raceBothVersions(database, shop, shop)).toBeGreaterThanOrEqual(24);
    });

    test("with a separate client for each call, the race gives the same counts from fewer runs", async () => {
      const database = await raceDatabase();
      const ana = await loadShop(file, await database.urlFor("ana"));
      const ben = await loadShop(file, await database.urlFor("ben"));
      expect(await raceBothVersions(database, ana, ben)).toBeLessThan(24);
    });
  });
}

/** Imports a new instance of the module, and closes its client after the test. */
async function loadShop(file: string, url: string): Promise<Shop> {
  instanceCount += 1;
  vi.stubEnv("DATABASE_URL", url);
  try {
    const shop: Shop = await import(
      `${pathToFileURL(path.join(applications, file))}?${instanceCount}`
    );
    onTestFinished(shop.close);
    return shop;
  } finally {
    vi.unstubAllEnvs();
  }
}

/** Checks the counts without and with the row lock. Returns the number of runs that the first race checked. */
async function raceBothVersions(database: RaceDatabase, ana: Shop, ben: Shop): Promise<number> {
  let runCount = 0;
  const race = (lock: boolean) =>
    expectNoRace({
      database,
      schema: readFileSync(path.join(applications, "schema.sql"), "utf8"),
      calls: { ana: () => ana.buy("ana", lock), ben: () => ben.buy("ben", lock) },
      rule: async (db, results) => {
        if (!lock) runCount += 1;
        const { rowCount } = await db.query("select from orders");
        return rowCount === 1 && results["ana"] !== results["ben"];
      },
    });
  await expect(race(false)).rejects.toThrow("22 of 24 interleavings of ana and ben fail");
  expect(await race(true)).toMatchObject({ orders: "8" });
  return runCount;
}
