import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { expect, onTestFinished, test } from "vitest";
import { fixturePath, fixtureText, scratchDirectory } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";

// Two ledgers written by evenly release 0.2.0 (schema 0017), each with three groups and 33 journals. The ledgers of
// release 0.1.0 are tested in the ledger's own stored.e2e.test.ts.

const { run } = installedPackages("evenly");

type Balances = {
  readonly groups: readonly {
    readonly name: string;
    readonly balances: readonly { readonly name: string; readonly minor: string }[];
  }[];
};

/** Restores the dump on a new server. Returns the flags that select it. */
async function restoreDump(): Promise<readonly string[]> {
  const { url, psql, stop } = await startPostgres();
  onTestFinished(stop);
  // psql versions from before August 2025 do not support \restrict.
  const dump = fixtureText("0.2.0/ledger/ledger.sql").replace(/^\\(un)?restrict .*$/gm, "");
  psql(`create role ledger_app;\n${dump}`);
  return ["--database", url];
}

/** Unpacks the data directory. Returns the flags that select it. */
async function unpackDataDirectory(): Promise<readonly string[]> {
  const directory = scratchDirectory();
  const input = brotliDecompressSync(readFileSync(fixturePath("0.2.0/ledger/folder.tar.br")));
  execFileSync("tar", ["-xf", "-", "-C", directory], { input });
  return ["--data", path.join(directory, "folder")];
}

/** Parses a stored document without its `text` fields, which hold human-readable messages. */
function readFacts(name: string): object {
  return JSON.parse(fixtureText(`0.2.0/ledger/${name}.json`), (key, value) =>
    key === "text" ? undefined : value,
  );
}

test.each([
  { name: "server", open: restoreDump },
  { name: "folder", open: unpackDataDirectory },
])(
  "a ledger from an earlier release, stored in a $name, keeps its balances and log and accepts a payment",
  async (testCase) => {
    const storageFlags = await testCase.open();
    const evenly = (line: string) => {
      const { status, stdout, stderr } = run("evenly", [...line.split(" "), ...storageFlags]);
      expect(status, `evenly ${line}: ${stdout}${stderr}`).toBe(0);
      return stdout;
    };
    const runAsJson = (line: string) => JSON.parse(evenly(`${line} --format json`));

    const before: Balances = runAsJson("balances");
    expect(before).toMatchObject(readFacts(`${testCase.name}-balances`));
    expect(runAsJson("log")).toMatchObject(readFacts(`${testCase.name}-log`));

    evenly("migrate");
    // A restored dump has the transaction ids of another cluster.
    if (testCase.name === "server") evenly("relay rebase");
    evenly("pay Bea Ann 100 EUR --group Flat --date 2026-12-01 --yes");
    expect(getAnnBalance(runAsJson("balances"))).toBe(getAnnBalance(before) - 10_000n);
    // Exit code 0 means that the 33 stored journals and the new one are clean.
    expect(runAsJson("verify-ledger").scanned).toMatchObject({ journals: 34 });
  },
);

function getAnnBalance({ groups }: Balances): bigint {
  const flat = groups.find(({ name }) => name === "Flat");
  const ann = flat?.balances.find(({ name }) => name === "Ann");
  if (ann === undefined) throw new Error("Ann has no balance in Flat");
  return BigInt(ann.minor);
}
