import { afterAll, expect, test } from "vitest";
import { fixtureDump } from "./fixture-files.ts";
import { installedPackages } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";
import { openYichusFixture } from "./yichus-fixture.ts";

const installed = installedPackages("yichus");
const server = await startPostgres();
afterAll(server.stop);

test.for([
  ["applies no retry", "", 0],
  ["is refused once it has been dropped", "drop table public.yichus_applied_accounts_balance", 2],
] as const)("the ids table of release 0.18.0 %s", ([, change, status]) => {
  const { url, psql } = server.createDatabase();
  psql(`${fixtureDump("0.18.0/yichus/shop.sql")}${change}`);
  const table = "--table accounts --key-column account --balance-column balance";
  const { yichus } = openYichusFixture(installed, "0.18.0/yichus");
  yichus(`admit rules.json --batch batch.csv --database ${url} ${table}`, status);
  expect(psql("select balance from accounts order by account").match(/\d{2,}/g)).toEqual([
    "170",
    "90",
  ]);
});
