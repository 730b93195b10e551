import { countFindings } from "@receipts/formats/ledger/verification.ts";
import { describe, expect, test } from "vitest";
import { readNames } from "../reads/names.ts";
import { formatVerification } from "../report/verification-text.ts";
import { ANN, CAL } from "../testing/event-fixtures.ts";
import type { TestLedgers } from "../testing/fresh-ledger.ts";
import { createSeededLedger, getNonEmptyFindings, tamper } from "../testing/seeded-ledger.ts";
import { verifyLedger } from "./verify.ts";

/**
 * Tests the verification of an intact ledger, and the text report for a corrupted one. A finding is one problem that
 * verification reports.
 */
export function verifyConformance(ledgers: TestLedgers): void {
  describe("verify and rebuild", () => {
    test("verifyLedger reports no problems for an untouched ledger", async () => {
      const verification = await verifyLedger(await createSeededLedger(ledgers));
      expect(getNonEmptyFindings(verification)).toEqual({});
      expect(countFindings(verification)).toBe(0);
      expect(verification.scanned).toEqual({ journals: 6, postings: 20, balances: 6 });
    });

    test("verifyLedger reports no problems and zero scanned rows for an empty ledger", async () => {
      const verification = await verifyLedger(await ledgers.fresh());
      expect(getNonEmptyFindings(verification)).toEqual({});
      expect(verification.scanned).toEqual({ journals: 0, postings: 0, balances: 0 });
    });

    test("the text report groups findings by currency, with member names and exact differences", async () => {
      const ledger = await createSeededLedger(ledgers);
      await tamper(
        ledger,
        `update balances set amount_minor = 700 where member_id = '${ANN}' and currency = 'EUR';
     delete from balances where member_id = '${CAL}' and currency = 'JPY';`,
      );
      expect(formatVerification(await verifyLedger(ledger), await readNames(ledger))).toBe(
        [
          "scanned 6 journals, 20 postings and 5 balances",
          "EUR",
          "  the balance of Ann in Test group is 7.00 EUR, but the postings sum to 6.66 EUR: off by 0.34 EUR",
          "JPY",
          "  Cal in Test group has no balance, but the postings sum to -166 JPY",
          "2 findings",
          "",
        ].join("\n"),
      );
    });
  });
}
