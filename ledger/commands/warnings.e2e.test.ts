import { expect, test } from "vitest";
import { useSharedLedgers } from "../testing/shared-ledgers.testing.ts";
import { createTestShell } from "../testing/shell.ts";

const ledgers = useSharedLedgers();
const leave = "group leave Kim --date 2026-10-01";

// The shell's date is 2026-12-01.
test.each([
  [["group add Home Lou"], '--date "30 Nov"', "Lou"],
  [["group add Home Lou"], "--date today", undefined],
  [["group add Home Lou"], "--date 2026-11-30 --for Ida,Lou", undefined],
  [["group add Home Lou", "undo"], "--date 2026-11-30", undefined],
  [[leave, "group add Home Kim"], "--date 2026-11-30", "Kim"],
  [[leave, "group add Home Kim"], "--date 2026-09-30", undefined],
  [[leave, "undo"], "--date 2026-10-01", undefined],
])("after %j, add %s warns of the late arrival of: %s", async (changes, flags, name) => {
  const { run, write } = createTestShell(await ledgers.fresh());
  await write("group add Home Ida Kim", ...changes);
  const warning = `warning: ${name} was added to Home on 2026-12-01, but shares this expense of 2026-11-30`;
  expect(await run(`add Power 120 EUR --paid Ida ${flags} --yes`)).toMatchObject({
    status: 0,
    err: name === undefined ? "" : expect.stringContaining(warning),
  });
});

test("settle-up warns that the plan may change while more than 16 balances are open", async () => {
  const { run, write } = createTestShell(await ledgers.fresh());
  await write(`group add Club ${[..."ABCDEFGHIJKLMNOPQ"].join(" ")}`, "add Hall 17 EUR --paid A");
  expect((await run("settle-up")).err).toContain("the plan may change after each payment");
  await write("pay B A 1");
  expect((await run("settle-up")).err).toBe("");
});
