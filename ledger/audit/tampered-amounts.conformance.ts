import { toMinor } from "@receipts/formats/ledger/minor.ts";
import { describe, expect, test } from "vitest";
import { appendAll } from "../journal/append-all.ts";
import { ANN, BEA, CAL, GROUP, id, testIdsAndClock } from "../testing/event-fixtures.ts";
import type { TestLedgers } from "../testing/fresh-ledger.ts";
import {
  createSeededLedger,
  getJournalId,
  getNonEmptyFindings,
  tamper,
  V1,
  V2,
} from "../testing/seeded-ledger.ts";
import { verifyLedger } from "./verify.ts";

/** Tests the detection of unbalanced journals, and of balances that differ from their postings. */
export function tamperedAmountsConformance(ledgers: TestLedgers): void {
  describe("verify and rebuild", () => {
    describe("verifyLedger on a ledger with tampered amounts", () => {
      test("detects a journal that sums to zero only across currencies", async () => {
        const ledger = await createSeededLedger(ledgers);
        await tamper(
          ledger,
          forgeJournalSql(`('${id("f1")}', 1, 2, '${GROUP}', '${ANN}', 'EUR', 'SETTLE_PAY', 500),
              ('${id("f1")}', 2, 2, '${GROUP}', '${BEA}', 'JPY', 'SETTLE_RECEIVE', -500)`),
        );
        expect(getNonEmptyFindings(await verifyLedger(ledger))).toEqual({
          unbalancedJournals: [
            { group: GROUP, journal: id("f1"), currency: "EUR", sum: 500n },
            { group: GROUP, journal: id("f1"), currency: "JPY", sum: -500n },
          ],
          unbalancedGroups: [
            { group: GROUP, currency: "EUR", sum: 500n },
            { group: GROUP, currency: "JPY", sum: -500n },
          ],
          driftedBalances: [
            { group: GROUP, member: ANN, currency: "EUR", projected: 666n, computed: 1166n },
            { group: GROUP, member: BEA, currency: "JPY", projected: -167n, computed: -667n },
          ],
          brokenChains: [{ group: GROUP, journal: id("f1"), problem: "payload" }],
          mismatchedJournals: [
            { group: GROUP, journal: id("f1"), event: id("e5"), problem: "invalid_event" },
          ],
        });
      });

      test("detects two unbalanced journals that cancel each other out", async () => {
        const ledger = await createSeededLedger(ledgers);
        const secondForgery =
          forgeJournalSql(`('${id("f2")}', 1, 2, '${GROUP}', '${ANN}', 'EUR', 'SETTLE_PAY', -5),
              ('${id("f2")}', 2, 2, '${GROUP}', '${ANN}', 'EUR', 'SETTLE_PAY', 4)`)
            .replace(`'${id("f1")}', '${GROUP}', 7`, `'${id("f2")}', '${GROUP}', 8`)
            .replace(id("52"), id("53"));
        await tamper(
          ledger,
          forgeJournalSql(`('${id("f1")}', 1, 2, '${GROUP}', '${ANN}', 'EUR', 'SETTLE_PAY', 5),
              ('${id("f1")}', 2, 2, '${GROUP}', '${ANN}', 'EUR', 'SETTLE_PAY', -4)`) +
            secondForgery,
        );
        expect(getNonEmptyFindings(await verifyLedger(ledger))).toEqual({
          unbalancedJournals: [
            { group: GROUP, journal: id("f1"), currency: "EUR", sum: 1n },
            { group: GROUP, journal: id("f2"), currency: "EUR", sum: -1n },
          ],
          brokenChains: [{ group: GROUP, journal: id("f1"), problem: "payload" }],
          mismatchedJournals: [
            { group: GROUP, journal: id("f1"), event: id("e5"), problem: "invalid_event" },
            { group: GROUP, journal: id("f2"), event: id("e5"), problem: "invalid_event" },
          ],
          misstampedBalances: [
            {
              group: GROUP,
              member: ANN,
              currency: "EUR",
              projected: await getJournalId(ledger, `settlement:${id("51")}:reversal`),
              computed: id("f2"),
            },
          ],
        });
      });

      test("detects a wrong, a missing and an extra balance row", async () => {
        const ledger = await createSeededLedger(ledgers);
        await tamper(
          ledger,
          `update balances set amount_minor = 700 where member_id = '${ANN}' and currency = 'EUR';
       delete from balances where member_id = '${CAL}' and currency = 'JPY';
       insert into balances values ('${GROUP}', '${id("d")}', 'USD', 0, '${id("f9")}');`,
        );
        expect(getNonEmptyFindings(await verifyLedger(ledger))).toEqual({
          driftedBalances: [
            { group: GROUP, member: ANN, currency: "EUR", projected: 700n, computed: 666n },
            { group: GROUP, member: CAL, currency: "JPY", projected: null, computed: -166n },
            { group: GROUP, member: id("d"), currency: "USD", projected: 0n, computed: null },
          ],
        });
      });

      test("detects a balance with the wrong last_journal_id", async () => {
        const ledger = await createSeededLedger(ledgers);
        const [wrongJournal, expectedJournal] = [
          await getJournalId(ledger, V1),
          await getJournalId(ledger, V2),
        ];
        await tamper(
          ledger,
          `update balances set last_journal_id = '${wrongJournal}'
       where member_id = '${CAL}' and currency = 'EUR'`,
        );
        expect(getNonEmptyFindings(await verifyLedger(ledger))).toEqual({
          misstampedBalances: [
            {
              group: GROUP,
              member: CAL,
              currency: "EUR",
              projected: wrongJournal,
              computed: expectedJournal,
            },
          ],
        });
      });

      test("detects an amount moved between members, even if the balances were adjusted to match", async () => {
        const ledger = await createSeededLedger(ledgers);
        const changedJournal = await getJournalId(ledger, V2);
        await tamper(
          ledger,
          `alter table postings disable trigger postings_append_only;
       update postings set amount_minor = amount_minor + case when member_id = '${BEA}' then 100 else -100 end
       where journal_id = '${changedJournal}' and posting_kind = 'EXPENSE_SHARE' and member_id <> '${ANN}';
       update balances set amount_minor = amount_minor + case when member_id = '${BEA}' then 100 else -100 end
       where currency = 'EUR' and member_id <> '${ANN}';
       alter table postings enable always trigger postings_append_only;`,
        );
        expect(getNonEmptyFindings(await verifyLedger(ledger))).toEqual({
          brokenChains: [{ group: GROUP, journal: changedJournal, problem: "payload" }],
          mismatchedJournals: [
            { group: GROUP, journal: changedJournal, event: id("e2"), problem: "postings" },
          ],
        });
      });

      test("reports each of 400 unbalanced journals when the postings are scanned in chunks", async () => {
        const ledger = await ledgers.fresh();
        const drafts = Array.from({ length: 400 }, (_, index) => ({
          group: GROUP,
          kind: "SETTLEMENT" as const,
          key: `settlement:${index}`,
          event: id("e1"),
          date: "2026-10-03",
          reverses: null,
          lines: [
            { member: ANN, kind: "SETTLE_PAY" as const, currency: "EUR", amount: toMinor(5n) },
            { member: BEA, kind: "SETTLE_RECEIVE" as const, currency: "EUR", amount: toMinor(-5n) },
          ],
        }));
        await ledger.transaction("append", (session) =>
          appendAll(session, drafts, testIdsAndClock("many")),
        );
        await tamper(
          ledger,
          `alter table postings disable trigger postings_append_only;
       update postings set amount_minor = amount_minor + 1 where line = 1;
       alter table postings enable always trigger postings_append_only;
       analyze postings;`,
        );
        const { unbalancedJournals, unbalancedGroups } = await verifyLedger(ledger);
        expect(unbalancedJournals).toHaveLength(400);
        expect(new Set(unbalancedJournals.map(({ journal: journalId }) => journalId)).size).toBe(
          400,
        );
        expect(unbalancedGroups).toEqual([{ group: GROUP, currency: "EUR", sum: 400n }]);
      });
    });
  });
}

/**
 * Returns SQL that inserts a journal with these postings, while disabling the trigger that checks that a journal is
 * complete and balanced.
 */
function forgeJournalSql(lines: string): string {
  return `
    alter table journals disable trigger journals_sealed;
    insert into journals (
      journal_id, group_id, sequence, kind, idempotency_key, event_id, event_date, recorded_at,
      line_count, payload_digest, chain_digest
    ) values (
      '${id("f1")}', '${GROUP}', 7, 'SETTLEMENT', 'settlement:${id("52")}', '${id("e5")}',
      '2026-10-03', '2026-10-03 09:12:00+00', 2, sha256('x'), sha256('x')
    );
    insert into postings (
      journal_id, line, line_count, group_id, member_id, currency, posting_kind, amount_minor
    ) values ${lines};
    alter table journals enable always trigger journals_sealed;`;
}
