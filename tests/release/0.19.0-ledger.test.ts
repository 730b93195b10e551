import { execFileSync } from "node:child_process";
import { afterAll, expect, test } from "vitest";
import { copyOfFixture, fixtureDump } from "./fixture-files.ts";
import { expectSuccess, installedPackages, runNode } from "./installed-packages.ts";
import { commandsOn } from "./ledger-commands.ts";
import { unpackLedger } from "./restored-ledger.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("evenly");
const server = await startPostgres();
afterAll(server.stop);

function openDatabase() {
  const { url, psql } = server.createDatabase();
  const directory = copyOfFixture("0.19.0/evenly");
  return { directory, psql, evenly: commandsOn(installed, ["--database", url], directory) };
}

const openers = {
  backup: () => {
    const ledger = openDatabase();
    ledger.evenly("restore ledger.backup");
    return ledger;
  },
  dump: () => {
    const ledger = openDatabase();
    ledger.psql(`do $$ begin create role ledger_app; exception when duplicate_object then end $$;
      ${fixtureDump("0.19.0/evenly/ledger.sql")}`);
    const insertCopy = `\\set VERBOSITY sqlstate
      insert into outbox (event_id, event_type, payload)
      select gen_random_uuid(), event_type, payload from outbox limit 1`;
    expect(() => ledger.psql(insertCopy)).toThrow("LG003");
    ledger.evenly("relay rebase");
    return ledger;
  },
  "directory without its empty directories": () => {
    const ledger = unpackLedger(installed, "0.19.0", "evenly");
    execFileSync("find", [ledger.folder, "-type", "d", "-empty", "-delete"]);
    return ledger;
  },
};

test.for(Object.entries(openers))(
  "the %s of release 0.19.0 repeats no event, and one undo reverses a whole apply",
  ([, open]) => {
    const { directory, evenly } = open();
    const readBalance = () => JSON.parse(evenly("balances --format json")).groups[0].balances[0];
    expectSuccess(runNode(["events.mjs"], directory));
    evenly("apply late.json");
    expect(readBalance()).toMatchObject({ name: "Ann", currency: "EUR", minor: "3400" });
    evenly("undo --yes");
    expect(readBalance()).toMatchObject({ name: "Ann", minor: "2000" });
    evenly("verify-ledger");
  },
);
