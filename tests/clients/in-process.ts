import { readFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { expectNoRace, raceDatabase } from "yichus/race";
import { includesNightly } from "../support/nightly.ts";

/** A module in `applications/` that sells tickets. It creates its database client at import time, from `DATABASE_URL`. */
type Shop = {
  readonly buy: (buyer: string, lock: boolean) => Promise<boolean>;
  readonly close: () => Promise<void>;
};

type RaceDatabase = Awaited<ReturnType<typeof raceDatabase>>;

const applicationsDirectory = path.join(import.meta.dirname, "applications");

let instanceCount = 0;

/** Defines the tests that race a module's function `buy` with `expectNoRace`. */
export function testExpectNoRace(client: string, file: string): void {
  describe(`expectNoRace with ${client}`, () => {
    test("with a shared client, the race runs every interleaving, and passes only with a row lock", async () => {
      const database = await raceDatabase();
      const shop = await loadShop(file, database.url);
      expect(await raceBothVersions(database, shop, shop)).toBeGreaterThanOrEqual(24);
    });

    if (!includesNightly) return;
    test("with a separate client for each call, the race gives the same interleaving counts in fewer runs", async () => {
      const database = await raceDatabase();
      const anaShop = await loadShop(file, await database.urlFor("ana"));
      const benShop = await loadShop(file, await database.urlFor("ben"));
      expect(await raceBothVersions(database, anaShop, benShop)).toBeLessThan(24);
    });
  });
}

/** Imports a new instance of the module, and closes its client after the test. */
async function loadShop(file: string, url: string): Promise<Shop> {
  instanceCount += 1;
  vi.stubEnv("DATABASE_URL", url);
  try {
    const shop: Shop = await import(
      `${pathToFileURL(path.join(applicationsDirectory, file))}?${instanceCount}`
    );
    onTestFinished(shop.close);
    return shop;
  } finally {
    vi.unstubAllEnvs();
  }
}

/**
 * Races two buyers, first without and then with the row lock, and checks the interleaving counts of both races.
 * Returns how many times the race without the lock evaluated its rule.
 */
async function raceBothVersions(
  database: RaceDatabase,
  anaShop: Shop,
  benShop: Shop,
): Promise<number> {
  let runCount = 0;
  const race = (lock: boolean) =>
    expectNoRace({
      database,
      first: false,
      schema: readFileSync(path.join(applicationsDirectory, "schema.sql"), "utf8"),
      calls: { ana: () => anaShop.buy("ana", lock), ben: () => benShop.buy("ben", lock) },
      rule: async (db, results) => {
        if (!lock) runCount += 1;
        const { rowCount } = await db.query("select from orders");
        return rowCount === 1 && results["ana"] !== results["ben"];
      },
    });
  await expect(race(false)).rejects.toThrow("22 of 24 interleavings of ana and ben fail");
  // `orders` is the number of interleavings.
  expect(await race(true)).toMatchObject({ orders: "8" });
  return runCount;
}
