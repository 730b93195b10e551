import { afterAll, expect, test } from "vitest";
import { installedPackages } from "./installed-packages.ts";
import { restoreLedger } from "./restored-ledger.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("evenly");
const server = await startPostgres();
afterAll(server.stop);

// The events were recorded on the 29th in UTC, so only their `date` says that Cy and 花子 arrived on the 30th.
test("a ledger written by release 0.6.0 refuses an expense from before two members arrived", () => {
  const { evenly, url } = restoreLedger(installed, server, "0.6.0");
  evenly("migrate");
  const add = (title: string, date: string, expected: number) => {
    const line = `add ${title} 8 EUR --paid Ann --date ${date} --group Flat --yes --database ${url}`;
    const { status, stderr } = installed.run("evenly", line.split(" "));
    expect(status, stderr).toBe(expected);
    return stderr;
  };
  expect(add("Soap", "2026-12-29", 2)).toMatch(/^(?=.*Cy)(?=.*花子)/s);
  expect(add("Bread", "2026-12-30", 0)).not.toMatch(/Cy|花子/);
});
