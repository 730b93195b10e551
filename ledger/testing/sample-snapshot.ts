import { toMinor } from "@receipts/formats/ledger/minor.ts";
import type { LedgerSnapshot } from "@receipts/formats/ledger/snapshot.ts";
import { ANN, BEA, GROUP, id } from "./event-fixtures.ts";

export const TRICKY_NAME = '=SUM("a, b"); \\ Ann';

/**
 * A ledger with three currencies of different precision, and text with characters that are special in the export
 * formats.
 */
export const sampleSnapshot: LedgerSnapshot = {
  schema: "evenly.book/1",
  currencies: [
    { currency: "JPY", exponent: 0 },
    { currency: "KWD", exponent: 3 },
    { currency: "USD", exponent: 2 },
  ],
  groups: [
    {
      group: GROUP,
      name: '-Trip, "1"',
      members: [
        { member: ANN, name: TRICKY_NAME },
        { member: BEA, name: "Bea" },
      ],
      journals: (["JPY", "KWD", "USD"] as const).map((currency, index) => ({
        journal: id(`f${index}`),
        sequence: index + 1,
        kind: "EXPENSE",
        key: `expense:${id(String(index))}:v1`,
        date: "2026-03-01",
        recordedAt: "2026-02-28T15:00:00.000Z",
        reverses: null,
        title: index === 0 ? '@home; "all"  in' : "Supper",
        chain: "0".repeat(64),
        postings: [
          { line: 1, member: ANN, kind: "EXPENSE_PAID", currency, minor: toMinor(100_005n) },
          { line: 2, member: BEA, kind: "EXPENSE_SHARE", currency, minor: toMinor(-100_005n) },
        ],
      })),
      balances: [],
    },
  ],
};

/** The fields of a posting that every export format contains. */
export type PostingTuple = readonly [date: string, member: string, currency: string, minor: bigint];

export function listPostings({ groups }: LedgerSnapshot): readonly PostingTuple[] {
  return groups.flatMap(({ journals }) =>
    journals.flatMap(({ date, postings }) =>
      postings.map(({ member, currency, minor }): PostingTuple => [date, member, currency, minor]),
    ),
  );
}
