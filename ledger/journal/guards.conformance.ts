import { beforeAll, describe, expect, test } from "vitest";
import { APPEND_ONLY_TABLES } from "../audit/verify-guards.ts";
import { applyEventsFile } from "../delivery/apply.ts";
import type { Database } from "../store/database.ts";
import {
  ANN,
  BEA,
  eventsFile,
  expense,
  GROUP,
  id,
  testIdsAndClock,
} from "../testing/event-fixtures.ts";
import type { TestLedgers } from "../testing/fresh-ledger.ts";
import { tryScript } from "../testing/try-script.ts";
import { buildPostings, validateLines } from "./build-postings.ts";

/**
 * Tests the three layers that keep journals balanced and immutable: validation in code, database constraints, and
 * append-only triggers with privileges. Each layer must reject violations.
 */
export function guardsConformance({ fresh }: TestLedgers): void {
  describe("ledger guards", () => {
    /** Returns SQL that inserts a journal row directly, bypassing this program. It declares two lines by default. */
    function insertJournalSql(journal: string, { lines = 2, sequence = 1 } = {}): string {
      return `
    insert into journals (
      journal_id, group_id, sequence, kind, idempotency_key, event_id, event_date, recorded_at,
      line_count, payload_digest, chain_digest
    ) values (
      '${journal}', '${GROUP}', ${sequence}, 'SETTLEMENT', 'settlement:${journal}', '${journal}',
      '2026-10-03', '2026-10-03 09:12:00+00', ${lines}, sha256('x'), sha256('x')
    );`;
    }

    type RawLine = {
      readonly amount: string;
      readonly currency?: string;
      readonly lines?: number;
      readonly group?: string;
    };

    function insertPostingSql(journal: string, line: number, raw: RawLine): string {
      const { amount, currency = "EUR", lines = 2, group = GROUP } = raw;
      return `
    insert into postings (
      journal_id, line, line_count, group_id, member_id, currency, posting_kind, amount_minor
    ) values (
      '${journal}', ${line}, ${lines}, '${group}', '${line % 2 === 0 ? ANN : BEA}', '${currency}',
      'SETTLE_PAY', ${amount}
    );`;
    }

    const JOURNAL_ID = id("f1");
    const balancedJournalSql = `${insertJournalSql(JOURNAL_ID)}
  ${insertPostingSql(JOURNAL_ID, 1, { amount: "5" })} ${insertPostingSql(JOURNAL_ID, 2, { amount: "-5" })}`;

    describe("validation in application code", () => {
      const line = { kind: "SETTLE_PAY", currency: "EUR", amount: 5n } as const;

      test.each([
        [[], "no_lines"],
        [[5n], "unbalanced"],
        [[5n, -4n], "unbalanced"],
        [[5n, -5n], undefined],
        [[2n ** 63n, -(2n ** 63n)], "out_of_range"],
      ])("amounts %s -> %s", (amounts, expected) => {
        // Bypass the type checker, as a bug in our code might.
        const lines = amounts.map((amount) => ({ ...line, member: ANN, amount }) as never);
        expect(validateLines(lines)?.code).toBe(expected);
      });

      test("+5 of one currency and -5 of another do not cancel out", () => {
        const lines = [
          { ...line, member: ANN, currency: "USD" },
          { ...line, member: BEA, currency: "EUR", amount: -5n },
        ] as never;
        expect(validateLines(lines)).toEqual({ code: "unbalanced", currency: "USD", sum: 5n });
      });

      test("an event whose payments do not sum to its total is rejected before any transaction", () => {
        const expenseEvent = expense({ event: id("e1"), expense: id("1"), minor: 900n });
        const built = buildPostings({
          ...expenseEvent,
          total: { ...expenseEvent.total, minor: 901n as never },
        });
        expect(built).toEqual({
          ok: false,
          error: { code: "payer_sum", sum: 900n, total: 901n, difference: -1n },
        });
      });
    });

    describe("database constraints on raw SQL writes", () => {
      let ledger: Database;
      beforeAll(async () => {
        ledger = await fresh();
      });

      test.each([
        [
          "lines that do not sum to zero",
          `${insertJournalSql(JOURNAL_ID)} ${insertPostingSql(JOURNAL_ID, 1, { amount: "5" })} ${insertPostingSql(JOURNAL_ID, 2, { amount: "-4" })}`,
          `23514 journal ${JOURNAL_ID} does not cancel out: EUR 1`,
        ],
        [
          "+5 USD and -5 EUR",
          `${insertJournalSql(JOURNAL_ID)} ${insertPostingSql(JOURNAL_ID, 1, { amount: "5", currency: "USD" })}
       ${insertPostingSql(JOURNAL_ID, 2, { amount: "-5" })}`,
          `23514 journal ${JOURNAL_ID} does not cancel out: EUR -5, USD 5`,
        ],
        [
          "fewer lines than declared",
          `${insertJournalSql(JOURNAL_ID, { lines: 3 })} ${insertPostingSql(JOURNAL_ID, 1, { amount: "5", lines: 3 })}
       ${insertPostingSql(JOURNAL_ID, 2, { amount: "-5", lines: 3 })}`,
          `23514 journal ${JOURNAL_ID} declares 3 lines and has 2`,
        ],
        [
          "a journal without lines",
          insertJournalSql(JOURNAL_ID),
          `23514 journal ${JOURNAL_ID} declares 2 lines and has 0`,
        ],
        [
          "a journal whose lines were rolled back to a savepoint",
          `${insertJournalSql(JOURNAL_ID)} savepoint before_lines;
       ${insertPostingSql(JOURNAL_ID, 1, { amount: "5" })} ${insertPostingSql(JOURNAL_ID, 2, { amount: "-5" })}
       rollback to before_lines;`,
          `23514 journal ${JOURNAL_ID} declares 2 lines and has 0`,
        ],
        [
          "a journal that is checked immediately, before it has lines",
          `set constraints all immediate; ${insertJournalSql(JOURNAL_ID)}`,
          `23514 journal ${JOURNAL_ID} declares 2 lines and has 0`,
        ],
        [
          "the lowest int64 amount, which cannot be negated",
          `${insertJournalSql(JOURNAL_ID)}
      ${insertPostingSql(JOURNAL_ID, 1, { amount: "-9223372036854775808" })}`,
          '23514 value for domain posting_amount violates check constraint "postings_amount"',
        ],
        [
          "an amount of zero",
          `${insertJournalSql(JOURNAL_ID)} ${insertPostingSql(JOURNAL_ID, 1, { amount: "0" })}`,
          '23514 value for domain posting_amount violates check constraint "postings_amount"',
        ],
        [
          "a day that does not exist",
          insertJournalSql(JOURNAL_ID).replace("2026-10-03'", "2026-02-30'"),
          "22008 date field value out of range: 2026-02-30",
        ],
        [
          "a line in another group",
          `${insertJournalSql(JOURNAL_ID)} ${insertPostingSql(JOURNAL_ID, 1, { amount: "5", group: id("91") })}`,
          "23503 postings_of_a_journal: no journal of its group has as many lines as a posting says",
        ],
      ])("reject %s", async (_name, sql, errorText) => {
        expect(await tryScript(ledger, "append", sql)).toBe(errorText);
      });

      test("accept a balanced journal in one currency or in two", async () => {
        expect(await tryScript(ledger, "append", balancedJournalSql)).toBe("ok");
        const SECOND_JOURNAL_ID = id("f2");
        const exchange = [
          { amount: "5", currency: "USD", lines: 4 },
          { amount: "-5", currency: "USD", lines: 4 },
          { amount: "460", lines: 4 },
          { amount: "-460", lines: 4 },
        ].map((raw, index) => insertPostingSql(SECOND_JOURNAL_ID, index + 1, raw));
        const rows =
          insertJournalSql(SECOND_JOURNAL_ID, { lines: 4, sequence: 2 }) + exchange.join("");
        expect(await tryScript(ledger, "append", rows)).toBe("ok");
      });

      test.each([
        [
          "third line that declares two lines",
          insertPostingSql(JOURNAL_ID, 3, { amount: "5" }),
          "23514",
          "postings_line",
        ],
        [
          "line with a duplicate number",
          insertPostingSql(JOURNAL_ID, 2, { amount: "5" }),
          "23505",
          "postings_pkey",
        ],
        [
          "third line that declares three lines",
          insertPostingSql(JOURNAL_ID, 3, { amount: "5", lines: 3 }),
          "23503",
          "postings_of_a_journal",
        ],
      ])(
        "reject adding a %s to a journal that is already committed",
        async (_name, sql, state, constraint) => {
          const errorText = await tryScript(ledger, "append", sql);
          expect(errorText).toContain(state);
          expect(errorText).toContain(constraint);
        },
      );
    });

    test("a non-deferred completeness trigger would reject a valid journal at its first posting", async () => {
      const ledger = await fresh();
      const immediateTriggerSql = `
    drop trigger journals_sealed on journals;
    create constraint trigger postings_sealed after insert on postings
      for each row execute function refuse_unsealed_journal();`;
      expect(await tryScript(ledger, "owner", immediateTriggerSql)).toBe("ok");
      let linesWritten = 0;
      const work = ledger.transaction("append", async (session) => {
        await session.script(insertJournalSql(JOURNAL_ID));
        await session.script(insertPostingSql(JOURNAL_ID, 1, { amount: "5" }));
        linesWritten += 1;
        await session.script(insertPostingSql(JOURNAL_ID, 2, { amount: "-5" }));
      });
      await expect(work).rejects.toThrow(`journal ${JOURNAL_ID} declares 2 lines and has 1`);
      expect(linesWritten).toBe(0);
    });

    describe("append-only triggers and privileges", () => {
      let ledger: Database;
      beforeAll(async () => {
        ledger = await fresh();
        const events = eventsFile(expense({ event: id("e1"), expense: id("1"), minor: 900n }));
        await applyEventsFile(ledger, events, { live: testIdsAndClock("guards") });
      });

      const buildModifyingStatements = (table: string) => [
        `update ${table} set ${pickColumn(table)} = ${pickColumn(table)}`,
        `delete from ${table}`,
        `truncate ${table} cascade`,
      ];
      const pickColumn = (table: string) =>
        ({ currencies: "code", journals: "journal_id", postings: "line", relay_epochs: "reason" })[
          table
        ] ?? "event_id";
      const tables = APPEND_ONLY_TABLES.filter((table) => table !== "expenses");

      test.each(tables.flatMap(buildModifyingStatements))(
        "deny the application: %s",
        async (sql) => {
          expect(await tryScript(ledger, "append", sql)).toMatch(/^42501 permission denied/);
        },
      );

      test.each(tables.flatMap(buildModifyingStatements))("deny the owner: %s", async (sql) => {
        expect(await tryScript(ledger, "owner", sql)).toMatch(/^LG001 .* is append-only/);
        // Replica mode disables ordinary triggers, but not these.
        const replicaModeSql = `set local session_replication_role = replica; ${sql}`;
        expect(await tryScript(ledger, "owner", replicaModeSql)).toMatch(
          /^LG001 .* is append-only/,
        );
      });

      test.each([
        "alter table postings disable trigger postings_append_only",
        "alter table journals disable trigger journals_sealed",
        "drop trigger postings_append_only on postings",
        "drop table postings cascade",
        "select * from journals for update",
        "create table mine (id integer)",
        "insert into relay_epochs values (2, 'mine')",
        "insert into balances select group_id, member_id, currency, amount_minor, last_journal_id from balances on conflict (group_id, member_id, currency) do update set amount_minor = 0; insert into postings select * from postings on conflict (journal_id, line) do update set amount_minor = 1",
        "set local session_replication_role = replica",
      ])("stop the application from bypassing them with: %s", async (sql) => {
        expect(await tryScript(ledger, "append", sql)).toMatch(/^42501/);
      });
    });
  });
}
