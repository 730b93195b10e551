import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { expect, onTestFinished, test } from "vitest";
import { fixturePath, fixtureText, scratchDirectory } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";

// Two ledgers that evenly of ebc0129 wrote (schema 0017), each with three groups and 33 journals. The ledgers of
// daabe73 are tested in the ledger's own stored.test.ts.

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
  // A psql from before August 2025 does not know \restrict.
  const dump = fixtureText("ledger/ledger.sql").replace(/^\\(un)?restrict .*$/gm, "");
  psql(`create role ledger_app;\n${dump}`);
  return ["--database", url];
}

/** Unpacks the data directory. Returns the flags that select it. */
async function unpackFolder(): Promise<readonly string[]> {
  const directory = scratchDirectory();
  const input = brotliDecompressSync(readFileSync(fixturePath("ledger/folder.tar.br")));
  execFileSync("tar", ["-xf", "-", "-C", directory], { input });
  return ["--data", path.join(directory, "folder")];
}

/** Parses a stored document without its `text` fields, which are sentences. */
function factsOf(name: string): object {
  return JSON.parse(fixtureText(`ledger/${name}.json`), (key, value) =>
    key === "text" ? undefined : value,
  );
}

test.each([
  { name: "server", open: restoreDump },
  { name: "folder", open: unpackFolder },
])("a released $name ledger keeps its balances and log, and accepts a payment", async (stored) => {
  const place = await stored.open();
  const evenly = (line: string) => {
    const { status, stdout, stderr } = run("evenly", [...line.split(" "), ...place]);
    expect(status, `evenly ${line}: ${stdout}${stderr}`).toBe(0);
    return stdout;
  };
  const json = (line: string) => JSON.parse(evenly(`${line} --format json`));

  const before: Balances = json("balances");
  expect(before).toMatchObject(factsOf(`${stored.name}-balances`));
  expect(json("log")).toMatchObject(factsOf(`${stored.name}-log`));

  evenly("migrate");
  // A restored dump has the transaction ids of another cluster.
  if (stored.name === "server") evenly("relay rebase");
  evenly("pay Bea Ann 100 EUR --group Flat --date 2026-12-01 --yes");
  expect(balanceOfAnn(json("balances"))).toBe(balanceOfAnn(before) - 10_000n);
  // Exit code 0 means that the 33 stored journals and the new one are clean.
  expect(json("verify-ledger").scanned).toMatchObject({ journals: 34 });
});

function balanceOfAnn({ groups }: Balances): bigint {
  const flat = groups.find(({ name }) => name === "Flat");
  const ann = flat?.balances.find(({ name }) => name === "Ann");
  if (ann === undefined) throw new Error("Ann has no balance in Flat");
  return BigInt(ann.minor);
}
