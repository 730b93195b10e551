import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { expectNoRace } from "yichus/race";

// The test file for `bun test` and `deno test`.

const test = globalThis.Deno?.test ?? (await import("bun:test")).test;

const schema = "create table accounts as select 100 as balance";
const race = (call) => expectNoRace({ schema, calls: { ana: call, ben: call } });

async function deposit(pool) {
  const { rows } = await pool.query("select balance from accounts");
  await sleep(1);
  await pool.query("update accounts set balance = $1", [rows[0].balance + 10]);
}

test("a lost update fails, and the report has its line", () =>
  assert.rejects(race(deposit), /4 of 6 interleavings.*races\.test\.mjs:\d+/s));

test("its fix passes", async () => {
  const { orders } = await race((pool) => pool.query("update accounts set balance = balance + 10"));
  process.stdout.write(`${orders} interleavings pass, beside ${readdirSync(process.env.TMPDIR)}\n`);
});
