import { describe, expect, test } from "vitest";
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
import { rebuildBalances } from "./rebuild.ts";
import { verifyLedger } from "./verify.ts";

/** Tests that balances can be discarded and recomputed. */
export function rebuildConformance(ledgers: TestLedgers): void {
  describe("verify and rebuild", () => {
    describe("rebuildBalances", () => {
      test("repairs exactly the rows that differ, and changes nothing on a second run", async () => {
        const ledger = await createSeededLedger(ledgers);
        const [v2Journal, v1Journal] = [
          await getJournalId(ledger, V2),
          await getJournalId(ledger, V1),
        ];
        const yenJournal = await getJournalId(ledger, `expense:${id("2")}:v1`);
        await tamper(
          ledger,
          `update balances set amount_minor = 700 where member_id = '${ANN}' and currency = 'EUR';
       update balances set last_journal_id = '${v1Journal}' where member_id = '${CAL}' and currency = 'EUR';
       delete from balances where member_id = '${CAL}' and currency = 'JPY';
       insert into balances values ('${GROUP}', '${id("d")}', 'USD', 7, '${v1Journal}');`,
        );
        const lastJournalId = await getJournalId(ledger, `settlement:${id("51")}:reversal`);
        expect(await rebuildBalances(ledger)).toEqual({
          schema: "evenly.rebuild/1",
          groups: 1,
          rows: 6,
          changed: [
            {
              group: GROUP,
              member: ANN,
              currency: "EUR",
              before: 700n,
              after: 666n,
              lastJournal: { before: lastJournalId, after: lastJournalId },
            },
            {
              group: GROUP,
              member: CAL,
              currency: "EUR",
              before: -333n,
              after: -333n,
              lastJournal: { before: v1Journal, after: v2Journal },
            },
            {
              group: GROUP,
              member: CAL,
              currency: "JPY",
              before: null,
              after: -166n,
              lastJournal: { before: null, after: yenJournal },
            },
            {
              group: GROUP,
              member: id("d"),
              currency: "USD",
              before: 7n,
              after: null,
              lastJournal: { before: v1Journal, after: null },
            },
          ],
        });
        expect((await rebuildBalances(ledger)).changed).toEqual([]);
        expect(getNonEmptyFindings(await verifyLedger(ledger))).toEqual({});
      });

      test("deletes a stray balance, and keeps that member's other currencies", async () => {
        const ledger = await createSeededLedger(ledgers);
        const journal = await getJournalId(ledger, V1);
        await tamper(
          ledger,
          `insert into balances values ('${GROUP}', '${ANN}', 'USD', 7, '${journal}')`,
        );
        expect(await rebuildBalances(ledger)).toMatchObject({
          rows: 6,
          changed: [{ member: ANN, currency: "USD", before: 7n, after: null }],
        });
        expect(getNonEmptyFindings(await verifyLedger(ledger))).toEqual({});
      });

      test("restores every row of a truncated balances table", async () => {
        const ledger = await createSeededLedger(ledgers);
        const readBalanceRows = () =>
          ledger.transaction("snapshot", (session) =>
            session.query("select * from balances order by group_id, member_id, currency"),
          );
        const before = await readBalanceRows();
        await tamper(ledger, "truncate balances");
        expect(await rebuildBalances(ledger)).toMatchObject({ groups: 1, rows: 6 });
        expect(await readBalanceRows()).toEqual(before);
        expect((await rebuildBalances(ledger)).changed).toEqual([]);
      });

      test("leaves other groups unchanged when given one group", async () => {
        const ledger = await createSeededLedger(ledgers);
        await tamper(ledger, "update balances set amount_minor = amount_minor + 1");
        expect(await rebuildBalances(ledger, id("91"))).toMatchObject({
          groups: 1,
          rows: 0,
          changed: [],
        });
        expect((await rebuildBalances(ledger, GROUP)).changed).toHaveLength(6);
      });
    });
  });
}
