import { afterAll, expect, test } from "vitest";
import { fixtureText } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { restoreLedger } from "./restored-ledger.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("evenly");
const server = await startPostgres();
afterAll(server.stop);

/** Reduces each entry of a log to its number, date, amounts, title and the entry that superseded it. */
function listLogFacts(log: string): readonly (readonly string[])[] {
  const entries = log.split("\n").filter((line) => /^ +\d+ /.test(line));
  return entries.map((line) => [...(line.match(/\d(?:[\d,.-]*\d)?|\b[A-Z]{3}\b|“[^”]*”/g) ?? [])]);
}

test("a ledger written by release 0.3.0 prints the entries of its stored log", () => {
  const { evenly } = restoreLedger(installed, server, "0.3.0");
  const log = listLogFacts(fixtureText("0.3.0/ledger/expected/log.txt"));
  expect(log).toHaveLength(28);
  expect(listLogFacts(evenly("log"))).toEqual(log);
});
