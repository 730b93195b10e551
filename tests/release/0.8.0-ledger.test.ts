import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { brotliDecompressSync } from "node:zlib";
import pg from "pg";
import { describe, expect, onTestFinished, test } from "vitest";
import { copyOfFixture, fixtureLines, fixtureText } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";

const { run, directoryOf } = installedPackages("evenly");

/** Returns a function that runs a command on one ledger and checks its exit code. */
function commandsOn(storageFlags: readonly string[], cwd?: string) {
  return (line: string | readonly string[], expectedStatus = 0) => {
    const args = typeof line === "string" ? line.split(" ") : line;
    const { status, stdout, stderr } = run("evenly", [...args, ...storageFlags], cwd);
    expect(status, `evenly ${args.join(" ")}: ${stdout}${stderr}`).toBe(expectedStatus);
    return stdout;
  };
}

describe("a data directory of release 0.8.0", () => {
  function unpackLedger() {
    const directory = copyOfFixture("0.8.0/ledger");
    const input = brotliDecompressSync(readFileSync(path.join(directory, "folder.tar.br")));
    execFileSync("tar", ["-xf", "-", "-C", directory], { input });
    return {
      directory,
      folder: path.join(directory, "folder"),
      evenly: commandsOn(["--data", "folder"], directory),
    };
  }

  /** Returns the digest of each file in a data directory, except the lock, which every command takes. */
  function hashFiles(folder: string) {
    const files = readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && entry.name !== "evenly.lock")
      .map((entry) => path.join(entry.parentPath, entry.name));
    return Object.fromEntries(files.map((file) => [file, hash("sha256", readFileSync(file))]));
  }

  test.each([
    ["as it was stored", false],
    ["without its empty directories", true],
  ])("keeps its balances and verifies, %s", (_, dropsEmptyDirectories) => {
    const { folder, evenly } = unpackLedger();
    if (dropsEmptyDirectories) execFileSync("find", [folder, "-type", "d", "-empty", "-delete"]);
    const balances = JSON.parse(fixtureText("0.8.0/ledger/expected/balances.json"));
    expect(JSON.parse(evenly("balances --format json"))).toMatchObject(balances);
    const report = JSON.parse(evenly("verify-ledger --format json"));
    expect(report.scanned).toMatchObject({ journals: 8 });
    expect(report.deep).not.toHaveProperty("mismatchedJournals");
  });

  test("is refused by migrate if it lacks PG_VERSION, and loses no file", () => {
    const { folder, evenly } = unpackLedger();
    rmSync(path.join(folder, "PG_VERSION"));
    const before = hashFiles(folder);
    expect(Object.keys(before)).toContain(path.join(folder, "global/pg_control"));
    evenly("migrate", 2);
    expect(hashFiles(folder)).toMatchObject(before);
  });

  test("becomes an empty ledger if it has only a partly filled evenly.creating", () => {
    const { directory, folder, evenly } = unpackLedger();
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

  test("recognises its imports, and drops missing rows only from the sheet that had them", () => {
    const { evenly } = unpackLedger();
    evenly("migrate");
    const journalCounts = fixtureLines("0.8.0/ledger/expected/later.txt").map((step) => {
      const [command = "", expected = ""] = step.split(" | ");
      evenly([...command.split(" "), "--group", "Flat", "--column", "Who ate=sharers"]);
      const balances: Record<string, string>[] = JSON.parse(evenly("balances --format json"))
        .groups[0].balances;
      const actual = balances.map(({ name, minor, currency }) => `${name} ${minor} ${currency}`);
      expect(actual.sort(), step).toEqual(expected.split(", ").sort());
      return JSON.parse(evenly("verify-ledger --format json")).scanned.journals;
    });
    // The first import writes nothing, and the second reverses two rows.
    expect(journalCounts).toEqual([8, 10]);
  });
});

describe("a ledger on a server, as in release 0.8.0,", () => {
  async function createLedger() {
    const { url, psql, stop } = await startPostgres();
    onTestFinished(stop);
    const evenly = commandsOn(["--database", url]);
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
    const { open, join, add, balances, orThrow }: typeof import("evenly") = await import(
      pathToFileURL(path.join(directoryOf("evenly"), "bin", "index.mjs")).href
    );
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
