import type { Event } from "@receipts/formats/ledger/events.ts";
import { describe, expect, test } from "vitest";
import { verifyLedger } from "../audit/verify.ts";
import { formatLedgerProblem } from "../messages/problem-messages.ts";
import type { Database } from "../store/database.ts";
import { getBigInt, getInt, getText } from "../store/row.ts";
import { consumeEvent } from "../testing/consume-event.ts";
import {
  ANN,
  BEA,
  CAL,
  deletion,
  eventsFile,
  expense,
  GROUP,
  id,
  memberAmount,
  settlement,
  settlementReversal,
  testIdsAndClock,
  writeOff,
} from "../testing/event-fixtures.ts";
import type { TestLedgers } from "../testing/fresh-ledger.ts";
import { applyEventsFile } from "./apply.ts";
import { deliverEvent } from "./deliver.ts";
import { recordEvent } from "./record.ts";

/**
 * Tests the outcome of applying events in any order and any number of times. An event that is recorded but cannot be
 * applied is "parked": it is set aside for an operator.
 */
export function applyConformance({ fresh }: TestLedgers): void {
  describe("apply", () => {
    const live = testIdsAndClock("apply");
    const EXPENSE_ID = id("1");
    const SETTLEMENT_ID = id("51");
    const dinner = expense({ event: id("e1"), expense: EXPENSE_ID, minor: 900n });
    const amendedDinner = expense({
      event: id("e2"),
      expense: EXPENSE_ID,
      minor: 1000n,
      version: 2,
    });

    /** Applies events and summarizes each outcome: its idempotency keys without the ids, or the reason for failure. */
    async function applyAndSummarize(
      ledger: Database,
      ...events: readonly Event[]
    ): Promise<readonly string[]> {
      const outcome = await applyEventsFile(ledger, eventsFile(...events), { live });
      if (!outcome.ok) return [outcome.error.code];
      return outcome.value.map((result): string => {
        if (result.tag === "parked") return `parked ${result.reason.code}`;
        if (result.tag === "refused") return `refused ${result.problem.code}`;
        const keys = result.journals.map(
          ({ key, replayed }) => `${key.replace(/[0-9a-f-]{36}/, "…")}${replayed ? " again" : ""}`,
        );
        return keys.join(", ");
      });
    }

    /** Formats the balances, such as `Ann 600 Bea -300 Cal -300`. */
    async function formatBalances(ledger: Database): Promise<string> {
      const names = new Map([
        [ANN, "Ann"],
        [BEA, "Bea"],
        [CAL, "Cal"],
      ]);
      const rows = await ledger.transaction("snapshot", (session) =>
        session.query(
          `select member_id::text as member, amount_minor as amount from balances
       order by currency collate "C", member_id`,
        ),
      );
      return rows
        .map((row) => `${names.get(getText(row, "member"))} ${getBigInt(row, "amount")}`)
        .join(" ");
    }

    const countJournals = async (ledger: Database) => {
      const rows = await ledger.transaction("snapshot", (session) =>
        session.query("select count(*)::integer as journals from journals"),
      );
      return getInt(rows[0] ?? {}, "journals");
    };

    describe("an expense", () => {
      test("is written as one journal", async () => {
        const ledger = await fresh();
        expect(await applyAndSummarize(ledger, dinner)).toEqual(["expense:…:v1"]);
        expect(await formatBalances(ledger)).toBe("Ann 600 Bea -300 Cal -300");
      });

      test("adds a reversal and a new version when it is amended, and nothing when the amendment is repeated", async () => {
        const ledger = await fresh();
        expect(await applyAndSummarize(ledger, dinner, amendedDinner, amendedDinner)).toEqual([
          "expense:…:v1",
          "expense:…:v1:reversal, expense:…:v2",
          "expense:…:v1:reversal again, expense:…:v2 again",
        ]);
        expect(await countJournals(ledger)).toBe(3);
        expect(await formatBalances(ledger)).toBe("Ann 666 Bea -333 Cal -333");
      });

      test("cannot be amended with a version number that another amendment has already used", async () => {
        const ledger = await fresh();
        const competingAmendment = expense({
          event: id("e3"),
          expense: EXPENSE_ID,
          minor: 1200n,
          version: 2,
        });
        expect(await applyAndSummarize(ledger, dinner, amendedDinner, competingAmendment)).toEqual([
          "expense:…:v1",
          "expense:…:v1:reversal, expense:…:v2",
          "refused told_differently",
        ]);
        expect(await formatBalances(ledger)).toBe("Ann 666 Bea -333 Cal -333");
      });

      test("adds a reversal when it is deleted, and nothing when the deletion is repeated", async () => {
        const ledger = await fresh();
        expect(
          await applyAndSummarize(
            ledger,
            dinner,
            deletion(id("e2"), EXPENSE_ID, 1),
            deletion(id("e3"), EXPENSE_ID, 1),
          ),
        ).toEqual(["expense:…:v1", "expense:…:v1:reversal", "expense:…:v1:reversal again"]);
        expect(await formatBalances(ledger)).toBe("Ann 0 Bea 0 Cal 0");
      });

      test.each<[string, readonly Event[], string]>([
        [
          "amended after it was deleted",
          [
            dinner,
            deletion(id("e2"), EXPENSE_ID, 1),
            expense({ event: id("e3"), expense: EXPENSE_ID, minor: 1n, version: 3 }),
          ],
          "deleted_already",
        ],
        [
          "amended at a version it does not have",
          [dinner, expense({ event: id("e3"), expense: EXPENSE_ID, minor: 1n, version: 3 })],
          "version_conflict",
        ],
        [
          "deleted at an old version",
          [dinner, amendedDinner, deletion(id("e3"), EXPENSE_ID, 1)],
          "version_conflict",
        ],
        ["amended before it exists", [amendedDinner], "version_conflict"],
        [
          "recorded again with a different amount",
          [
            dinner,
            { ...dinner, ...expense({ event: id("e9"), expense: EXPENSE_ID, minor: 901n }) },
          ],
          "told_differently",
        ],
        [
          "paid by an unknown member",
          [expense({ event: id("e1"), expense: EXPENSE_ID, minor: 900n, payer: id("77") })],
          "unknown_member",
        ],
        ["in an unknown group", [{ ...dinner, group: id("91") }], "unknown_group"],
        [
          "in an unknown currency",
          [expense({ event: id("e1"), expense: EXPENSE_ID, minor: 900n, currency: "ABC" })],
          "unknown_currency",
        ],
        [
          "with a zero amount",
          [expense({ event: id("e1"), expense: EXPENSE_ID, minor: 0n })],
          "nothing_to_share",
        ],
        [
          "that lists a member twice",
          [expense({ event: id("e1"), expense: EXPENSE_ID, minor: 9n, among: [BEA, BEA] })],
          "member_twice",
        ],
        [
          "whose payers do not cover the total",
          [{ ...dinner, paidBy: [memberAmount(ANN, 800n)] }],
          "payer_sum",
        ],
      ])("%s is rejected, and nothing is written", async (_name, events, code) => {
        const ledger = await fresh();
        const earlierEvents = events.slice(0, -1);
        await applyAndSummarize(ledger, ...earlierEvents);
        const count = await countJournals(ledger);
        expect((await applyAndSummarize(ledger, ...events)).at(-1)).toBe(`refused ${code}`);
        expect(await countJournals(ledger)).toBe(count);
        const [row] = await ledger.transaction("snapshot", (session) =>
          session.query("select count(*)::integer as events from outbox"),
        );
        expect(getInt(row ?? {}, "events")).toBe(earlierEvents.length);
      });

      test("with a negative amount is split like the positive one, and deleting it restores the balances exactly", async () => {
        const ledger = await fresh();
        const refund = expense({ event: id("e2"), expense: id("2"), minor: -100n });
        await applyAndSummarize(ledger, dinner);
        expect(await applyAndSummarize(ledger, refund)).toEqual(["expense:…:v1"]);
        expect(await formatBalances(ledger)).toBe("Ann 534 Bea -267 Cal -267");
        await applyAndSummarize(ledger, deletion(id("e3"), id("2"), 1));
        expect(await formatBalances(ledger)).toBe("Ann 600 Bea -300 Cal -300");
      });
    });

    describe("a settlement", () => {
      test("is cancelled by its reversal, and a repeated reversal adds nothing", async () => {
        const ledger = await fresh();
        const reversal = settlementReversal(id("e3"), SETTLEMENT_ID);
        expect(
          await applyAndSummarize(
            ledger,
            settlement(SETTLEMENT_ID, { event: id("e2"), minor: 300n }),
            reversal,
            reversal,
          ),
        ).toEqual(["settlement:…", "settlement:…:reversal", "settlement:…:reversal again"]);
        expect(await formatBalances(ledger)).toBe("Ann 0 Bea 0");
      });

      test.each<[string, Event, string]>([
        ["reversed before it exists", settlementReversal(id("e2"), SETTLEMENT_ID), "not_there"],
        [
          "with a negative amount",
          settlement(SETTLEMENT_ID, { event: id("e2"), minor: -5n }),
          "not_positive",
        ],
        [
          "from a member to themselves",
          { ...settlement(SETTLEMENT_ID, { event: id("e2"), minor: 5n }), to: BEA } as Event,
          "same_member",
        ],
      ])("%s is rejected", async (_name, event, code) => {
        expect(await applyAndSummarize(await fresh(), event)).toEqual([`refused ${code}`]);
      });
    });

    test("a write-off changes balances like a settlement, but with its own posting kinds", async () => {
      const ledger = await fresh();
      expect(
        await applyAndSummarize(ledger, writeOff(id("61"), { event: id("e1"), minor: 50n })),
      ).toEqual(["write_off:…"]);
      expect(await formatBalances(ledger)).toBe("Ann -50 Bea 50");
      const rows = await ledger.transaction("snapshot", (session) =>
        session.query("select distinct posting_kind as kind from postings order by 1"),
      );
      expect(rows.map((row) => getText(row, "kind"))).toEqual([
        "WRITE_OFF_CREDITOR",
        "WRITE_OFF_DEBTOR",
      ]);
    });

    describe("an expense row and its outbox event", () => {
      const countRows = async (ledger: Database) => {
        const [row] = await ledger.transaction("snapshot", (session) =>
          session.query(`select
        (select count(*)::integer from expense_versions) as versions,
        (select count(*)::integer from outbox) as events`),
        );
        return [getInt(row ?? {}, "versions"), getInt(row ?? {}, "events")];
      };

      test("are written together", async () => {
        const ledger = await fresh();
        await applyEventsFile(ledger, eventsFile(), { live });
        expect(await recordEvent(ledger, dinner)).toEqual({ ok: true, value: "recorded" });
        expect(await countRows(ledger)).toEqual([1, 1]);
        expect(await recordEvent(ledger, dinner)).toEqual({ ok: true, value: "replayed" });
        expect(await recordEvent(ledger, { ...dinner, id: id("e9") })).toEqual({
          ok: true,
          value: "replayed",
        });
        expect(await countRows(ledger)).toEqual([1, 1]);
      });

      test("are both rolled back if the event cannot be written", async () => {
        const ledger = await fresh();
        await applyEventsFile(ledger, eventsFile(), { live });
        await ledger.transaction("owner", (session) =>
          session.script(
            "alter table outbox add constraint outbox_full check (event_type is null)",
          ),
        );
        await expect(recordEvent(ledger, dinner)).rejects.toThrow("outbox_full");
        expect(await countRows(ledger)).toEqual([0, 0]);
      });
    });

    describe("delivery validates every event", () => {
      test("an amendment of an unknown expense is parked, and so are later events for that expense", async () => {
        const ledger = await fresh();
        await applyEventsFile(ledger, eventsFile(), { live });
        const later = deletion(id("e3"), EXPENSE_ID, 2);
        expect(await deliverEvent(ledger, amendedDinner, live)).toMatchObject({
          tag: "parked",
          reason: { code: "predecessor_missing" },
        });
        expect(await deliverEvent(ledger, later, live)).toMatchObject({
          tag: "parked",
          reason: { code: "waits_behind", event: amendedDinner.id },
        });
        const unrelated = expense({ event: id("e4"), expense: id("4"), minor: 5n });
        expect(await deliverEvent(ledger, unrelated, live)).toMatchObject({ tag: "applied" });
        expect((await verifyLedger(ledger)).parkedEvents).toEqual([
          {
            group: GROUP,
            event: amendedDinner.id,
            reason: "predecessor_missing",
            since: "2026-10-03T09:12:00.000Z",
          },
          {
            group: GROUP,
            event: later.id,
            reason: "waits_behind",
            since: "2026-10-03T09:12:00.000Z",
          },
        ]);
      });

      test("an event whose amount would overflow a balance is parked, and writes no journal", async () => {
        const ledger = await fresh();
        const maximal = expense({
          event: id("e1"),
          expense: EXPENSE_ID,
          minor: 9_223_372_036_854_775_807n,
        });
        const overflowing = expense({
          event: id("e2"),
          expense: id("2"),
          minor: 9_223_372_036_854_775_807n,
        });
        expect(await applyAndSummarize(ledger, maximal, overflowing)).toEqual([
          "expense:…:v1",
          "parked overflow",
        ]);
        expect(await countJournals(ledger)).toBe(1);
      });

      test("an amendment of a deleted expense is parked without writing either of its journals", async () => {
        const ledger = await fresh();
        await applyAndSummarize(ledger, dinner, deletion(id("e2"), EXPENSE_ID, 1));
        // Version 1 is already reversed, so version 2 would have nothing to replace.
        expect(await deliverEvent(ledger, { ...amendedDinner, id: id("e5") }, live)).toMatchObject({
          tag: "parked",
          reason: { code: "undone_already" },
        });
        expect(await countJournals(ledger)).toBe(2);
        const otherGroupResult = await ledger.transaction("append", (session) =>
          consumeEvent(session, { ...amendedDinner, id: id("e6"), group: id("91") }, live),
        );
        expect(otherGroupResult).toMatchObject({
          ok: false,
          error: { code: "predecessor_missing" },
        });
      });

      test("a deletion of an already amended version is parked, not treated as a replay of its reversal", async () => {
        const ledger = await fresh();
        await applyAndSummarize(ledger, dinner, amendedDinner);
        expect(await deliverEvent(ledger, deletion(id("e5"), EXPENSE_ID, 1), live)).toMatchObject({
          tag: "parked",
          reason: { code: "undone_already" },
        });
      });
    });

    test("rejects a file that gives an existing group a different name", async () => {
      const ledger = await fresh();
      await applyEventsFile(ledger, eventsFile(), { live });
      const [group] = eventsFile().groups;
      if (group === undefined) throw new Error("the fixture has no group");
      const renamed = { ...eventsFile(), groups: [{ ...group, name: "Another" }] };
      expect(await applyEventsFile(ledger, renamed, { live })).toEqual({
        ok: false,
        error: { code: "renamed", id: GROUP, stored: "Test group", offered: "Another" },
      });
    });

    test("journal ids are deterministic, and do not change when an earlier event is added", async () => {
      const getJournalIds = async (...events: readonly Event[]) => {
        const ledger = await fresh();
        await applyAndSummarize(ledger, ...events);
        const rows = await ledger.transaction("snapshot", (session) =>
          session.query("select journal_id::text as journal from journals order by journal_id"),
        );
        return rows.map((row) => getText(row, "journal"));
      };
      const ids = await getJournalIds(dinner, amendedDinner);
      expect(await getJournalIds(dinner, amendedDinner)).toEqual(ids);
      const earlierEvent = expense({ event: id("e0"), expense: id("2"), minor: 5n });
      expect(await getJournalIds(earlierEvent, dinner, amendedDinner)).toEqual(
        expect.arrayContaining([...ids]),
      );
    });

    test("rejection messages give the size and sign of the difference", () => {
      expect(
        formatLedgerProblem({ code: "payer_sum", sum: 800n, total: 900n, difference: -100n }),
      ).toBe("the payers paid 800 of 900 minor units, off by -100");
      expect(formatLedgerProblem({ code: "unbalanced", currency: "INR", sum: 500n })).toBe(
        "the postings in INR add up to 5.00 INR instead of 0",
      );
    });
  });
}
