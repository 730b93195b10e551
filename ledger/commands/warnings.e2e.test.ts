import { expect, test } from "vitest";
import { useSharedLedgers } from "../testing/shared-ledgers.testing.ts";
import { createTestShell } from "../testing/shell.ts";

const ledgers = useSharedLedgers();

test("settle-up warns that the plan may change while more than 16 balances are open", async () => {
  const { run, write } = createTestShell(await ledgers.fresh());
  await write(`group add Club ${[..."ABCDEFGHIJKLMNOPQ"].join(" ")}`, "add Hall 17 EUR --paid A");
  expect((await run("settle-up")).err).toContain("the plan may change after each payment");
  await write("pay B A 1");
  expect((await run("settle-up")).err).toBe("");
});
