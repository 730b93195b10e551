import type { Event, Events } from "@receipts/formats/ledger/events.ts";
import { MINOR_MAX, toMinor } from "@receipts/formats/ledger/minor.ts";
import { findingCount } from "@receipts/formats/ledger/verification.ts";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { verifyLedger } from "../audit/verify.ts";
import { stampsFor } from "../journal/stamps.ts";
import { seededBits } from "../journal/uuidv7.ts";
import type { Database, Row } from "../store/database.ts";
import type { Ledgers } from "../testing/fresh-ledger.ts";
import { madeUp } from "../testing/simulation.ts";
import { expense, id, story, testStamps } from "../testing/story.ts";
import type { Application } from "./apply.ts";
import { apply, declareGroups } from "./apply.ts";
import { deliver, deliverAll, deliverPatiently } from "./deliver.ts";
import { record, recordAll } from "./record.ts";

const live = testStamps("many");

/** All that a ledger keeps, but for the transactions that wrote it and their clocks. */
const TABLES = {
  balances: "*",
  deliveries: "*",
  expense_versions: "*",
  journals: "*",
  outbox: "event_id, group_id, event_type, payload",
  parked_events: "*",
  postings: "*",
  settlement_reversals: "*",
  settlements: "*",
  waiting_events: "*",
  write_offs: "*",
};

/** Returns the rows of each table as one text, a row a line: that is quicker to fetch and to compare. */
function kept(ledger: Database): Promise<readonly Row[]> {
  const texts = Object.entries(TABLES).map(
    ([table, columns]) => `(
      select string_agg(line, E'\\n' order by line collate "C")
      from (select kept::text as line from (select ${columns} from ${table}) as kept) as lines
    ) as ${table}`,
  );
  return ledger.transaction("owner", (session) => session.query(`select ${texts.join()}`));
}

/** What happened to some groups, with what messengers do to it: lost, told twice, out of order, too much. */
function stream(seed: number): Events {
  const bits = seededBits(`stream ${seed}`);
  const below = (count: number) => Number(bits(16)) % count;
  const histories = Array.from({ length: 3 }, () => madeUp(bits));
  const events = histories
    .flatMap(({ facts }) => facts)
    .flatMap((event): readonly Event[] => {
      switch (below(12)) {
        case 0:
          return [];
        case 1:
          return [event, { ...event, id: event.id.replace(/.$/, "0") }];
        case 2:
          return "total" in event
            ? [
                {
                  ...event,
                  ...allOf(event.paidBy[0]?.member ?? "", MINOR_MAX),
                  total: { ...event.total, minor: MINOR_MAX },
                } as Event,
              ]
            : [event, event];
        default:
          return [event];
      }
    });
  for (let swaps = below(4); swaps > 0; swaps -= 1) {
    const at = below(Math.max(1, events.length - 1));
    events.splice(at, 0, ...events.splice(at + 1, 1));
  }
  const groups = histories.flatMap(({ events: { groups: own } }) => own);
  return { schema: "evenly.events/1", replay: { seed: "law" }, groups, events };
}

function allOf(member: string, minor: bigint) {
  const amounts = [{ member, minor: toMinor(minor) }];
  return { paidBy: amounts, split: { mode: "exact" as const, amounts } };
}

/** As `apply` says it, one event after the other, each in transactions of its own. */
async function oneByOne(ledger: Database, events: Events): Promise<readonly Application[]> {
  await declareGroups(ledger, events.groups);
  const stamps = stampsFor(events, live);
  const applications: Application[] = [];
  for (const event of events.events) {
    const recorded = await record(ledger, event);
    applications.push(
      recorded.ok
        ? { event, ...(await deliver(ledger, event, stamps(event))) }
        : { event, tag: "refused", problem: recorded.problem },
    );
  }
  return applications;
}

