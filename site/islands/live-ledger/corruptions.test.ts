import { readFileSync } from "node:fs";
import { openPglite } from "evenly/store/pglite.ts";
import { createTestLedgers } from "evenly/testing/fresh-ledger.ts";
import { reuseLedgers } from "evenly/testing/reused-ledgers.testing.ts";
import { wrapDatabase } from "evenly/worker.ts";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Database } from "../../../ledger/store/database.ts";
import {
  concealForgerySql,
  corruptionNames,
  corruptions,
  tamperingNames,
  tamperingStatements,
} from "./corruptions.ts";

const events = readFileSync("content/demos/ledger/kyoto/events.json", "utf8");

let engine: Database;
const ledgers = reuseLedgers(createTestLedgers(() => engine, "broken"));
beforeAll(async () => {
  engine = await openPglite();
});
afterAll(() => engine.close());

async function createTripLedger() {
  const ledger = wrapDatabase(await ledgers.fresh());
  await ledger.apply(events);
  return ledger;
}

test.each(corruptionNames)(
  'the corruption "%s" of the ledger fails exactly the expected verification checks',
  async (name) => {
    const { sql, failingChecks, isFixedByRebuild } = corruptions[name];
    const ledger = await createTripLedger();
    expect(await ledger.tamper(sql)).toEqual({ ok: true, rows: [] });
    const { schema, scanned, deep, ...basicChecks } = (await ledger.verify()).verification;
    const failedChecks = Object.entries({ ...basicChecks, ...deep }).filter(
      ([, findings]) => Array.isArray(findings) && findings.length > 0,
    );
    expect(failedChecks.map(([check]) => check)).toEqual(failingChecks);
    await ledger.rebuild();
    expect((await ledger.verify()).status === 0).toBe(isFixedByRebuild);
  },
);

test("moved shares pass verification once the event and the hash chain are rewritten", async () => {
  const ledger = await createTripLedger();
  for (const sql of [corruptions.moved.sql, concealForgerySql])
    expect(await ledger.tamper(sql)).toMatchObject({ ok: true });
  expect((await ledger.verify()).status).toBe(0);
});

test("the database rejects every tampering statement, and the ledger still passes verification", async () => {
  const ledger = await createTripLedger();
  for (const name of tamperingNames) {
    const { as, sql, state } = tamperingStatements[name];
    const response = await (as === "owner" ? ledger.tamper(sql) : ledger.asApplication(sql));
    expect(response, name).toMatchObject({ ok: false, sqlstate: state });
  }
  expect((await ledger.verify()).status).toBe(0);
});
