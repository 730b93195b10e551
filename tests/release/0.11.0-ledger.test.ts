import { afterAll, expect, test } from "vitest";
import { installedPackages } from "./installed-packages.ts";
import { restoreLedger } from "./restored-ledger.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("evenly");
const server = await startPostgres();
afterAll(server.stop);

test("an undated sheet of release 0.11.0 needs both --sheet and --date", () => {
  const { evenly } = restoreLedger(installed, server, "0.11.0", "undated.backup");
  const before = evenly("log --format json");
  for (const flag of ["--sheet porto", "--date 2026-06-01"])
    evenly(`import porto.csv --group Trips ${flag}`, 2);
  expect(evenly("log --format json")).toBe(before);
});
