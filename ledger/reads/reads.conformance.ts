import type { Event } from "@receipts/formats/ledger/events.ts";
import { findingCount } from "@receipts/formats/ledger/verification.ts";
import { describe, expect, test } from "vitest";
import { verifyLedger } from "../audit/verify.ts";
import { apply } from "../delivery/apply.ts";
import { deliver } from "../delivery/deliver.ts";
import { record } from "../delivery/record.ts";
import { stampsFrom } from "../journal/stamps.ts";
import { seededBits } from "../journal/uuidv7.ts";
import type { Database } from "../store/database.ts";
import type { Ledgers } from "../testing/fresh-ledger.ts";
import {
  ANN,
  BEA,
  exchange,
  exchangeReversal,
  expense,
  id,
  settlement,
  settlementReversal,
  story,
  testStamps,
  writeOff,
  writeOffReversal,
} from "../testing/story.ts";
import type { Until } from "./balances.ts";
import { readBalances } from "./balances.ts";
import { readBook } from "./book.ts";
import { feedOf } from "./feed.ts";
import { readPaid } from "./paid.ts";

/** What people ask a ledger. */
export function readsConformance({ fresh }: Ledgers): void {
  describe("reads", () => {
    test("really paid: settlements that stand, each way, and no debt that was let go", async () => {
      const ledger = await fresh();
      const events = story(
        expense({ event: id("e1"), expense: id("1"), minor: 900n }),
        settlement(id("2"), { event: id("e2"), minor: 100n }),
        settlement(id("3"), { event: id("e3"), minor: 40n }),
        settlement(id("4"), { event: id("e4"), minor: 7n, currency: "JPY" }),
        settlementReversal(id("e5"), id("2")),
        writeOff(id("6"), { event: id("e6"), minor: 60n }),
      );
      await apply(ledger, events, { live: testStamps("paid") });
      const { groups } = await readPaid(ledger, null);
      expect(groups[0]?.paid).toEqual([
        { from: BEA, fromName: "Bea", to: ANN, toName: "Ann", currency: "EUR", minor: 40n },
        { from: BEA, fromName: "Bea", to: ANN, toName: "Ann", currency: "JPY", minor: 7n },
      ]);
      expect((await readPaid(ledger, "2026-10-04")).groups).toEqual([]);
      expect((await readPaid(ledger, "2026-10-05")).groups).toHaveLength(1);
    });

    test("an exchange, a debt that is owed again, and both taken back: balances, feed and verify agree", async () => {
      const ledger = await fresh();
      const told = { event: id("e1"), minor: 2000n, currency: "JPY", into: "INR" };
      const letGo = writeOff(id("6"), { event: id("e2"), minor: 60n });
      const tell = (...events: readonly Event[]) =>
        apply(ledger, story(...events), { live: testStamps("exchange") });
      const owed = async () =>
        (await readBalances(ledger)).groups[0]?.balances.map(
          ({ name, minor, currency }) => `${name} ${minor} ${currency}`,
        );

      await tell(exchange(id("5"), told), letGo);
      expect(await owed()).toEqual([
        "Ann -60 EUR",
        "Bea 60 EUR",
        "Ann 116000 INR",
        "Bea -116000 INR",
        "Ann -2000 JPY",
        "Bea 2000 JPY",
      ]);
      expect((await readPaid(ledger, null)).groups).toEqual([]);
      const again = await tell(exchange(id("5"), { ...told, rate: "0.59" }));
      expect(again.ok && again.value).toMatchObject([
        { tag: "refused", problem: { code: "told_differently", field: "/rate" } },
      ]);

      await tell(exchangeReversal(id("e3"), id("5")), writeOffReversal(id("e4"), id("6")));
      expect((await owed())?.every((text) => text.includes(" 0 "))).toBe(true);
      const unknown = await tell(exchangeReversal(id("e5"), id("7")));
      expect(unknown.ok && unknown.value).toMatchObject([
        { tag: "refused", problem: { code: "not_there", subject: `exchange:${id("7")}` } },
      ]);

      const book = await readBook(ledger);
      expect(book.schema).toBe("evenly.book/2");
      const sentences = (language: "en" | "ja") =>
        feedOf(book, language).groups[0]?.entries.map(({ text }) => text);
      expect(sentences("en")).toEqual([
        "Bea exchanged 2,000 JPY for 1,160.00 INR with Ann.",
        "Ann forgave 0.60 EUR that Bea owed. No money moved.",
        "The exchange of 2,000 JPY for 1,160.00 INR between Bea and Ann was reversed.",
        "Bea owes Ann 0.60 EUR again: the write-off was reversed.",
      ]);
      expect(sentences("ja")).toEqual([
        "BeaはAnnと、2,000 JPYを1,160.00 INRに両替した。",
        "Annは、Beaの借り0.60 EURを返さなくてよいことにした。お金は動いていない。",
        "Bea・Annの両替（2,000 JPYを1,160.00 INRに）を取り消した。",
        "Annが放棄したBeaの借り0.60 EURを、元に戻した。",
      ]);
      expect(findingCount(await verifyLedger(ledger))).toBe(0);
    });

    test("a correction changes the days it is about, and not what the ledger once knew", async () => {
      const ledger = await fresh();
      await apply(ledger, story(), { live: testStamps("until") });
      const at = async (moment: string, event: Parameters<typeof record>[1]) => {
        await record(ledger, event);
        await deliver(
          ledger,
          event,
          stampsFrom(() => Date.parse(moment), seededBits(event.id)),
        );
      };
      await at(
        "2026-10-03T20:00:00.000Z",
        expense({ event: id("e1"), expense: id("1"), minor: 900n }),
      );
      await at(
        "2026-10-09T08:00:00.000Z",
        expense({ event: id("e2"), expense: id("1"), minor: 600n, version: 2 }),
      );
      const ann = (until?: Until) => annOf(ledger, until);
      expect(await ann()).toBe(400n);
      expect(await ann({ asOf: "2026-10-03", recordedUntil: null })).toBe(400n);
      expect(await ann({ asOf: "2026-10-02", recordedUntil: null })).toBeUndefined();
      expect(await ann({ asOf: null, recordedUntil: "2026-10-09T07:59:59.999Z" })).toBe(600n);
      expect(await ann({ asOf: null, recordedUntil: "2026-10-09T08:00:00.000Z" })).toBe(400n);
      expect(await ann({ asOf: "2026-10-03", recordedUntil: "2026-10-03T20:00:00.000Z" })).toBe(
        600n,
      );
    });
  });
}

async function annOf(ledger: Database, until?: Until): Promise<bigint | undefined> {
  const { groups } = await readBalances(ledger, until);
  return groups[0]?.balances.find(({ member }) => member === ANN)?.minor;
}
