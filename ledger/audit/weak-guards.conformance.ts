import { beforeAll, describe, expect, test } from "vitest";
import { migrationSources } from "../migrations/sources.ts";
import type { Database } from "../store/database.ts";
import type { TestLedgers } from "../testing/fresh-ledger.ts";
import { findExponentMismatches, findWeakGuards } from "./verify-guards.ts";

/**
 * Tests the detection of weakened guards: triggers, privileges and roles that protect the ledger's history and no
 * longer match what the migrations set up.
 */
export function weakGuardsConformance(ledgers: TestLedgers): void {
  describe("verify and rebuild", () => {
    describe("findWeakGuards", () => {
      let ledger: Database;
      beforeAll(async () => {
        ledger = await ledgers.fresh();
      });

      test("reports nothing for an untouched ledger", async () => {
        expect(await findWeakGuardsAfter("select")).toEqual([]);
      });

      /**
       * Returns the weak guards after running `sql`. The transaction is rolled back, because all ledgers on a server
       * share their roles.
       */
      async function findWeakGuardsAfter(sql: string): Promise<readonly unknown[]> {
        const findings: unknown[] = [];
        const rolledBack = ledger.transaction("owner", async (session) => {
          await session.script(sql);
          findings.push(...(await findWeakGuards(session)));
          throw new Error("undo");
        });
        await expect(rolledBack).rejects.toThrow("undo");
        return findings;
      }

      test.each([
        [
          "alter table postings disable trigger postings_append_only",
          "postings_append_only",
          "the trigger is not always enabled",
        ],
        [
          "alter table postings enable trigger postings_append_only",
          "postings_append_only",
          "the trigger is not always enabled",
        ],
        [
          "drop trigger journals_append_only on journals",
          "journals_append_only",
          "the trigger is missing",
        ],
        ["drop trigger journals_sealed on journals", "journals_sealed", "the trigger is missing"],
        [
          "alter table journals disable trigger journals_sealed",
          "journals_sealed",
          "the trigger is not enabled",
        ],
        [
          "alter table postings enable replica trigger postings_of_a_journal",
          "postings_of_a_journal",
          "the trigger is not enabled",
        ],
        [
          "drop trigger journals_reverses_whole on journals",
          "journals_reverses_whole",
          "the trigger is missing",
        ],
        ["grant update on journals to ledger_app", "journals", "ledger_app may update"],
        ["grant truncate on postings to public", "postings", "ledger_app may truncate"],
        ["grant delete on deliveries to ledger_app", "deliveries", "ledger_app may delete"],
        ["grant truncate on postings to public", "postings", "everybody may truncate"],
        ["create role anon; grant update on members to anon", "members", "anon may update"],
        ["create role anon; grant insert (name) on groups to anon", "groups", "anon may insert"],
        ["alter table outbox owner to ledger_app", "outbox", "ledger_app owns the table"],
        [
          `drop trigger postings_append_only on postings;
       create trigger postings_append_only before update or delete on postings
         for each statement execute function refuse_change();
       alter table postings enable always trigger postings_append_only`,
          "postings_append_only",
          "the trigger does not fire before every update, delete and truncate",
        ],
        [
          `drop trigger journals_sealed on journals;
       create constraint trigger journals_sealed after insert on journals
         for each row execute function refuse_unsealed_journal();
       alter table journals enable always trigger journals_sealed`,
          "journals_sealed",
          "the trigger is not checked at commit",
        ],
        [
          `drop trigger journals_sealed on journals;
       create constraint trigger journals_sealed after insert on journals
         deferrable initially immediate
         for each row execute function refuse_unsealed_journal();
       alter table journals enable always trigger journals_sealed`,
          "journals_sealed",
          "the trigger is not checked at commit",
        ],
        [
          `drop trigger journals_reverses_whole on journals;
       create constraint trigger journals_reverses_whole after insert on journals
         for each row execute function refuse_partial_reversal();
       alter table journals enable always trigger journals_reverses_whole`,
          "journals_reverses_whole",
          "the trigger is not checked for every reversal",
        ],
        ["drop table exchange_reversals", "exchange_reversals", "the table is missing"],
      ])("reports a weak guard after: %s", async (sql, guard, problem) => {
        expect(await findWeakGuardsAfter(sql)).toContainEqual({ guard, problem });
      });

      test("does not report a role that can only read", async () => {
        const grantSql =
          "create role reader; grant select on journals, postings, members to reader";
        expect(await findWeakGuardsAfter(grantSql)).toEqual([]);
      });

      test("does not report a role that can write to an unrelated table in the schema", async () => {
        const grantSql = "create role anon; create table notes (); grant update on notes to anon";
        expect(await findWeakGuardsAfter(grantSql)).toEqual([]);
      });

      test("reports a column privilege once, for its table", async () => {
        const findings = await findWeakGuardsAfter(
          "create role anon; grant update (name) on members to anon",
        );
        expect(findings).toEqual([{ guard: "members", problem: "anon may update" }]);
      });

      test("checks the ledger's custom application role, if it has one, instead of ledger_app", async () => {
        const findings = await findWeakGuardsAfter(`create role ledger_app_own superuser;
          revoke insert on journals from ledger_app; grant insert on journals to ledger_app_own`);
        expect(findings).toContainEqual({
          guard: "ledger_app_own",
          problem: "the role is a superuser",
        });
      });

      test.each([
        ["alter role ledger_app superuser", "the role is a superuser"],
        ["alter role ledger_app rename to somebody", "the role is missing"],
      ])("reports an unsafe or missing application role after: %s", async (sql, problem) => {
        expect(await findWeakGuardsAfter(sql)).toContainEqual({ guard: "ledger_app", problem });
      });
    });

    test("does not report tables or currencies of later migrations as missing from a schema 0014 ledger", async () => {
      const olderLedger = await ledgers.fresh(migrationSources.filter(({ name }) => name < "0015"));
      for (const check of [findWeakGuards, findExponentMismatches]) {
        expect(await olderLedger.transaction<unknown>("snapshot", check)).toEqual([]);
      }
    });
  });
}