/** Many at once must be no other than one by one. */
export function manyConformance({ fresh }: Ledgers): void {
  describe("many events at once", () => {
    test("law: applying a file comes to the same as telling its events one by one", async () => {
      // Streams share nothing, so they can share the ledgers.
      const [many, single] = [await fresh(), await fresh()];
      await fc.assert(
        fc.asyncProperty(fc.nat(), async (seed) => {
          const events = stream(seed);
          const applied = await apply(many, events, { live });
          expect(applied).toEqual({ ok: true, value: await oneByOne(single, events) });
          expect(await kept(many)).toEqual(await kept(single));
        }),
        { numRuns: 8, endOnFailure: true },
      );
    });

    test("a file may name members that only an earlier file declared, across several batches", async () => {
      const ledger = await fresh();
      await apply(ledger, story(), { live });
      const file = story(
        ...Array.from({ length: 251 }, (_, at) =>
          expense({ event: id(`e${at}`), expense: id(`${at}`), minor: 900n }),
        ),
      );
      const groups = file.groups.map((group) => ({ ...group, members: group.members.slice(0, 1) }));
      expect(await apply(ledger, { ...file, groups }, { live })).toMatchObject({
        value: file.events.map((event) => ({ event, tag: "applied" })),
      });
    });

    test("law: so does handing over, with patience", async () => {
      // Streams share nothing, so they can share the ledgers.
      const [many, single] = [await fresh(), await fresh()];
      await fc.assert(
        fc.asyncProperty(fc.nat(), async (seed) => {
          const events = stream(seed);
          for (const ledger of [many, single]) await declareGroups(ledger, events.groups);
          const handing = { stampsFor: stampsFor(events, live), patience: 1000 };
          const alone: unknown[] = [];
          for (const event of events.events) {
            alone.push(
              await deliverPatiently(single, event, handing.stampsFor(event), handing.patience),
            );
          }
          expect(await deliverAll(many, events.events, handing)).toEqual(alone);
          expect(await kept(many)).toEqual(await kept(single));
        }),
        { numRuns: 8, endOnFailure: true },
      );
    });

    test("an amount that no balance can hold is parked alone", async () => {
      const ledger = await fresh();
      const suppers = Array.from({ length: 40 }, (_, at) => {
        const minor = [7, 23, 31].includes(at) ? MINOR_MAX : 300n;
        const tail = `${100 + at}`;
        return expense({ event: id(`e${tail}`), expense: id(tail), minor });
      });
      const applied = await apply(ledger, story(...suppers), { live });
      const parked = applied.ok ? applied.value.filter(({ tag }) => tag === "parked") : [];
      expect(parked.map(({ event }) => event.id)).toEqual([id("e123"), id("e131")]);
      expect((await verifyLedger(ledger)).parkedEvents).toHaveLength(2);
    });

    test("what breaks off in the middle leaves nothing of its transaction, and comes whole again", async () => {
      const ledger = await fresh();
      await apply(ledger, story(), { live });
      const suppers = Array.from({ length: 30 }, (_, at) =>
        expense({ event: id(`e${100 + at}`), expense: id(`${100 + at}`), minor: 300n }),
      );
      let statements = 0;
      const breaking: Database = {
        ...ledger,
        transaction: (mode, work) =>
          ledger.transaction(mode, (session) =>
            work({
              ...session,
              query: async (sql, parameters) => {
                statements += 1;
                if (sql.includes("insert into deliveries")) throw new Error("the line broke");
                return session.query(sql, parameters);
              },
            }),
          ),
      };
      const before = await kept(ledger);
      await expect(apply(breaking, story(...suppers), { live })).rejects.toThrow("the line broke");
      expect(statements).toBeGreaterThan(3);
      expect(await kept(ledger)).toEqual(before);

      const applied = await apply(ledger, story(...suppers), { live });
      expect(applied.ok && applied.value.every(({ tag }) => tag === "applied")).toBe(true);
      expect(findingCount(await verifyLedger(ledger))).toBe(0);
    });

    test("events of one group are handed over as they were told, whatever their ids", async () => {
      const ledger = await fresh();
      await apply(ledger, story(), { live });
      const tails = ["e5", "e6", "e2", "e9", "e1"];
      const told = tails.map((tail) => expense({ event: id(tail), expense: id(tail), minor: 3n }));
      expect((await recordAll(ledger, told)).every(({ ok }) => ok)).toBe(true);
      const rows = await ledger.transaction("snapshot", (session) =>
        session.query(
          "select event_id::text as event from outbox order by epoch, inserted_xid, event_id",
        ),
      );
      expect(rows.map((row) => row["event"])).toEqual(tails.map(id));
    });
  });
}
