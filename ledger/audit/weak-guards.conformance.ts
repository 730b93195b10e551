import { beforeAll, describe, expect, test } from "vitest";
import { migrationSources } from "../migrations/sources.ts";
import type { Database } from "../store/database.ts";
import type { Ledgers } from "../testing/fresh-ledger.ts";
import { exponentFaults, weakGuards } from "./verify-guards.ts";

/** Guards that do not stand as the migrations put them. */
export function weakGuardsConformance(ledgers: Ledgers): void {
  describe("verify and rebuild", () => {
    describe("a ledger broken in one way is found broken in that way", () => {
      let ledger: Database;
      beforeAll(async () => {
        ledger = await ledgers.fresh();
      });

      test("none, where nothing was tampered with", async () => {
        expect(await guardsAfter("select")).toEqual([]);
      });

      /** What is found after these statements, in a transaction that is undone: a role is one for all ledgers of a server. */
      async function guardsAfter(sql: string): Promise<readonly unknown[]> {
        const seen: unknown[] = [];
        const undone = ledger.transaction("owner", async (session) => {
          await session.script(sql);
          seen.push(...(await weakGuards(session)));
          throw new Error("undo");
        });
        await expect(undone).rejects.toThrow("undo");
        return seen;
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
      ])("a guard that is down: %s", async (sql, guard, problem) => {
        expect(await guardsAfter(sql)).toContainEqual({ guard, problem });
      });

      test("who may only read weakens nothing", async () => {
        const reader = "create role reader; grant select on journals, postings, members to reader";
        expect(await guardsAfter(reader)).toEqual([]);
      });

      test("who may write another table of the schema weakens nothing", async () => {
        const other = "create role anon; create table notes (); grant update on notes to anon";
        expect(await guardsAfter(other)).toEqual([]);
      });

      test("a right on a column is told of its table alone", async () => {
        const found = await guardsAfter("create role anon; grant update (name) on members to anon");
        expect(found).toEqual([{ guard: "members", problem: "anon may update" }]);
      });

      test("a ledger with a role of its own is judged by that role", async () => {
        const found = await guardsAfter(`create role ledger_app_own superuser;
          revoke insert on journals from ledger_app; grant insert on journals to ledger_app_own`);
        expect(found).toContainEqual({
          guard: "ledger_app_own",
          problem: "the role is a superuser",
        });
      });

      test.each([
        ["alter role ledger_app superuser", "the role is a superuser"],
        ["alter role ledger_app rename to somebody", "the role is missing"],
      ])("a role that guards nothing: %s", async (sql, problem) => {
        expect(await guardsAfter(sql)).toContainEqual({ guard: "ledger_app", problem });
      });
    });

    test("a ledger of schema 0014 lacks no table and no currency of a later one", async () => {
      const older = await ledgers.fresh(migrationSources.filter(({ name }) => name < "0015"));
      for (const check of [weakGuards, exponentFaults]) {
        expect(await older.transaction<unknown>("snapshot", check)).toEqual([]);
      }
    });
  });
}
