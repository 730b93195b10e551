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
])("after %j, add %s is refused for the late arrival of: %s", async (changes, flags, name) => {
  const { run, write } = createTestShell(await ledgers.fresh());
  await write("group add Home Ida Kim", ...changes);
  const message = `${name} was added to Home on 2026-12-01, after this expense of 2026-11-30: name its sharers with --for`;
  expect(await run(`add Power 120 EUR --paid Ida ${flags} --yes`)).toMatchObject(
    name === undefined
      ? { status: 0, err: "" }
      : { status: 2, err: expect.stringContaining(message) },
  );
});

test.each([
  ["", "--date 2026-11-30", 2],
  ["", "--date 2026-11-30 --for Ida,Lou", 0],
  ["", "--date 2026-12-02", 0],
  ["--for Ida,Kim", "--date 2026-11-30", 0],
  ["--for Ida,Lou --date 2026-11-30", "--date 2026-11-29", 0],
])("after Lou has joined, add %j and edit %j exits with %i", async (addFlags, flags, status) => {
  const { run, write } = createTestShell(await ledgers.fresh());
  await write("group add Home Ida Kim", "group add Home Lou");
  await write(`add Power 120 EUR --paid Ida ${addFlags}`);
  expect(await run(`edit Power ${flags} --yes`)).toMatchObject({ status });
});

test.each([
  ["has joined", ["group add Home Lou"], ""],
  ["joins with the import", [], "--as Lou=Lou"],
])("if a member %s, a sheet's earlier rows must name their sharers", async (_, changes, flags) => {
  const { run, write, balances } = createTestShell(await ledgers.fresh());
  await write("group add Home Ida Kim", ...changes);
  const importRows = (sharers: string) =>
    run(`import a.csv --own --group Home ${flags}`, {
      csv: `Date,Description,Amount,Payer,For\n2026-11-30,Power,€120,Ida,${sharers}\n2026-12-01,Tea,€3,Lou,\n`,
    });
  expect(await importRows("")).toMatchObject({
    status: 2,
    err: expect.stringContaining("Lou was added to Home on 2026-12-01, after the date of row 2:"),
  });
  expect(await importRows("Ida & Kim")).toMatchObject({ status: 0 });
  expect(await balances()).toEqual(["Ida 59.00 EUR", "Kim -61.00 EUR", "Lou 2.00 EUR"]);
});
