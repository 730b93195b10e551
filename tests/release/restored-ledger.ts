import { expect, onTestFinished } from "vitest";
import { copyOfFixture, fixtureDump } from "./fixture-files.ts";
import { type Installed, runNode } from "./installed-packages.ts";
import { importEvenly, linkEvenly } from "./ledger-commands.ts";
import { startPostgres } from "./support.ts";

/** Restores a release's ledger on a new server, for the running test. `evenly` runs a command and expects exit code 0. */
export async function restoreLedger(installed: Installed, release: string) {
  const { url, psql, stop } = await startPostgres();
  onTestFinished(stop);
  psql(`create role ledger_app;\n${fixtureDump(`${release}/ledger/ledger.sql`)}`);
  const directory = copyOfFixture(`${release}/ledger`);
  const runEvenly = (line: string) => {
    const args = [...line.split(" "), "--database", url];
    const { status, stdout, stderr } = installed.run("evenly", args, directory);
    expect(status, `evenly ${line}: ${stdout}${stderr}`).toBe(0);
    return { stdout, stderr };
  };
  const evenly = (line: string) => runEvenly(line).stdout;
  const readMessages = (line: string) => runEvenly(line).stderr;
  // A restored dump has the transaction ids of another cluster.
  evenly("relay rebase");

  /** Runs lines of `expected/later.txt`, and checks the group's balances after each, through the packed library. */
  const followSteps = async (steps: readonly string[]) => {
    const { open, orThrow, balances } = await importEvenly(installed);
    const ledger = orThrow(await open({ server: url }));
    onTestFinished(() => ledger.close());
    for (const step of steps) {
      const [group, command, expected = ""] = step.split("|").map((cell) => cell.trim());
      evenly(`${command} --group ${group}`);
      const actual = orThrow(await balances(ledger))
        .filter(({ groupName, minor }) => groupName === group && minor !== 0n)
        .map(({ name, minor, currency }) => `${name} ${minor} ${currency}`);
      expect(actual.sort(), step).toEqual(expected.split(", ").filter(Boolean).sort());
    }
  };
  /** Repeats the library calls of `calls.mjs`, and expects their stored results and no new rows. */
  const retryCalls = () => {
    const countRows = () => psql("select count(*) from journals; select count(*) from outbox");
    const before = countRows();
    linkEvenly(installed, directory);
    expect(runNode(["calls.mjs", "retry", url], directory)).toMatchObject({
      status: 0,
      stderr: "",
    });
    expect(countRows()).toBe(before);
  };
  const countJournals = (): number =>
    JSON.parse(evenly("verify-ledger --format json")).scanned.journals;
  return { evenly, readMessages, followSteps, retryCalls, countJournals };
}
