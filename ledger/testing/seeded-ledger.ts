import type { DeepFindings, Verification } from "@receipts/formats/ledger/verification.ts";
import { applyEventsFile } from "../delivery/apply.ts";
import type { Database } from "../store/database.ts";
import { getText } from "../store/row.ts";
import {
  eventsFile,
  expense,
  id,
  settlement,
  settlementReversal,
  testIdsAndClock,
} from "./event-fixtures.ts";
import type { TestLedgers } from "./fresh-ledger.ts";

/** The idempotency keys of the two versions of the seeded ledger's first expense. */
export const V1 = `expense:${id("1")}:v1`;
export const V2 = `expense:${id("1")}:v2`;

/**
 * Creates a ledger with six journals in two currencies: an amended expense, a second expense and a reversed
 * settlement.
 */
export async function createSeededLedger(ledgers: TestLedgers): Promise<Database> {
  const ledger = await ledgers.fresh();
  const outcome = await applyEventsFile(
    ledger,
    eventsFile(
      expense({ event: id("e1"), expense: id("1"), minor: 900n }),
      expense({ event: id("e2"), expense: id("1"), minor: 1000n, version: 2 }),
      expense({ event: id("e3"), expense: id("2"), minor: 500n, currency: "JPY" }),
      settlement(id("51"), { event: id("e4"), minor: 100n }),
      settlementReversal(id("e5"), id("51")),
    ),
    { live: testIdsAndClock("verify") },
  );
  if (!outcome.ok || outcome.value.some(({ tag }) => tag !== "applied"))
    throw new Error("a seed event was not applied");
  return ledger;
}

/** Returns the id of the journal with this key. */
export async function getJournalId(ledger: Database, key: string): Promise<string> {
  const [row] = await ledger.transaction("snapshot", (session) =>
    session.query("select journal_id::text as journal from journals where idempotency_key = $1", [
      key,
    ]),
  );
  return getText(row ?? {}, "journal");
}

/** Runs statements as the owner of the tables, who can disable the triggers that guard them. */
export function tamper(ledger: Database, sql: string): Promise<void> {
  return ledger.transaction("owner", (session) => session.script(sql));
}

/**
 * Returns the non-empty lists of problems in a verification report. Throws if the report includes a comparison with
 * externally stored chain heads (`anchor`).
 */
export function getNonEmptyFindings({
  schema,
  scanned,
  deep,
  anchor,
  ...basicChecks
}: Verification): Partial<Omit<Verification, "anchor"> & DeepFindings> {
  if (schema !== "evenly.verification/1" || anchor !== undefined) {
    throw new Error(`expected evenly.verification/1 without an anchor, got ${schema}`);
  }
  return Object.fromEntries(
    Object.entries({ ...basicChecks, ...deep }).filter(([, items]) => items.length > 0),
  );
}
