import { expect, test } from "vitest";
import { entries, type Ledger, orThrow } from "../../index.ts";
import { registerDatabase } from "../../operations/base/result.ts";
import { useSharedLedgers } from "../../testing/shared-ledgers.testing.ts";
import { createTestShell } from "../../testing/shell.ts";

const ledgers = useSharedLedgers();

test("an entry keeps its id when an import turns the expense into a payment, and undo reverts that", async () => {
  const database = await ledgers.fresh();
  const ledger: Ledger = { close: async () => undefined };
  registerDatabase(ledger, database);
  const { run, write } = createTestShell(database);
  const importRow = (receiver: string) =>
    run("import a.csv --own --group Flat --sheet october --changed update", {
      csv: `Date,Description,Amount,Payer,Repaid to\n2026-10-13,Tickets,30 EUR,Ann,${receiver}\n`,
    });
  const list = async () => orThrow(await entries(ledger, { group: "Flat" }));
  await write("group add Flat Ann Bea Cy");
  await importRow("");
  const id = (await list())[0]?.id;
  await importRow("Bea");
  expect(await list()).toMatchObject([{ id, kind: "payment", number: 3, isRemoved: false }]);
  await write("undo 3");
  expect(await list()).toMatchObject([{ id, kind: "expense", isRemoved: false }]);
});
