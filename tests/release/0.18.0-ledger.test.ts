import { readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, expect, test } from "vitest";
import { copyOfFixture, fixtureLines } from "./fixture-files.ts";
import { expectSuccess, installedPackages, runNode } from "./installed-packages.ts";
import { commandsOn, importEvenly, linkEvenly, putEvenlyOnPath } from "./ledger-commands.ts";
import { unpackLedger } from "./restored-ledger.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("evenly");
const server = await startPostgres();
afterAll(server.stop);

test("the backup of release 0.18.0 keeps its call, its form and its sheet names", () => {
  const { url } = server.createDatabase();
  const directory = copyOfFixture("0.18.0/evenly");
  linkEvenly(installed, directory);
  const evenly = commandsOn(installed, ["--database", url], directory);
  evenly("restore ledger.backup");
  expectSuccess(runNode(["check.mjs", url], directory, putEvenlyOnPath(directory)));
  evenly("verify-ledger");
});

test("the directory of release 0.18.0 opens whole, repeats nothing, and stays on PostgreSQL 18", async () => {
  const { folder, evenly } = unpackLedger(installed, "0.18.0");
  evenly("migrate");
  evenly("import october.csv --group Flat --sheet october");
  const { open, orThrow, balances, entries, consume } = await importEvenly(installed);
  const ledger = orThrow(await open({ folder }));
  const facts = [
    ...orThrow(await balances(ledger)).map(
      ({ member, currency, minor }) => `balance ${member} ${currency} ${minor}`,
    ),
    ...orThrow(await entries(ledger, { group: "Flat" })).map(
      ({ id, title, total, isRemoved }) =>
        `entry ${id} ${title ?? "payment"} ${total.currency} ${total.minor} ${isRemoved}`,
    ),
  ];
  const received: unknown[] = [];
  orThrow(
    await consume(ledger, { consumer: "mail" }, async (events) => void received.push(...events)),
  );
  await ledger.close();
  expect(facts).toEqual(fixtureLines("0.18.0/ledger/facts.txt").slice(0, -1));
  expect(received).toHaveLength(2);
  expect(readFileSync(path.join(folder, "PG_VERSION"), "utf8")).toBe("18\n");
});
