import { readFileSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, onTestFinished, test } from "vitest";
import { copyOfFixture, fixtureDump } from "./fixture-files.ts";
import { compile, expectSuccess, installedPackages, runNode } from "./installed-packages.ts";
import { linkEvenly } from "./ledger-commands.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("evenly");
const dump = `create role ledger_app;\n${fixtureDump("0.14.0/evenly/ledger.sql")}`;

async function openFixture() {
  const { url, psql, stop } = await startPostgres();
  onTestFinished(stop);
  const directory = copyOfFixture("0.14.0/evenly");
  linkEvenly(installed, directory);
  // A new form has an id after the entry's number. The stored forms are still sent as they are.
  const checks = path.join(directory, "check.mjs");
  const stripId = `$&if (what.endsWith("/form/entry")) got = got.split("@")[0];`;
  writeFileSync(checks, readFileSync(checks, "utf8").replace(/function same.*\n/, stripId));
  const evenly = (line: string) =>
    expectSuccess(installed.run("evenly", [...line.split(" "), "--database", url], directory));
  const check = (program: string, ...args: string[]) => {
    expectSuccess(runNode([program, url, ...args], directory));
    evenly("verify-ledger");
  };
  return { directory, psql, evenly, check };
}

describe("a ledger of release 0.14.0 keeps its events, entries, retries and forms", () => {
  test("after a restore of its backup, also for a program with the released types", async () => {
    const { directory, evenly, check } = await openFixture();
    evenly("restore ledger.backup");
    check("check.mjs");
    symlinkSync(path.resolve("node_modules/pg"), path.join(directory, "node_modules/pg"));
    expectSuccess(compile(directory, "api"));
    check("api.mjs");
  });

  test("after a dump and a rebase, where every consumer starts over", async () => {
    const { psql, evenly, check } = await openFixture();
    psql(dump);
    evenly("migrate");
    evenly("relay rebase");
    check("check.mjs", "rebased");
  });

  test("on the server that wrote it, where every consumer continues", async () => {
    const { psql, evenly, check } = await openFixture();
    psql(
      "do $$ begin for i in 1..1000 loop perform pg_current_xact_id(); commit; end loop; end $$",
    );
    psql(dump.replace(/(?<='the ledger was made', )\d+/, "public.current_cluster()"));
    evenly("migrate");
    check("check.mjs");
  });
});
