import { toMinor } from "@receipts/formats/ledger/minor.ts";
import { describe, expect, test } from "vitest";
import { ANN, BEA, GROUP, id } from "../testing/event-fixtures.ts";
import type { JournalDraft, JournalLine } from "./draft.ts";
import { findFirstDifference } from "./stored-journal.ts";

const line = (member: string, amount: bigint): JournalLine => ({
  member,
  kind: "SETTLE_PAY",
  currency: "EUR",
  amount: toMinor(amount),
});

const original: JournalDraft = {
  group: GROUP,
  kind: "SETTLEMENT",
  key: "settlement:1",
  event: id("e1"),
  date: "2026-10-03",
  reverses: null,
  lines: [line(BEA, 5n), line(ANN, -5n)],
};

describe("findFirstDifference between a stored journal and a draft", () => {
  test.for<readonly [string, Partial<JournalDraft>, object | undefined]>([
    ["finds none if they are identical", {}, undefined],
    ["ignores the event id, which may differ on a retry", { event: id("e2") }, undefined],
    [
      "reports a different group",
      { group: id("91"), date: "2026-10-04" },
      { field: "group", stored: GROUP, offered: id("91") },
    ],
    [
      "reports a different kind",
      { kind: "WRITE_OFF", lines: [] },
      { field: "kind", stored: "SETTLEMENT", offered: "WRITE_OFF" },
    ],
    [
      "reports a different date",
      { date: "2026-10-04", reverses: id("1") },
      { field: "date", stored: "2026-10-03", offered: "2026-10-04" },
    ],
    [
      "reports a draft that reverses a journal when the stored one does not",
      { reverses: id("1"), lines: [] },
      { field: "reverses", stored: "nothing", offered: id("1") },
    ],
    [
      "reports a different number of lines",
      { lines: [line(BEA, 4n)] },
      { field: "lines", stored: "2", offered: "1" },
    ],
    [
      "reports a different member",
      { lines: [line(BEA, 5n), line(BEA, -4n)] },
      { field: "lines[1].member", stored: ANN, offered: BEA },
    ],
    [
      "reports a different posting kind",
      { lines: [{ ...line(BEA, 4n), kind: "SETTLE_RECEIVE" }, line(ANN, -5n)] },
      { field: "lines[0].kind", stored: "SETTLE_PAY", offered: "SETTLE_RECEIVE" },
    ],
    [
      "reports a different currency",
      { lines: [line(BEA, 5n), { ...line(ANN, -4n), currency: "USD" }] },
      { field: "lines[1].currency", stored: "EUR", offered: "USD" },
    ],
    [
      "reports a different amount",
      { lines: [line(BEA, 5n), line(ANN, -6n)] },
      { field: "lines[1].amount", stored: "-5", offered: "-6" },
    ],
  ])("%s", ([, changed, expected]) => {
    expect(findFirstDifference(original, { ...original, ...changed })).toEqual(expected);
  });

  test("reports a stored reversal when the draft reverses nothing", () => {
    expect(findFirstDifference({ ...original, reverses: id("1") }, original)).toEqual({
      field: "reverses",
      stored: id("1"),
      offered: "nothing",
    });
  });
});
