import { readFileSync, symlinkSync } from "node:fs";
import path from "node:path";
import { gunzipSync } from "node:zlib";
import { describe, expect, onTestFinished, test } from "vitest";
import { copyOfFixture } from "./fixture-files.ts";
import { compile, expectSuccess, installedPackages, runNode } from "./installed-packages.ts";
import { commandsOn, linkEvenly, putEvenlyOnPath } from "./ledger-commands.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("evenly");

function openFixture(): string {
  const directory = copyOfFixture("0.15.0/evenly");
  linkEvenly(installed, directory);
  symlinkSync(path.resolve("node_modules/pg"), path.join(directory, "node_modules/pg"));
  return directory;
}

/** Starts a server of its own, because the dump's transaction ids must be ahead of a new server's. */
async function createBooks() {
  const server = await startPostgres();
  onTestFinished(server.stop);
  server.psql(`create role ledger_app; create role app login in role ledger_app;
    alter database postgres set search_path = "Our Books"`);
  const directory = openFixture();
  const appUrl = server.url.replace("//postgres", "//app");
  return {
    psql: server.psql,
    dump: gunzipSync(readFileSync(path.join(directory, "ledger.sql.gz"))).toString(),
    evenly: commandsOn(installed, ["--database", server.url], directory),
    /** Runs `check.mjs` with the application's privileges. */
    check: (...args: string[]) => {
      expectSuccess(runNode(["check.mjs", appUrl, ...args], directory, putEvenlyOnPath(directory)));
      commandsOn(installed, ["--database", appUrl])("verify-ledger");
    },
  };
}

describe("a ledger of release 0.15.0 keeps its consumers, corrections, parked events and grants", () => {
  test("after a restore of its backup into a schema whose name needs quotes", async () => {
    const { psql, evenly, check } = await createBooks();
    psql(`create schema "Our Books";
      alter default privileges revoke execute on functions from public`);
    evenly("restore ledger.backup");
    check();
  });

  test("after a dump and a rebase, where every consumer starts over", async () => {
    const { psql, dump, evenly, check } = await createBooks();
    psql(dump);
    evenly("migrate");
    const { consumers } = JSON.parse(evenly("status --format json", 1));
    const copied = consumers.filter(({ isCopied }: { isCopied: boolean }) => isCopied);
    expect(copied).toMatchObject([{ name: "done" }, { name: "ledger" }, { name: "mail" }]);
    evenly("relay rebase");
    check("rebased");
  });

  test("after a dump on a server whose transaction ids are ahead, without a rebase", async () => {
    const { psql, dump, evenly, check } = await createBooks();
    psql(
      "do $$ begin for i in 1..7000 loop perform pg_current_xact_id(); commit; end loop; end $$",
    );
    psql(dump);
    evenly("migrate");
    check();
  });
});

test("a backup of release 0.15.0 restores to a data directory", () => {
  const evenly = commandsOn(installed, ["--data", "folder"], openFixture());
  evenly("restore ledger.backup");
  expect(JSON.parse(evenly("parked list --format json", 1)).events).toHaveLength(2);
});

test("restore rebuilds the event that 0.14.0 lost, for a program with the types of release 0.15.0", async () => {
  const { url, stop } = await startPostgres();
  onTestFinished(stop);
  const directory = openFixture();
  expectSuccess(compile(directory, "api"));
  expectSuccess(runNode(["api.mjs", url], directory));
});
