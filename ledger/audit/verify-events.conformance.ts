import type { Event } from "@receipts/formats/ledger/events.ts";
import { countFindings, encodeVerification } from "@receipts/formats/ledger/verification.ts";
import { describe, expect, test } from "vitest";
import { applyEventsFile } from "../delivery/apply.ts";
import { recordEvent } from "../delivery/record.ts";
import { readNames } from "../reads/names.ts";
import { formatVerification } from "../report/verification-text.ts";
import type { Database } from "../store/database.ts";
import {
  BEA,
  CAL,
  eventsFile,
  exchange,
  expense,
  GROUP,
  id,
  settlement,
  testIdsAndClock,
  writeOff,
} from "../testing/event-fixtures.ts";
import type { TestLedgers } from "../testing/fresh-ledger.ts";
import { generateLargeGroups } from "../testing/large-groups.ts";
import {
  createSeededLedger,
  getJournalId,
  getNonEmptyFindings,
  tamper,
  V1,
} from "../testing/seeded-ledger.ts";
import { rebuildBalances } from "./rebuild.ts";
import { verifyLedger } from "./verify.ts";

const yenKey = `expense:${id("2")}:v1`;

/** Tests the comparison of each journal with its event. */
export function verifyEventsConformance(ledgers: TestLedgers): void {
  describe("verifyLedger compares journals with their events", () => {
    // biome-ignore format: one case per line
    test.each([
      ["an expense's amounts", yenKey, "e3", "postings", doublePostings(yenKey)],
      ["a replaced version and its reversal", V1, "e1", "postings", doublePostings(V1)],
      ["a payment's amounts", `settlement:${id("51")}`, "e4", "postings", doublePostings("settlement")],
      ["a write-off's amounts", `write_off:${id("61")}`, "e6", "postings", doublePostings("write_off")],
      ["an exchange's amounts", `exchange:${id("71")}`, "e7", "postings", doublePostings("exchange")],
      ["a sharer", yenKey, "e3", "postings", `update postings set member_id = '${BEA}' where member_id = '${CAL}' and currency = 'JPY'`],
      ["a currency", yenKey, "e3", "postings", "update postings set currency = 'KRW' where currency = 'JPY' and posting_kind like 'EXPENSE%'"],
      ["a journal's date", yenKey, "e3", "header", `update journals set event_date = '2020-01-01' where idempotency_key = '${yenKey}'`],
      ["an event's expense", yenKey, "e3", "header", setPayload(`payload || '{"expense": "${id("3")}"}'`)],
      ["the entry that a reversal's event names", `settlement:${id("51")}:reversal`, "e5", "header", `update outbox set payload = payload || '{"settlement": "${id("52")}"}' where event_id = '${id("e5")}'`],
      ["an event, which has an unknown field", yenKey, "e3", "invalid_event", setPayload(`payload || '{"note": 1}'`)],
      ["an event, whose payments miss its total", yenKey, "e3", "invalid_event", setPayload(`jsonb_set(payload, '{total,minor}', '"1"')`)],
      ["an event, which is now a reversal", yenKey, "e3", "invalid_event", setPayload(`(select payload from outbox where event_id = '${id("e5")}')`)],
    ])("detects a change to %s, although digests and balances match", async (...[, key, event, problem, sql]) => {
      const ledger = await createSeededLedger(ledgers);
      await apply(
        ledger,
        writeOff(id("61"), { event: id("e6"), minor: 10n }),
        exchange(id("71"), { event: id("e7"), minor: 100n, into: "USD", rate: "1.1" }),
      );
      await forge(ledger, sql);
      const journal = await getJournalId(ledger, key);
      const verification = await verifyLedger(ledger);
      expect(getNonEmptyFindings(verification)).toEqual({
        mismatchedJournals: [{ group: GROUP, journal, event: id(event), problem }],
      });
      expect(formatVerification(verification, await readNames(ledger))).toMatch(
        new RegExp(`journal ${journal} .* its event ${id(event)}.*\n1 finding`),
      );
    });

    test("passes, without the JSON field, while a correction waits for the relay", async () => {
      const ledger = await createSeededLedger(ledgers);
      const correction = expense({ event: id("e6"), expense: id("1"), minor: 7n, version: 3 });
      expect(await recordEvent(ledger, correction)).toMatchObject({ ok: true });
      const verification = await verifyLedger(ledger);
      expect(countFindings(verification)).toBe(0);
      expect(encodeVerification(verification)).not.toContain("mismatchedJournals");
    });

    test("orders its findings by group and sequence, also where journal ids have another order", async () => {
      const ledger = await ledgers.fresh();
      const file = generateLargeGroups({ journals: 12, groups: 3, members: 3 });
      await applyEventsFile(ledger, file, { live: testIdsAndClock("order") });
      await forge(
        ledger,
        "update journals set sequence = 100 - sequence, event_date = '2020-01-01'",
      );
      const expected = file.events
        .toReversed()
        .sort((a, b) => Number(a.group > b.group) - Number(a.group < b.group));
      const { mismatchedJournals = [] } = (await verifyLedger(ledger)).deep;
      expect(mismatchedJournals.map(({ event }) => event)).toEqual(expected.map((it) => it.id));
    });

    test("reaches the journals after the first batch", async () => {
      const ledger = await ledgers.fresh();
      const payments = Array.from({ length: 501 }, (_, index) =>
        settlement(id(`5${index}`), { event: id(`e${index}`), minor: 1n }),
      );
      await apply(ledger, ...payments);
      await forge(ledger, doublePostings("settlement"));
      expect((await verifyLedger(ledger)).deep.mismatchedJournals).toHaveLength(501);
    });
  });
}

function doublePostings(keyPrefix: string): string {
  return `update postings set amount_minor = amount_minor * 2
    where journal_id in (select journal_id from journals where idempotency_key like '${keyPrefix}%')`;
}

/** Returns SQL that replaces the event of the expense in yen. */
function setPayload(expression: string): string {
  return `update outbox set payload = ${expression} where event_id = '${id("e3")}'`;
}

async function apply(ledger: Database, ...events: readonly Event[]): Promise<void> {
  const file = { ...eventsFile(...events), replay: { seed: "further events" } };
  await applyEventsFile(ledger, file, { live: testIdsAndClock("further events") });
}

/** Changes the history of a ledger with one group, and makes the digests and balances agree with it. */
async function forge(ledger: Database, sql: string): Promise<void> {
  const alterTriggers = (action: string) =>
    ["postings", "journals", "outbox"]
      .map((table) => `alter table ${table} ${action} trigger ${table}_append_only;`)
      .join("\n");
  await tamper(
    ledger,
    `${alterTriggers("disable")}
     ${sql};
     update journals as j set payload_digest = sha256(convert_to(
       concat_ws('|', kind, group_id, event_date, coalesce(reverses::text, '-')) || (
         select string_agg(chr(10) || concat_ws(' ', member_id, posting_kind, currency, amount_minor), '' order by line)
         from postings where journal_id = j.journal_id
       ), 'UTF8'));
     do $$ declare j record; head bytea; begin
       for j in select * from journals order by sequence loop
         head := journal_chain(head, j.payload_digest, j.journal_id, j.sequence, j.idempotency_key, j.event_id, j.recorded_at);
         update journals set chain_digest = head where journal_id = j.journal_id;
       end loop;
     end $$;
     ${alterTriggers("enable always")}`,
  );
  await rebuildBalances(ledger);
}
