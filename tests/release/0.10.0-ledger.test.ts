import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { gunzipSync } from "node:zlib";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { copyOfFixture, fixturePath } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import {
  commandsOn,
  expectStoredReports,
  importEvenly,
  type LedgerCommands,
  linkEvenly,
} from "./ledger-commands.ts";
import { runScript, startPostgres } from "./support.ts";

const installed = installedPackages("evenly");
const fixture = "0.10.0/ledger";
const server = await startPostgres();
afterAll(server.stop);

/** Creates an empty database and a copy of the fixture. `shell` names the database only in `EVENLY_DATABASE`. */
function createDatabase() {
  const { url, psql } = server.createDatabase();
  const directory = copyOfFixture(fixture);
  linkEvenly(installed, directory);
  const defineEvenly = 'evenly() { node node_modules/evenly/bin/evenly.mjs "$@"; }';
  // If the variable were ignored, a command would use the ledger in the home directory.
  const variables = { EVENLY_DATABASE: url, HOME: directory };
  return {
    url,
    directory,
    evenly: commandsOn(installed, ["--database", url], directory),
    shell: (script: string) => runScript(directory, `${defineEvenly}\n${script}`, variables),
    countRows: () => psql("select count(*) from journals; select count(*) from outbox"),
  };
}

/** Compares the balances, the log and the anchor with those that the release stored. */
function expectStoredFacts(evenly: LedgerCommands): void {
  expectStoredReports(evenly, "0.10.0", ["expected/balances.json", "expected/log.json"]);
  evenly("verify-ledger --anchor heads.json");
}

describe("a backup of release 0.10.0", () => {
  test("restores from standard input, with its facts and its library call", async () => {
    const { evenly, shell, countRows } = createDatabase();
    await shell("evenly restore - <sheets.backup");
    expectStoredFacts(evenly);

    const before = countRows();
    await shell("node retry.mjs");
    expect(countRows()).toBe(before);
  });

  test("with lost balances restores, lists them, and gives a ledger that can be backed up to standard output", async () => {
    const { evenly, shell } = createDatabase();
    const output = await shell(
      "gunzip lost-balances.backup.gz; evenly restore lost-balances.backup 2>&1",
    );
    for (const name of ["Sam Lee, Jr.", "Fay"]) expect(output).toContain(name);
    expect(output).not.toContain("Bea");
    expectStoredFacts(evenly);
    expect(await shell("evenly backup -")).toMatch(
      /^\{.*"evenly\.backup\/.*\n\{"sha256":"\w+"\}\n$/s,
    );
  });
});

test("the library returns the rebuilt balances and the values of an entry, as in release 0.10.0", async () => {
  const { restore, open, log, orThrow } = await importEvenly(installed);
  const { url, directory } = createDatabase();
  const file = path.join(directory, "lost.backup");
  writeFileSync(file, gunzipSync(readFileSync(fixturePath(`${fixture}/lost-balances.backup.gz`))));
  expect(orThrow(await restore({ server: url }, { file })).rebuilt).toHaveLength(2);

  const ledger = orThrow(await open({ server: url }));
  onTestFinished(() => ledger.close());
  const [office] = orThrow(await log(ledger, { group: "Office" }));
  expect(office?.entries).toMatchObject([
    {
      kind: "expense",
      isReversal: false,
      title: "Toner",
      total: { minor: 3000n, currency: "CHF" },
      payers: [{ name: "Sam Lee, Jr.", minor: 3000n }],
      shares: expect.arrayContaining([expect.objectContaining({ name: "Fay", minor: 2000n })]),
      exchangedFor: null,
    },
  ]);
});
