import { afterAll, expect, test } from "vitest";
import { copyOfFixture, fixtureText } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { commandsOn, runLaterSteps } from "./ledger-commands.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("evenly");
const fixture = "0.11.0/ledger";
const server = await startPostgres();
afterAll(server.stop);

/** Restores the backup into a new database. */
function restore(name: string) {
  server.psql(`create database ${name}`);
  const url = server.url.replace(/\/postgres(?=$|\?)/, `/${name}`);
  const evenly = commandsOn(installed, ["--database", url], copyOfFixture(fixture));
  evenly("restore undated.backup");
  return evenly;
}

test("a backup of release 0.11.0 restores with its facts and the rows of its undated sheets", () => {
  const evenly = restore("facts");
  const omitWording = (key: string, value: unknown) => (key === "text" ? undefined : value);
  for (const command of ["balances", "log"]) {
    expect(JSON.parse(evenly(`${command} --format json`))).toMatchObject(
      JSON.parse(fixtureText(`${fixture}/expected/${command}.json`), omitWording),
    );
  }
  evenly("verify-ledger --anchor heads.json");
  const stored = JSON.parse(evenly("verify-ledger --format json")).scanned.journals;

  // The first import finds no change, and the second is a dry run.
  const [repeated, dryRun, corrected = 0, redated] = runLaterSteps(evenly, "0.11.0", [
    "--group",
    "Trips",
  ]);
  expect([repeated, dryRun]).toEqual([stored, stored]);
  expect(corrected).toBeGreaterThan(stored);
  expect(redated).toBeGreaterThan(corrected);
});

test("an undated sheet of release 0.11.0 needs both --sheet and --date", () => {
  const evenly = restore("refusals");
  const before = evenly("log --format json");
  for (const flag of ["--sheet porto", "--date 2026-06-01"])
    evenly(`import porto.csv --group Trips ${flag}`, 2);
  expect(evenly("log --format json")).toBe(before);
});
