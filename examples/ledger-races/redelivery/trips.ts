import { setTimeout } from "node:timers/promises";
import {
  type ExpenseAmended,
  type ExpenseCreated,
  eventSchema,
  type Group,
} from "@receipts/formats/ledger/events.ts";
import type {
  RedeliveryAction,
  RedeliveryLedger,
  RedeliverySender,
} from "@receipts/formats/site/redelivery.ts";
import { declareGroups } from "../../../ledger/delivery/apply.ts";
import { dropParked, listParked, retryParked } from "../../../ledger/delivery/parked.ts";
import { DEFAULT_RETRY_MS, relayRound } from "../../../ledger/delivery/relay.ts";
import { createIdsAndClock } from "../../../ledger/journal/ids-and-clock.ts";
import { seededBits } from "../../../ledger/journal/uuidv7.ts";
import type { Database } from "../../../ledger/store/database.ts";
import { getInt, getOnlyRow, getText } from "../../../ledger/store/row.ts";

export type Story = {
  readonly group: Group;
  readonly bill: ExpenseCreated;
  readonly correction: ExpenseAmended;
};

/** Performs some actions in a new group, with the relay after each, and returns the resulting ledger. */
export type PlayTrip = (
  sender: RedeliverySender,
  actions: readonly RedeliveryAction[],
) => Promise<RedeliveryLedger>;

/** The ledger is append-only, so `createStory` must give each trip IDs of its own. */
export function createTripPlayer(
  database: Database,
  createStory: (trip: number) => Story,
): PlayTrip {
  let trips = 0;
  let now = Date.parse(createStory(0).correction.at);
  const idsAndClock = createIdsAndClock(() => now, seededBits("redelivery"));
  const relay = () => relayRound(database, { idsAndClock });
  const send = async (event: ExpenseCreated | ExpenseAmended) => {
    await insertEvent(database, event);
    // Autovacuum can hold the watermark back for a moment.
    while ((await relay()).read === 0) await setTimeout(10);
  };
  const wait = async () => {
    now += DEFAULT_RETRY_MS;
    await relay();
  };
  const retry = async () => {
    const [parked] = await listParked(database);
    if (parked) await retryParked(database, parked.event, idsAndClock);
    await relay();
  };
  return async (sender, actions) => {
    const { group, bill, correction } = createStory(trips++);
    await declareGroups(database, [group]);
    for (const [at, action] of actions.entries()) {
      const copy = actions.slice(0, at).filter((each) => each === action).length;
      // Each copy needs its own event ID, which is the outbox's primary key.
      const renew = (id: string) => (copy === 0 ? id : `f${copy}${id.slice(2)}`);
      const expense = sender === "newId" ? renew(bill.expense) : bill.expense;
      const perform = {
        bill: () => send({ ...bill, id: renew(bill.id), expense }),
        correction: () => send({ ...correction, id: renew(correction.id) }),
        wait,
        retry,
      };
      await perform[action]();
    }
    const ledger = await readLedger(database, group, bill.expense);
    await wait();
    for (const { event } of await listParked(database))
      await dropParked(database, event, { because: "the trip has ended", now: idsAndClock.now() });
    return ledger;
  };
}

/** Inserts an event as another system does. `record` would refuse an early correction. */
async function insertEvent(
  database: Database,
  event: ExpenseCreated | ExpenseAmended,
): Promise<void> {
  await database.transaction("append", (session) =>
    session.query(
      "insert into outbox (event_id, group_id, event_type, payload) values ($1::uuid, $2::uuid, $3, $4::text::jsonb)",
      [event.id, event.group, event.type, JSON.stringify(eventSchema.encode(event))],
    ),
  );
}

function readLedger(
  database: Database,
  { members }: Group,
  billId: string,
): Promise<RedeliveryLedger> {
  const member = [members[0]?.id ?? null];
  return database.transaction("snapshot", async (session) => {
    const journals = await session.query(
      `select idempotency_key as key, amount_minor::text as share
       from journals join postings using (journal_id) where member_id = $1::uuid order by sequence`,
      member,
    );
    const totals = getOnlyRow(
      await session.query(
        `select (select coalesce(sum(amount_minor), 0)::text from balances where member_id = $1::uuid) as balance,
           (select count(*)::int from waiting_events) as waiting, (select count(*)::int from parked_events) as parked`,
        member,
      ),
    );
    return {
      journals: journals.map((row) => ({
        key: getText(row, "key").replace(/[\da-f-]{36}/, (id) => (id === billId ? "A" : "B")),
        share: getText(row, "share"),
      })),
      balance: getText(totals, "balance"),
      waiting: getInt(totals, "waiting"),
      parked: getInt(totals, "parked"),
    };
  });
}
