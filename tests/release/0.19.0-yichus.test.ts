import { writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { fixtureDump } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";
import { openYichusFixture } from "./yichus-fixture.ts";

const installed = installedPackages("yichus");
const server = await startPostgres();
afterAll(server.stop);

const ids = "public.yichus_applied_accounts_balance";

function openShop() {
  const { url, psql } = server.createDatabase();
  psql(fixtureDump("0.19.0/yichus/shop.sql"));
  const { directory, yichus } = openYichusFixture(installed, "0.19.0/yichus");
  const table = "--table accounts --key-column account --balance-column balance";
  const admit = (batch: string, status: number) => {
    yichus(`admit rules.json --batch ${batch} --scale 3 --database ${url} ${table}`, status);
    expect(psql("select balance from accounts order by account").match(/\d+\.\d+/g)).toEqual([
      "150.875",
      "109.125",
    ]);
  };
  return { directory, psql, admit };
}

describe("the ids table of release 0.19.0", () => {
  test("applies no retry without its comment", () => {
    const { psql, admit } = openShop();
    psql(`comment on table ${ids} is null`);
    admit("retry.csv", 0);
  });

  test("refuses an id with the same digits at another scale", () => {
    const { directory, admit } = openShop();
    writeFileSync(
      path.join(directory, "other.csv"),
      "id,source,target,amount\nrent,ann,bo,5.025\n",
    );
    admit("other.csv", 2);
  });

  test("applies no retry, and is refused once an empty table has replaced it", () => {
    const { psql, admit } = openShop();
    admit("retry.csv", 0);
    psql(`create table empty (like ${ids} including all); drop table ${ids};
      alter table empty rename to yichus_applied_accounts_balance`);
    admit("retry.csv", 2);
  });
});

test("a race of release 0.19.0 keeps its result and its schedule for transaction IDs", () => {
  const { readText, yichus } = openYichusFixture(installed, "0.19.0/race");
  yichus("race till.sql --expect till.json --strict");
  const { stdout } = yichus(`race till.sql --replay ${readText("schedule.txt").trim()}`, 1);
  expect(stdout).toContain("the notes are in order");
});
