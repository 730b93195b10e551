import { createRequire } from "node:module";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("yichus");

test("an admitter with the option details of release 0.8.0 reports balances and deferredBy", async () => {
  const { url, psql, stop } = await startPostgres();
  onTestFinished(stop);
  psql(`create table cards (card text primary key, balance int not null);
    insert into cards values ('ann', 50);`);
  const { resolve } = createRequire(path.join(installed.directoryOf("yichus"), "package.json"));
  const { openAdmitter }: typeof import("yichus/postgres") = await import(
    pathToFileURL(resolve("yichus/postgres")).href
  );
  const rules = {
    operations: { spend: { takes: ["card"], amount: "amount" } },
    limits: { covered: { atLeast: 0 } },
  };
  const admitter = await openAdmitter({
    sources: [{ path: "rules.json", text: JSON.stringify(rules) }],
    database: url,
    table: "cards",
    keyColumn: "card",
    balanceColumn: "balance",
    details: true,
    onNotice: () => undefined,
  });
  onTestFinished(() => admitter.close());
  const spend = (id: string, amount: number) =>
    admitter.submit({ id, operation: "spend", input: { card: "ann", amount } });

  expect(await spend("a", 20)).toMatchObject({ verdict: "admitted", balances: { ann: "30" } });
  expect(await spend("b", 35)).toMatchObject({
    verdict: "deferred",
    deferredBy: [{ limit: "covered", key: "ann", amount: "5" }],
  });
});
