import { rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { expectIntact, run, useLocalLedgers } from "../../testing/local-ledgers.testing.ts";

// In CI, `open-directory.e2e.test.ts` removes all of these entries at once.

describe.each([
  ["19", await useLocalLedgers()],
  ["18", await useLocalLedgers("18")],
])("a directory of PostgreSQL %s", (_, { optionalEntries, copyLedger }) => {
  test.each(optionalEntries)("a ledger without %s opens whole", async (name) => {
    const directory = copyLedger();
    rmSync(join(directory, name), { recursive: true });
    expect((await run("migrate", directory)).status).toBe(0);
    await expectIntact(directory);
  });
});
