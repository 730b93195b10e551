import type { Event } from "@receipts/formats/ledger/events.ts";
import { countFindings } from "@receipts/formats/ledger/verification.ts";
import { rebuildBalances } from "../audit/rebuild.ts";
import { verifyLedger } from "../audit/verify.ts";
import { getSubjectKey } from "../delivery/event.ts";
import { buildPostings, createsPostings } from "../journal/build-postings.ts";
import type { Database } from "../store/database.ts";
import { getBigInt, getText } from "../store/row.ts";

/** A violated invariant, with its kind and details. */
export type SimulationViolation = {
  readonly kind: "lost" | "doubled" | "verify" | "rebuild" | "waiting" | "balance" | "broken off";
  readonly detail: string;
};

/** Returns the verification findings of a ledger, across all its groups. */
export async function findLedgerViolations(
  database: Database,
): Promise<readonly SimulationViolation[]> {
  const verification = await verifyLedger(database);
  return toViolations(
    "verify",
    countFindings(verification) === 0 ? [] : [JSON.stringify(verification)],
  );
}

/**
 * Checks a group after each of its events was recorded at least once. Returns no violations if every event was applied
 * exactly once, none is awaiting a retry or set aside as failed, and rebuilding the balances changes nothing.
 */
export async function findGroupViolations(
  database: Database,
  group: string,
  events: readonly Event[],
): Promise<readonly SimulationViolation[]> {
  const { changed } = await rebuildBalances(database, group);
  const { keys, balances, waiting } = await database.transaction("snapshot", async (session) => ({
    keys: await session.query(
      "select idempotency_key as key from journals where group_id = $1::uuid",
      [group],
    ),
    balances: await session.query(
      "select member_id::text as member, currency, amount_minor as amount from balances where group_id = $1::uuid",
      [group],
    ),
    waiting: await session.query(
      `select event_id::text as event from waiting_events where group_id = $1::uuid
       union all select event_id::text from parked_events where group_id = $1::uuid`,
      [group],
    ),
  }));
  const actualKeys = keys.map((row) => getText(row, "key"));
  const expectedKeys = events.flatMap(getJournalKeys);
  const sums = new Map(
    balances.map((row) => [
      `${getText(row, "member")} ${getText(row, "currency")}`,
      getBigInt(row, "amount"),
    ]),
  );
  const [actual, expected] = [
    formatBalances(sums),
    formatBalances(computeExpectedBalances(events)),
  ];
  return [
    ...toViolations("lost", multisetDifference(expectedKeys, actualKeys)),
    ...toViolations("doubled", multisetDifference(actualKeys, expectedKeys)),
    ...toViolations(
      "rebuild",
      changed.map(({ member, currency }) => `${member} ${currency}`),
    ),
    ...toViolations(
      "waiting",
      waiting.map((row) => getText(row, "event")),
    ),
    ...toViolations("balance", [
      ...multisetDifference(expected, actual),
      ...multisetDifference(actual, expected),
    ]),
  ];
}

function toViolations(
  kind: SimulationViolation["kind"],
  details: readonly string[],
): readonly SimulationViolation[] {
  return details.map((detail) => ({ kind, detail }));
}

/** Returns the items of `list` that remain after removing one occurrence for each item of `other`. */
function multisetDifference(list: readonly string[], other: readonly string[]): readonly string[] {
  const remaining = [...other];
  return list.filter((each) => {
    const index = remaining.indexOf(each);
    if (index >= 0) remaining.splice(index, 1);
    return index < 0;
  });
}

/** Returns the keys of the journals that an event must produce, whatever faults occurred. */
function getJournalKeys(event: Event): readonly string[] {
  switch (event.type) {
    case "expense.created":
      return [`expense:${event.expense}:v1`];
    case "expense.amended":
      return [
        `expense:${event.expense}:v${event.version - 1}:reversal`,
        `expense:${event.expense}:v${event.version}`,
      ];
    case "expense.deleted":
      return [`expense:${event.expense}:v${event.version}:reversal`];
    case "settlement.recorded":
      return [`settlement:${event.settlement}`];
    case "settlement.reversed":
      return [`settlement:${event.settlement}:reversal`];
    case "write_off.recorded":
      return [`write_off:${event.writeOff}`];
    case "write_off.reversed":
      return [`write_off:${event.writeOff}:reversal`];
    case "exchange.recorded":
      return [`exchange:${event.exchange}`];
    case "exchange.reversed":
      return [`exchange:${event.exchange}:reversal`];
  }
}

/** Computes the expected balances from the last event of each expense, payment, write-off or exchange. */
function computeExpectedBalances(events: readonly Event[]): ReadonlyMap<string, bigint> {
  const lastEventBySubject = new Map(events.map((event) => [getSubjectKey(event), event]));
  const sums = new Map<string, bigint>();
  for (const event of lastEventBySubject.values()) {
    if (!createsPostings(event)) continue;
    const postings = buildPostings(event);
    if (!postings.ok) throw new Error(`${event.id}: ${postings.error.code}`);
    for (const { member, currency, amount } of postings.value) {
      const key = `${member} ${currency}`;
      sums.set(key, (sums.get(key) ?? 0n) + amount);
    }
  }
  return sums;
}

/** Formats the nonzero balances. A balance of 0 is equivalent to no balance. */
function formatBalances(sums: ReadonlyMap<string, bigint>): readonly string[] {
  return [...sums].filter(([, minor]) => minor !== 0n).map(([key, minor]) => `${key} ${minor}`);
}
