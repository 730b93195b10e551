import type { Event } from "@receipts/formats/ledger/events.ts";
import { countFindings } from "@receipts/formats/ledger/verification.ts";
import { describe, expect, test } from "vitest";
import { verifyLedger } from "../audit/verify.ts";
import { applyEventsFile } from "../delivery/apply.ts";
import { deliverEvent } from "../delivery/deliver.ts";
import { recordEvent } from "../delivery/record.ts";
import { createIdsAndClock } from "../journal/ids-and-clock.ts";
import { seededBits } from "../journal/uuidv7.ts";
import type { Database } from "../store/database.ts";
import {
  ANN,
  BEA,
  eventsFile,
  exchange,
  exchangeReversal,
  expense,
  id,
  settlement,
  settlementReversal,
  testIdsAndClock,
  writeOff,
  writeOffReversal,
} from "../testing/event-fixtures.ts";
import type { TestLedgers } from "../testing/fresh-ledger.ts";
import type { BalanceCutoff } from "./balances.ts";
import { readBalances } from "./balances.ts";
import { buildFeed } from "./feed.ts";
import { readPaid } from "./paid.ts";
import { readLedgerSnapshot } from "./snapshot.ts";

/** Tests the queries for payments, balances and the feed. */
export function readsConformance({ fresh }: TestLedgers): void {
  describe("reads", () => {
    test("readPaid sums settlements per currency, excluding reversed ones and write-offs", async () => {
      const ledger = await fresh();
      const events = eventsFile(
        expense({ event: id("e1"), expense: id("1"), minor: 900n }),
        settlement(id("2"), { event: id("e2"), minor: 100n }),
        settlement(id("3"), { event: id("e3"), minor: 40n }),
        settlement(id("4"), { event: id("e4"), minor: 7n, currency: "JPY" }),
        settlementReversal(id("e5"), id("2")),
        writeOff(id("6"), { event: id("e6"), minor: 60n }),
      );
      await applyEventsFile(ledger, events, { live: testIdsAndClock("paid") });
      const { groups } = await readPaid(ledger, null);
      expect(groups[0]?.paid).toEqual([
        { from: BEA, fromName: "Bea", to: ANN, toName: "Ann", currency: "EUR", minor: 40n },
        { from: BEA, fromName: "Bea", to: ANN, toName: "Ann", currency: "JPY", minor: 7n },
      ]);
      expect((await readPaid(ledger, "2026-10-04")).groups).toEqual([]);
      expect((await readPaid(ledger, "2026-10-05")).groups).toHaveLength(1);
    });

    test("balances, feed and verification are correct for an exchange, a write-off and their reversals", async () => {
      const ledger = await fresh();
      const details = { event: id("e1"), minor: 2000n, currency: "JPY", into: "INR" };
      const writeOffEvent = writeOff(id("6"), { event: id("e2"), minor: 60n });
      const applyAll = (...events: readonly Event[]) =>
        applyEventsFile(ledger, eventsFile(...events), { live: testIdsAndClock("exchange") });
      const listBalances = async () =>
        (await readBalances(ledger)).groups[0]?.balances.map(
          ({ name, minor, currency }) => `${name} ${minor} ${currency}`,
        );

      await applyAll(exchange(id("5"), details), writeOffEvent);
      expect(await listBalances()).toEqual([
        "Ann -60 EUR",
        "Bea 60 EUR",
        "Ann 116000 INR",
        "Bea -116000 INR",
        "Ann -2000 JPY",
        "Bea 2000 JPY",
      ]);
      expect((await readPaid(ledger, null)).groups).toEqual([]);
      const conflictingResult = await applyAll(exchange(id("5"), { ...details, rate: "0.59" }));
      expect(conflictingResult.ok && conflictingResult.value).toMatchObject([
        { tag: "refused", problem: { code: "told_differently", field: "/rate" } },
      ]);

      await applyAll(exchangeReversal(id("e3"), id("5")), writeOffReversal(id("e4"), id("6")));
      expect((await listBalances())?.every((text) => text.includes(" 0 "))).toBe(true);
      const unknownExchangeResult = await applyAll(exchangeReversal(id("e5"), id("7")));
      expect(unknownExchangeResult.ok && unknownExchangeResult.value).toMatchObject([
        { tag: "refused", problem: { code: "not_there", subject: `exchange:${id("7")}` } },
      ]);

      const snapshot = await readLedgerSnapshot(ledger);
      expect(snapshot.schema).toBe("evenly.book/2");
      const getFeedTexts = (language: "en" | "ja") =>
        buildFeed(snapshot, language).groups[0]?.entries.map(({ text }) => text);
      expect(getFeedTexts("en")).toEqual([
        "Bea exchanged 2,000 JPY for 1,160.00 INR with Ann.",
        "Ann forgave 0.60 EUR that Bea owed. No money moved.",
        "The exchange of 2,000 JPY for 1,160.00 INR between Bea and Ann was reversed.",
        "Bea owes Ann 0.60 EUR again: the write-off was reversed.",
      ]);
      expect(getFeedTexts("ja")).toEqual([
        "BeaはAnnと、2,000 JPYを1,160.00 INRに両替した。",
        "Annは、Beaの借り0.60 EURを返さなくてよいことにした。お金は動いていない。",
        "Bea・Annの両替（2,000 JPYを1,160.00 INRに）を取り消した。",
        "Annが放棄したBeaの借り0.60 EURを、元に戻した。",
      ]);
      expect(countFindings(await verifyLedger(ledger))).toBe(0);
    });

    test("a later amendment changes the balances as of a past date, but not the balances recorded until a past time", async () => {
      const ledger = await fresh();
      await applyEventsFile(ledger, eventsFile(), { live: testIdsAndClock("until") });
      const deliverAt = async (timestamp: string, event: Parameters<typeof recordEvent>[1]) => {
        await recordEvent(ledger, event);
        await deliverEvent(
          ledger,
          event,
          createIdsAndClock(() => Date.parse(timestamp), seededBits(event.id)),
        );
      };
      await deliverAt(
        "2026-10-03T20:00:00.000Z",
        expense({ event: id("e1"), expense: id("1"), minor: 900n }),
      );
      await deliverAt(
        "2026-10-09T08:00:00.000Z",
        expense({ event: id("e2"), expense: id("1"), minor: 600n, version: 2 }),
      );
      const getAnnBalance = (cutoff?: BalanceCutoff) => readAnnBalance(ledger, cutoff);
      expect(await getAnnBalance()).toBe(400n);
      expect(await getAnnBalance({ asOf: "2026-10-03", recordedUntil: null })).toBe(400n);
      expect(await getAnnBalance({ asOf: "2026-10-02", recordedUntil: null })).toBeUndefined();
      expect(await getAnnBalance({ asOf: null, recordedUntil: "2026-10-09T07:59:59.999Z" })).toBe(
        600n,
      );
      expect(await getAnnBalance({ asOf: null, recordedUntil: "2026-10-09T08:00:00.000Z" })).toBe(
        400n,
      );
      expect(
        await getAnnBalance({ asOf: "2026-10-03", recordedUntil: "2026-10-03T20:00:00.000Z" }),
      ).toBe(600n);
    });
  });
}

async function readAnnBalance(
  ledger: Database,
  cutoff?: BalanceCutoff,
): Promise<bigint | undefined> {
  const { groups } = await readBalances(ledger, cutoff);
  return groups[0]?.balances.find(({ member }) => member === ANN)?.minor;
}
