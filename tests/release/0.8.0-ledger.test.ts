import { hash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import path from "node:path";
import pg from "pg";
import { describe, expect, onTestFinished, test } from "vitest";
import { installedPackages } from "./installed-packages.ts";
import { commandsOn, importEvenly } from "./ledger-commands.ts";
import { unpackLedger } from "./restored-ledger.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("evenly");

describe("a data directory of release 0.8.0", () => {
  /** Returns the digest of each file in a data directory, except the lock, which every command takes. */
  function hashFiles(folder: string) {
    const files = readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && entry.name !== "evenly.lock")
      .map((entry) => path.join(entry.parentPath, entry.name));
    return Object.fromEntries(files.map((file) => [file, hash("sha256", readFileSync(file))]));
  }

  test("is refused by migrate if it lacks PG_VERSION, and loses no file", () => {
    const { folder, evenly } = unpackLedger(installed, "0.8.0");
    rmSync(path.join(folder, "PG_VERSION"));
    const before = hashFiles(folder);
    expect(Object.keys(before)).toContain(path.join(folder, "global/pg_control"));
    evenly("migrate", 2);
    expect(hashFiles(folder)).toMatchObject(before);
  });

  test("becomes an empty ledger if it has only a partly filled evenly.creating", () => {
    const { directory, folder, evenly } = unpackLedger(installed, "0.8.0");
    const parts = path.join(directory, "parts");
    renameSync(folder, parts);
    mkdirSync(path.join(folder, "evenly.creating"), { recursive: true });
    for (const name of ["PG_VERSION", "global", "pg_hba.conf"]) {
      renameSync(path.join(parts, name), path.join(folder, "evenly.creating", name));
    }
    evenly("migrate");
    expect(JSON.parse(evenly("verify-ledger --format json")).scanned).toMatchObject({
      journals: 0,
    });
  });
});

describe("a ledger on a server, as in release 0.8.0,", () => {
  async function createLedger() {
    const { url, psql, stop } = await startPostgres();
    onTestFinished(stop);
    const evenly = commandsOn(installed, ["--database", url]);
    evenly("migrate");
    evenly("group add Flat Ann Bea --yes");
    return { url, psql, evenly };
  }

  test("reports a journal that differs from its event in deep.mismatchedJournals", async () => {
    const { psql, evenly } = await createLedger();
    evenly("add Soap 8 EUR --paid Ann --group Flat --yes");
    psql(`alter table postings disable trigger postings_append_only;
      update postings set amount_minor = 2 * amount_minor;
      alter table postings enable always trigger postings_append_only;`);
    const id = expect.stringMatching(/^[\da-f-]{36}$/);
    expect(
      JSON.parse(evenly("verify-ledger --format json", 1)).deep.mismatchedJournals,
    ).toMatchObject([{ group: id, journal: id, event: id, problem: "postings" }]);
  });

  test("reads amounts with the decimalMark of open and join", async () => {
    const { url } = await createLedger();
    const { open, join, add, balances, orThrow } = await importEvenly(installed);
    const at = "2026-12-30T12:00:00.000Z";
    const lamp = { group: "Flat", title: "Lamp", paid: "Ann" };

    // Without the option, the separator in 9.995 or 9,995 would group thousands.
    const opened = orThrow(await open({ server: url, decimalMark: "." }));
    onTestFinished(() => opened.close());
    expect(await add(opened, { ...lamp, amount: "9.995 USD" }, { at, seed: "a" })).toMatchObject({
      ok: false,
    });
    orThrow(await add(opened, { ...lamp, amount: "9.90 USD" }, { at, seed: "b" }));

    const client = new pg.Client(url);
    await client.connect();
    onTestFinished(() => client.end());
    await client.query("begin");
    const joined = await join(client, { decimalMark: "," });
    expect(await add(joined, { ...lamp, amount: "9,995 USD" }, { at, seed: "c" })).toMatchObject({
      ok: false,
    });
    orThrow(await add(joined, { ...lamp, amount: "1.000,10 USD" }, { at, seed: "d" }));
    await client.query("commit");

    const ann = orThrow(await balances(opened)).find(({ name }) => name === "Ann");
    expect(ann).toMatchObject({ minor: 50_500n, currency: "USD" });
  });
});
