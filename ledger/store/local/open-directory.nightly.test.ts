import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { expectIntact, run, useLocalLedgers } from "../../testing/local-ledgers.testing.ts";

// In CI, `open-directory.e2e.test.ts` removes all of these entries at once.

const { optionalEntries, copyLedger } = await useLocalLedgers();

test.each(optionalEntries)("a ledger without %s opens whole", async (name) => {
  const directory = copyLedger();
  rmSync(join(directory, name), { recursive: true });
  expect((await run("migrate", directory)).status).toBe(0);
  await expectIntact(directory);
});
