import { countFindings } from "@receipts/formats/ledger/verification.ts";
import { describe, expect, test } from "vitest";
import { readNames } from "../reads/names.ts";
import { formatVerification } from "../report/verification-text.ts";
import { ANN, CAL, GROUP, id } from "../testing/event-fixtures.ts";
import type { TestLedgers } from "../testing/fresh-ledger.ts";
import {
  createSeededLedger,
  getJournalId,
  getNonEmptyFindings,
  tamper,
  V1,
  V2,
} from "../testing/seeded-ledger.ts";
import { readHeads } from "./heads.ts";
import { rebuildBalances } from "./rebuild.ts";
import { verifyLedger } from "./verify.ts";

/** Tests the detection of journals, postings, versions and events that were changed after they were written. */
export function tamperedHistoryConformance(ledgers: TestLedgers): void {
  describe("verify and rebuild", () => {
    describe("verifyLedger on a ledger with tampered history", () => {
      test("detects a deleted posting", async () => {
        const ledger = await createSeededLedger(ledgers);
        const changedJournal = await getJournalId(ledger, V2);
        await tamper(
          ledger,
          `alter table postings disable trigger postings_append_only;
       delete from postings where journal_id = '${changedJournal}' and line = 4;
       alter table postings enable always trigger postings_append_only;`,
        );
        expect(getNonEmptyFindings(await verifyLedger(ledger))).toEqual({
          unbalancedJournals: [
            { group: GROUP, journal: changedJournal, currency: "EUR", sum: 333n },
          ],
          unbalancedGroups: [{ group: GROUP, currency: "EUR", sum: 333n }],
          driftedBalances: [
            { group: GROUP, member: CAL, currency: "EUR", projected: -333n, computed: 0n },
          ],
          unsealedJournals: [{ group: GROUP, journal: changedJournal, declared: 4, found: 3 }],
          brokenChains: [{ group: GROUP, journal: changedJournal, problem: "payload" }],
          mismatchedJournals: [
            { group: GROUP, journal: changedJournal, event: id("e2"), problem: "postings" },
          ],
        });
      });

      test("detects a journal whose postings were all deleted, even if the balances were adjusted to match", async () => {
        const ledger = await createSeededLedger(ledgers);
        const emptiedJournal = await getJournalId(ledger, `expense:${id("2")}:v1`);
        await tamper(
          ledger,
          `alter table postings disable trigger postings_append_only;
       delete from postings where journal_id = '${emptiedJournal}';
       delete from balances where currency = 'JPY';
       alter table postings enable always trigger postings_append_only;`,
        );
        expect(getNonEmptyFindings(await verifyLedger(ledger))).toEqual({
          unsealedJournals: [{ group: GROUP, journal: emptiedJournal, declared: 4, found: 0 }],
          brokenChains: [{ group: GROUP, journal: emptiedJournal, problem: "payload" }],
          mismatchedJournals: [
            { group: GROUP, journal: emptiedJournal, event: id("e3"), problem: "postings" },
          ],
        });
      });

      test("detects a reversal that points at the wrong journal", async () => {
        const ledger = await createSeededLedger(ledgers);
        const [wrongJournal, reversal] = [
          await getJournalId(ledger, V2),
          await getJournalId(ledger, `${V1}:reversal`),
        ];
        await tamper(
          ledger,
          `alter table journals disable trigger journals_append_only;
       update journals set reverses = '${wrongJournal}' where journal_id = '${reversal}';
       alter table journals enable always trigger journals_append_only;`,
        );
        expect(getNonEmptyFindings(await verifyLedger(ledger))).toEqual({
          faultyReversals: [
            { group: GROUP, journal: reversal, reverses: wrongJournal, problem: "wrong_key" },
          ],
          brokenChains: [{ group: GROUP, journal: reversal, problem: "payload" }],
        });
      });

      test("detects a reversal whose amounts do not negate the original", async () => {
        const ledger = await createSeededLedger(ledgers);
        const reversal = await getJournalId(ledger, `${V1}:reversal`);
        await tamper(
          ledger,
          `alter table postings disable trigger postings_append_only;
       update postings set amount_minor = amount_minor * 2 where journal_id = '${reversal}';
       alter table postings enable always trigger postings_append_only;`,
        );
        const findings = getNonEmptyFindings(await verifyLedger(ledger));
        expect(Object.keys(findings)).toEqual([
          "driftedBalances",
          "faultyReversals",
          "brokenChains",
        ]);
        expect(findings.faultyReversals).toMatchObject([
          { journal: reversal, problem: "not_the_negation" },
        ]);
      });

      test("reports a version gap and a broken chain when an expense version is renumbered", async () => {
        const ledger = await createSeededLedger(ledgers);
        const v2Journal = await getJournalId(ledger, V2);
        await tamper(
          ledger,
          `alter table journals disable trigger journals_append_only;
       update journals set idempotency_key = 'expense:${id("1")}:v3' where journal_id = '${v2Journal}';
       alter table journals enable always trigger journals_append_only;`,
        );
        expect(getNonEmptyFindings(await verifyLedger(ledger))).toEqual({
          faultyVersions: [
            { group: GROUP, expense: `expense:${id("1")}`, problem: "gap", versions: [1, 3] },
          ],
          brokenChains: [{ group: GROUP, journal: v2Journal, problem: "chain" }],
          mismatchedJournals: [
            { group: GROUP, journal: v2Journal, event: id("e2"), problem: "header" },
          ],
        });
      });

      test("detects a duplicate of an expense's only version", async () => {
        const ledger = await createSeededLedger(ledgers);
        const v2Journal = await getJournalId(ledger, V2);
        await tamper(
          ledger,
          `alter table journals disable trigger journals_append_only;
       alter table journals drop constraint journals_key;
       update journals set idempotency_key = 'expense:${id("2")}:v1' where journal_id = '${v2Journal}';
       alter table journals enable always trigger journals_append_only;`,
        );
        expect(getNonEmptyFindings(await verifyLedger(ledger))).toEqual({
          faultyVersions: [
            { group: GROUP, expense: `expense:${id("2")}`, problem: "gap", versions: [1, 1] },
          ],
          brokenChains: [{ group: GROUP, journal: v2Journal, problem: "chain" }],
          mismatchedJournals: [
            { group: GROUP, journal: v2Journal, event: id("e2"), problem: "header" },
          ],
        });
      });

      test("detects a duplicate of an expense's second version", async () => {
        const ledger = await createSeededLedger(ledgers);
        const yenJournal = await getJournalId(ledger, `expense:${id("2")}:v1`);
        await tamper(
          ledger,
          `alter table journals disable trigger journals_append_only;
       alter table journals drop constraint journals_key;
       update journals set idempotency_key = '${V2}' where journal_id = '${yenJournal}';
       alter table journals enable always trigger journals_append_only;`,
        );
        expect(getNonEmptyFindings(await verifyLedger(ledger)).faultyVersions).toEqual([
          { group: GROUP, expense: `expense:${id("1")}`, problem: "gap", versions: [1, 2, 2] },
        ]);
      });

      test("detects an amended expense version that was never reversed", async () => {
        const ledger = await createSeededLedger(ledgers);
        const reversal = await getJournalId(ledger, `${V1}:reversal`);
        await tamper(
          ledger,
          `alter table journals disable trigger journals_append_only;
       alter table journals drop constraint journals_reversal;
       update journals set reverses = null where journal_id = '${reversal}';
       alter table journals enable always trigger journals_append_only;`,
        );
        expect(getNonEmptyFindings(await verifyLedger(ledger)).faultyVersions).toEqual([
          {
            group: GROUP,
            expense: `expense:${id("1")}`,
            problem: "several_live",
            versions: [1, 2],
          },
        ]);
      });

      test("detects a journal deleted from the middle of the chain, with its postings and balances", async () => {
        const ledger = await createSeededLedger(ledgers);
        const [deletedJournal, nextJournal] = [
          await getJournalId(ledger, `expense:${id("2")}:v1`),
          await getJournalId(ledger, `settlement:${id("51")}`),
        ];
        await tamper(
          ledger,
          `alter table postings disable trigger postings_append_only;
       alter table journals disable trigger journals_append_only;
       delete from postings where journal_id = '${deletedJournal}';
       delete from journals where journal_id = '${deletedJournal}';
       delete from balances where currency = 'JPY';
       alter table postings enable always trigger postings_append_only;
       alter table journals enable always trigger journals_append_only;`,
        );
        expect(getNonEmptyFindings(await verifyLedger(ledger))).toEqual({
          brokenChains: [{ group: GROUP, journal: nextJournal, problem: "sequence" }],
        });
      });

      test("detects two journals whose sequence numbers were swapped", async () => {
        const ledger = await createSeededLedger(ledgers);
        const firstJournal = await getJournalId(ledger, V1);
        await tamper(
          ledger,
          `alter table journals disable trigger journals_append_only;
       update journals set sequence = 100 where sequence = 1;
       update journals set sequence = 1 where sequence = 2;
       update journals set sequence = 2 where sequence = 100;
       alter table journals enable always trigger journals_append_only;`,
        );
        const findings = getNonEmptyFindings(await verifyLedger(ledger));
        expect(findings.brokenChains).toHaveLength(1);
        expect(findings.brokenChains?.[0]?.problem).toBe("chain");
        expect(findings.brokenChains?.[0]?.journal).not.toBe(firstJournal);
      });

      test("detects the deletion of the newest journals only when given previously saved hash chain heads", async () => {
        const ledger = await createSeededLedger(ledgers);
        const { schema, heads } = await readHeads(ledger);
        expect(schema).toBe("evenly.heads/1");
        expect(heads).toEqual([
          { group: GROUP, sequence: 6, digest: expect.stringMatching(/^[0-9a-f]{64}$/) },
        ]);
        expect((await verifyLedger(ledger, undefined, heads)).anchor).toEqual({
          heads: 1,
          lost: [],
        });
        await tamper(
          ledger,
          `alter table postings disable trigger postings_append_only;
       alter table journals disable trigger journals_append_only;
       delete from postings where journal_id in (select journal_id from journals where sequence > 4);
       delete from journals where sequence > 4;
       alter table postings enable always trigger postings_append_only;
       alter table journals enable always trigger journals_append_only;`,
        );
        await rebuildBalances(ledger);
        expect(countFindings(await verifyLedger(ledger))).toBe(0);
        const verification = await verifyLedger(ledger, undefined, heads);
        expect(verification.anchor?.lost).toEqual([{ ...heads[0], found: null }]);
        expect(countFindings(verification)).toBe(1);
        expect(formatVerification(verification, await readNames(ledger))).toContain(
          "journal 6 of Test group was anchored as",
        );
      });

      test("detects postings that have no journal", async () => {
        const ledger = await createSeededLedger(ledgers);
        await tamper(
          ledger,
          `alter table postings disable trigger postings_of_a_journal;
       insert into postings values
         ('${id("f1")}', 1, 2, '${GROUP}', '${ANN}', 'EUR', 'SETTLE_PAY', 5),
         ('${id("f1")}', 2, 2, '${GROUP}', '${ANN}', 'EUR', 'SETTLE_RECEIVE', -5);
       alter table postings enable always trigger postings_of_a_journal;`,
        );
        expect(getNonEmptyFindings(await verifyLedger(ledger))).toEqual({
          strayPostings: [
            { group: GROUP, journal: id("f1"), line: 1, journalGroup: null },
            { group: GROUP, journal: id("f1"), line: 2, journalGroup: null },
          ],
        });
      });

      test("detects a deleted outbox event, an event from another database and changed currency exponents", async () => {
        const ledger = await createSeededLedger(ledgers);
        const yenJournal = await getJournalId(ledger, `expense:${id("2")}:v1`);
        await tamper(
          ledger,
          `alter table outbox disable trigger outbox_append_only;
       alter table currencies disable trigger currencies_append_only;
       delete from outbox where event_id = '${id("e3")}';
       update outbox set inserted_xid = '1332044' where event_id = '${id("e4")}';
       update currencies set exponent = 0 where code = 'HUF';
       delete from currencies where code = 'ZWG';
       alter table outbox enable always trigger outbox_append_only;
       alter table currencies enable always trigger currencies_append_only;`,
        );
        expect(getNonEmptyFindings(await verifyLedger(ledger))).toEqual({
          eventlessJournals: [{ group: GROUP, journal: yenJournal, event: id("e3") }],
          futureEvents: [{ group: GROUP, event: id("e4") }],
          exponentFaults: [
            { currency: "HUF", stored: 0, expected: 2 },
            { currency: "ZWG", stored: null, expected: 2 },
          ],
        });
      });
    });
  });
}
