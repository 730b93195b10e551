import { expect, test } from "vitest";
import { storeConformance } from "../testing/store.conformance.ts";
import { ENGINE_VERSION } from "./database.ts";
import { openPglite } from "./pglite.ts";

storeConformance("PGlite in memory", () => openPglite());

test("the engine is of the version whose folders it is said to read", async () => {
  const engine = await openPglite();
  const [row] = await engine.transaction("owner", (session) =>
    session.query("show server_version"),
  );
  expect(row?.["server_version"]).toMatch(new RegExp(`^${ENGINE_VERSION}\\.`));
  await engine.close();
});
