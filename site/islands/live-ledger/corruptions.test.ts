import { readFileSync } from "node:fs";
import { openPglite } from "evenly/store/pglite.ts";
import { createTestLedgers } from "evenly/testing/fresh-ledger.ts";
import { reuseLedgers } from "evenly/testing/reused-ledgers.testing.ts";
import { type OpenLedger, wrapDatabase } from "evenly/worker.ts";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Database } from "../../../ledger/store/database.ts";
import { liveLedgerMessages } from "../../i18n/en/live-ledger.ts";
import { describeCorruption } from "./corruption-result.ts";
import {
  type CorruptionName,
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

/** Runs a corruption, and returns what the page says about it. */
async function corrupt(ledger: OpenLedger, name: CorruptionName): Promise<string> {
  const [before = expect.unreachable()] = (await ledger.view("en")).snapshot.groups;
  expect(await ledger.tamper(corruptions[name].sql)).toEqual({ ok: true, rows: [] });
  const { snapshot } = await ledger.view("en");
  const [after = expect.unreachable()] = snapshot.groups;
  return describeCorruption(name, { snapshot, before, after }, liveLedgerMessages.en);
}

const descriptions: Readonly<Record<CorruptionName, RegExp>> = {
  balance: /^Asha’s balance went from \S+ (\w{3}) to \S+ \1\./,
  balances: /^Every balance/,
  amount: /of journal \d+ was doubled/,
  posting: /of journal \d+ was deleted/,
  forged: /^Journal 11 was appended/,
  middle: /^Journal 2 and its postings/,
  moved: /shares of journal \d+/,
  chain: /^Journal 10 .* digest/,
  guard: /trigger .* disabled/,
  grant: /update and delete postings/,
};

test.each(corruptionNames)(
  'the corruption "%s" says what it changed, and fails exactly the expected verification checks',
  async (name) => {
    const { failingChecks, isFixedByRebuild } = corruptions[name];
    const ledger = await createTripLedger();
    expect(await corrupt(ledger, name)).toMatch(descriptions[name]);
    const { schema, scanned, deep, ...basicChecks } = (await ledger.verify()).verification;
    const failedChecks = Object.entries({ ...basicChecks, ...deep }).filter(
      ([, findings]) => Array.isArray(findings) && findings.length > 0,
    );
    expect(failedChecks.map(([check]) => check)).toEqual(failingChecks);
    await ledger.rebuild();
    expect((await ledger.verify()).status === 0).toBe(isFixedByRebuild);
  },
);

test("a corruption whose rows are already gone says that nothing changed", async () => {
  const ledger = await createTripLedger();
  await corrupt(ledger, "balances");
  for (let count = 0; count < 8; count += 1) await corrupt(ledger, "middle");
  for (const name of ["balance", "balances", "middle"] as const)
    expect(await corrupt(ledger, name)).toMatch(/^Nothing changed/);
});

test.for([
  ["the published ledger", 0, "0"],
  ["an expense that one member shares", 1, "1000"],
  ["shares that are smaller than the moved amount", 2, "100"],
  ["a refund", 2, "-5000"],
] as const)(
  "after %s, moved shares pass verification once the event and the hash chain are rewritten",
  async ([, sharerCount, minor]) => {
    const ledger = await createTripLedger();
    const { schema, groups } = JSON.parse(events);
    const among = groups[0].members.slice(0, sharerCount).map(({ id }: { id: string }) => id);
    const id = "00000000-0000-4000-8000-000000000001";
    const expense = {
      ...{ type: "expense.created", id, expense: id, version: 1, group: groups[0].id },
      ...{ at: "2026-10-25T09:00:00.000Z", date: "2026-10-25", title: "Gift" },
      ...{ total: { currency: "JPY", minor }, paidBy: [{ member: among[0], minor }] },
      split: { mode: "equal", among },
    };
    const added = sharerCount === 0 ? [] : [expense];
    expect((await ledger.apply(JSON.stringify({ schema, groups, events: added }))).status).toBe(0);
    expect(await corrupt(ledger, "moved")).toMatch(descriptions.moved);
    expect(await ledger.tamper(concealForgerySql)).toMatchObject({ ok: true });
    expect((await ledger.verify()).status).toBe(0);
  },
);

test("the database rejects every tampering statement, and the ledger still passes verification", async () => {
  const ledger = await createTripLedger();
  for (const name of tamperingNames) {
    const { as, sql, state } = tamperingStatements[name];
    const response = await (as === "owner" ? ledger.tamper(sql) : ledger.asApplication(sql));
    expect(response, name).toMatchObject({ ok: false, sqlstate: state });
  }
  expect((await ledger.verify()).status).toBe(0);
});
