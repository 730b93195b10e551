import { createHash } from "node:crypto";
import { toMinor } from "@receipts/formats/ledger/minor.ts";
import { describe, expect, test } from "vitest";
import { rebuildBalances } from "../audit/rebuild.ts";
import type { Database, Session } from "../store/database.ts";
import { getInt, getText } from "../store/row.ts";
import { tryTransaction } from "../store/try-transaction.ts";
import { ANN, BEA, CAL, GROUP, id, testIdsAndClock } from "../testing/event-fixtures.ts";
import type { TestLedgers } from "../testing/fresh-ledger.ts";
import { appendJournal } from "./append.ts";
import type { JournalDraft } from "./draft.ts";
import { readJournalByKey } from "./stored-journal.ts";

/** Tests that appends are idempotent, keep balances in range, and produce digests that can be recomputed independently. */
export function appendConformance({ fresh }: TestLedgers): void {
  describe("append", () => {
    const idsAndClock = testIdsAndClock("append");

    /** Builds a settlement in which Ann pays Bea. `changes` overrides the defaults. */
    function draft(
      changes: Partial<JournalDraft> & { readonly minor?: bigint } = {},
    ): JournalDraft {
      const { minor = 900n, ...rest } = changes;
      return {
        group: GROUP,
        kind: "SETTLEMENT",
        key: "settlement:7",
        event: id("e7"),
        date: "2026-10-03",
        reverses: null,
        lines: [
          { member: ANN, kind: "SETTLE_PAY", currency: "EUR", amount: toMinor(minor) },
          { member: BEA, kind: "SETTLE_RECEIVE", currency: "EUR", amount: toMinor(-minor) },
        ],
        ...rest,
      };
    }

    const appendDraft = (ledger: Database, journal: JournalDraft) =>
      tryTransaction(ledger, "append", (session) => appendJournal(session, journal, idsAndClock));

    const summarizeTables = (ledger: Database) =>
      ledger.transaction("snapshot", async (session) => {
        const [row] = await session.query(`
      select (select count(*)::integer from journals) as journals,
        (select count(*)::integer from postings) as postings,
        (select coalesce(string_agg(amount_minor::text, ' ' order by member_id, currency), '') from balances)
          as balances`);
        if (row === undefined) throw new Error("no row");
        return `${getInt(row, "journals")} ${getInt(row, "postings")} | ${getText(row, "balances")}`;
      });

    describe("with a key that is already stored", () => {
      test("replays the stored journal if the content is the same", async () => {
        const ledger = await fresh();
        const first = await appendDraft(ledger, draft());
        const second = await appendDraft(ledger, draft());
        expect(first).toMatchObject({ ok: true, value: { replayed: false } });
        expect(second).toEqual({
          ok: true,
          value: { ...(first.ok && first.value), replayed: true },
        });
        expect(await summarizeTables(ledger)).toBe("1 2 | 900 -900");
      });

      test("replays the stored journal even if the event id differs", async () => {
        const ledger = await fresh();
        await appendDraft(ledger, draft());
        expect(await appendDraft(ledger, draft({ event: id("e8") }))).toMatchObject({
          ok: true,
          value: { replayed: true },
        });
      });

      const lines = draft().lines;
      test.each<[string, Partial<JournalDraft> & { minor?: bigint }, string, string]>([
        ["lines[0].amount", { minor: 901n }, "900", "901"],
        ["date", { date: "2026-10-04" }, "2026-10-03", "2026-10-04"],
        ["group", { group: id("91") }, GROUP, id("91")],
        ["kind", { kind: "WRITE_OFF" }, "SETTLEMENT", "WRITE_OFF"],
        [
          "lines[0].member",
          { lines: lines.map((line) => ({ ...line, member: line.member === ANN ? BEA : ANN })) },
          ANN,
          BEA,
        ],
        [
          "lines[0].currency",
          { lines: lines.map((line) => ({ ...line, currency: "USD" })) },
          "EUR",
          "USD",
        ],
        ["lines", { lines: [...lines, ...lines] }, "2", "4"],
      ])(
        "rejects a draft whose %s differs, and writes nothing",
        async (field, changes, stored, offered) => {
          const ledger = await fresh();
          const first = await appendDraft(ledger, draft());
          expect(await appendDraft(ledger, draft(changes))).toEqual({
            ok: false,
            error: {
              code: "conflict",
              key: "settlement:7",
              journal: first.ok ? first.value.journal : "",
              field,
              stored,
              offered,
            },
          });
          expect(await summarizeTables(ledger)).toBe("1 2 | 900 -900");
        },
      );
    });

    test("rejects unbalanced lines and writes nothing", async () => {
      const ledger = await fresh();
      expect(await appendDraft(ledger, draft({ lines: draft().lines.slice(1) }))).toEqual({
        ok: false,
        error: { code: "unbalanced", currency: "EUR", sum: -900n },
      });
      expect(await summarizeTables(ledger)).toBe("0 0 | ");
    });

    test("updates existing balances and creates missing ones, including for a member with several lines", async () => {
      const ledger = await fresh();
      await appendDraft(ledger, draft());
      const expenseLines = [
        { member: ANN, kind: "EXPENSE_PAID", currency: "EUR", amount: toMinor(600n) },
        { member: ANN, kind: "EXPENSE_SHARE", currency: "EUR", amount: toMinor(-200n) },
        { member: BEA, kind: "EXPENSE_SHARE", currency: "EUR", amount: toMinor(-300n) },
        { member: CAL, kind: "EXPENSE_SHARE", currency: "EUR", amount: toMinor(-100n) },
        { member: ANN, kind: "EXPENSE_PAID", currency: "JPY", amount: toMinor(5n) },
        { member: BEA, kind: "EXPENSE_SHARE", currency: "JPY", amount: toMinor(-5n) },
      ] as const;
      await appendDraft(
        ledger,
        draft({ kind: "EXPENSE", key: "expense:8:v1", lines: expenseLines }),
      );
      await appendDraft(
        ledger,
        draft({ kind: "EXPENSE", key: "expense:9:v1", lines: expenseLines }),
      );
      expect(await summarizeTables(ledger)).toBe("3 14 | 1700 10 -1500 -10 -200");
      expect((await rebuildBalances(ledger)).changed).toEqual([]);
    });

    describe("the range of a balance", () => {
      const MAX = 9_223_372_036_854_775_807n;

      test("includes the largest int64 amount, which is stored exactly", async () => {
        const ledger = await fresh();
        expect(await appendDraft(ledger, draft({ minor: MAX }))).toMatchObject({ ok: true });
        expect(await summarizeTables(ledger)).toBe(`1 2 | ${MAX} -${MAX}`);
      });

      test("ends at the largest int64 amount, so one more unit is rejected as an overflow and nothing is written", async () => {
        const ledger = await fresh();
        await appendDraft(ledger, draft({ minor: MAX }));
        expect(await appendDraft(ledger, draft({ key: "settlement:8", minor: 1n }))).toEqual({
          ok: false,
          error: { code: "overflow", member: ANN, currency: "EUR", amount: MAX + 1n },
        });
        expect(await summarizeTables(ledger)).toBe(`1 2 | ${MAX} -${MAX}`);
      });

      test("includes amounts above 2^53 without loss of precision", async () => {
        const ledger = await fresh();
        await appendDraft(ledger, draft({ minor: 9_007_199_254_740_993n }));
        const [stored, missingJournal] = await ledger.transaction("snapshot", async (session) => [
          await readJournalByKey(session, "settlement:7"),
          await readJournalByKey(session, "settlement:8"),
        ]);
        expect(stored?.lines[0]?.amount).toBe(9_007_199_254_740_993n);
        expect(missingJournal).toBeUndefined();
      });
    });

    test("query plans cached while the ledger is empty do not cause sequential scans later", async () => {
      const ledger = await fresh();
      const countSeqScans = (session: Session) =>
        session.query(`
          select relname::text as table, seq_scan as count
          from pg_stat_xact_user_tables
          where schemaname = current_schema() and relname in ('journals', 'postings', 'balances')
          order by relname`);
      const [before, after] = await ledger.transaction("owner", async (session) => {
        // After ANALYZE the planner knows that the tables are empty. Without it, it assumes a few pages.
        await session.script("analyze journals, postings, balances");
        const initialScans = await countSeqScans(session);
        for (const key of ["1", "2", "3"]) {
          await appendJournal(session, draft({ key: `settlement:${key}` }), idsAndClock);
          await session.script("set constraints all immediate; set constraints all deferred");
        }
        return [initialScans, await countSeqScans(session)];
      });
      expect(before).toHaveLength(3);
      expect(after).toEqual(before);
    });

    test("the payload and chain digests can be recomputed from the rows with SHA-256", async () => {
      const ledger = await fresh();
      await appendDraft(ledger, draft());
      await appendDraft(ledger, draft({ key: "settlement:8", event: id("e8"), minor: 5n }));
      const rows = await ledger.transaction("snapshot", (session) =>
        session.query(`
      select journal_id::text as journal, idempotency_key as key, event_id::text as event,
        encode(payload_digest, 'hex') as payload, encode(chain_digest, 'hex') as chain
      from journals order by sequence`),
      );
      let previous = Buffer.alloc(0);
      for (const [index, row] of rows.entries()) {
        const minor = index === 0 ? 900n : 5n;
        const payload = createHash("sha256")
          .update(
            `SETTLEMENT|${GROUP}|2026-10-03|-\n${ANN} SETTLE_PAY EUR ${minor}\n${BEA} SETTLE_RECEIVE EUR ${-minor}`,
          )
          .digest();
        const link = `${getText(row, "journal")}|${index + 1}|${getText(row, "key")}|${getText(row, "event")}|2026-10-03T09:12:00.000Z`;
        const chain = createHash("sha256").update(previous).update(payload).update(link).digest();
        expect(getText(row, "payload")).toBe(payload.toString("hex"));
        expect(getText(row, "chain")).toBe(chain.toString("hex"));
        previous = chain;
      }
      expect(rows).toHaveLength(2);
    });
  });
}
