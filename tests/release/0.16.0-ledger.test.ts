import { readFileSync, symlinkSync } from "node:fs";
import path from "node:path";
import { gunzipSync } from "node:zlib";
import { afterAll, expect, test } from "vitest";
import { copyOfFixture } from "./fixture-files.ts";
import { compile, expectSuccess, installedPackages, runNode } from "./installed-packages.ts";
import { commandsOn, linkEvenly, putEvenlyOnPath } from "./ledger-commands.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("evenly");
const server = await startPostgres();
afterAll(server.stop);

function openFixture(): string {
  const directory = copyOfFixture("0.16.0/evenly");
  linkEvenly(installed, directory);
  symlinkSync(path.resolve("node_modules/pg"), path.join(directory, "node_modules/pg"));
  return directory;
}

test.for(["backup", "dump"])(
  "the %s of release 0.16.0 keeps its checkpoints, former ids and parked rows",
  (kind) => {
    const { url, psql } = server.createDatabase();
    const directory = openFixture();
    const evenly = commandsOn(installed, ["--database", url], directory);
    if (kind === "backup") {
      evenly("restore ledger.backup");
    } else {
      // The server's transaction ids must be ahead of the dump's.
      psql(`do $$ begin create role ledger_app; exception when duplicate_object then end $$;
        do $$ begin for i in 1..1000 loop perform pg_current_xact_id(); commit; end loop; end $$`);
      psql(gunzipSync(readFileSync(path.join(directory, "ledger.sql.gz"))).toString());
      evenly("migrate");
    }
    expectSuccess(runNode(["check.mjs", url], directory, putEvenlyOnPath(directory)));
    evenly("verify-ledger");
  },
);

test("a backup of release 0.16.0 restores to a data directory", () => {
  const evenly = commandsOn(installed, ["--data", "folder"], openFixture());
  evenly("restore ledger.backup");
  expect(JSON.parse(evenly("parked list --format json", 1)).events).toHaveLength(6);
});

test("a program that reads the currentId of release 0.16.0 compiles", () => {
  expectSuccess(compile(openFixture(), "api"));
});
