import { MINOR_MAX } from "@receipts/formats/ledger/minor.ts";
import { describe, expect, test } from "vitest";
import {
  ANN,
  BEA,
  CAL,
  exchange,
  exchangeReversal,
  expense,
  id,
  memberAmount,
  settlement,
  writeOff,
} from "../testing/event-fixtures.ts";
import {
  buildPostings,
  createsPostings,
  negateLines,
  type PostingEvent,
  validateLines,
} from "./build-postings.ts";
import type { JournalLine } from "./draft.ts";

const names = new Map([
  [ANN, "Ann"],
  [BEA, "Bea"],
  [CAL, "Cal"],
]);

const expenseEvent = (minor: bigint, currency = "EUR") =>
  expense({ event: id("e1"), expense: id("1"), minor, currency });

function transfer(kind: "settlement" | "write-off", minor: bigint, currency = "EUR"): PostingEvent {
  const details = { event: id("e1"), minor, currency };
  const event = kind === "settlement" ? settlement(id("51"), details) : writeOff(id("61"), details);
  if (!createsPostings(event)) throw new Error("the event creates no postings");
  return event;
}

/** Returns the formatted lines, or the problem. */
function buildLinesOrProblem(event: PostingEvent): unknown {
  const built = buildPostings(event);
  return built.ok ? built.value.map(formatLine) : built.error;
}

const formatLine = ({ member, kind, currency, amount }: JournalLine): string =>
  `${names.get(member)} ${kind} ${currency} ${amount}`;

describe("buildPostings", () => {
  const payers = [memberAmount(ANN, 600n), memberAmount(BEA, 300n), memberAmount(CAL, 0n)];
  const cases: readonly (readonly [string, PostingEvent, readonly string[]])[] = [
    [
      "lists an expense's payments, then its shares",
      expenseEvent(1000n),
      [
        "Ann EXPENSE_PAID EUR 1000",
        "Ann EXPENSE_SHARE EUR -334",
        "Bea EXPENSE_SHARE EUR -333",
        "Cal EXPENSE_SHARE EUR -333",
      ],
    ],
    [
      "gives an amendment the same lines as a new expense",
      expense({ event: id("e1"), expense: id("1"), minor: 2n, version: 2, among: [BEA, CAL] }),
      ["Ann EXPENSE_PAID EUR 2", "Bea EXPENSE_SHARE EUR -1", "Cal EXPENSE_SHARE EUR -1"],
    ],
    [
      "omits payments and shares of zero",
      {
        ...expenseEvent(900n),
        paidBy: payers,
        split: exactSplit([ANN, 0n], [BEA, 500n], [CAL, 400n]),
      },
      [
        "Ann EXPENSE_PAID EUR 600",
        "Bea EXPENSE_PAID EUR 300",
        "Bea EXPENSE_SHARE EUR -500",
        "Cal EXPENSE_SHARE EUR -400",
      ],
    ],
    [
      "reverses the signs for a refund",
      { ...expenseEvent(-300n), split: exactSplit([BEA, -300n]) },
      ["Ann EXPENSE_PAID EUR -300", "Bea EXPENSE_SHARE EUR 300"],
    ],
    [
      "credits the payer and debits the receiver of a settlement",
      transfer("settlement", 1n),
      ["Bea SETTLE_PAY EUR 1", "Ann SETTLE_RECEIVE EUR -1"],
    ],
    [
      "credits the debtor and debits the creditor of a write-off",
      transfer("write-off", 70n, "JPY"),
      ["Bea WRITE_OFF_DEBTOR JPY 70", "Ann WRITE_OFF_CREDITOR JPY -70"],
    ],
    [
      "allows an exchange from a currency that is no longer in circulation",
      exchange(id("71"), {
        event: id("e1"),
        minor: 1000n,
        currency: "HRK",
        into: "EUR",
        rate: "0.13",
      }),
      [
        "Bea EXCHANGE_GIVE HRK 1000",
        "Ann EXCHANGE_TAKE HRK -1000",
        "Ann EXCHANGE_GIVE EUR 130",
        "Bea EXCHANGE_TAKE EUR -130",
      ],
    ],
    [
      "gives an exchange one balanced pair of lines per currency",
      exchange(id("71"), { event: id("e1"), minor: 2000n, currency: "JPY", into: "INR" }),
      [
        "Bea EXCHANGE_GIVE JPY 2000",
        "Ann EXCHANGE_TAKE JPY -2000",
        "Ann EXCHANGE_GIVE INR 116000",
        "Bea EXCHANGE_TAKE INR -116000",
      ],
    ],
  ];
  test.for(cases)("%s", ([, event, expected]) => {
    expect(buildLinesOrProblem(event)).toEqual(expected);
  });
});

describe("buildPostings rejects", () => {
  const settlementEvent = transfer("settlement", 5n);
  const cases: readonly (readonly [string, PostingEvent, object])[] = [
    [
      "an expense in an unknown currency",
      expenseEvent(900n, "XXX"),
      { code: "unknown_currency", currency: "XXX" },
    ],
    [
      "a settlement in an unknown currency",
      transfer("settlement", 5n, "XXX"),
      { code: "unknown_currency", currency: "XXX" },
    ],
    [
      "payments that do not sum to the total",
      { ...expenseEvent(900n), paidBy: [memberAmount(ANN, 899n)] },
      { code: "payer_sum", sum: 899n, total: 900n, difference: -1n },
    ],
    [
      "exact shares that do not sum to the total",
      { ...expenseEvent(900n), split: exactSplit([BEA, 901n]) },
      { code: "exact_sum", sum: 901n, total: 900n, difference: 1n },
    ],
    ["a settlement of zero", transfer("settlement", 0n), { code: "not_positive", amount: 0n }],
    ["a negative write-off", transfer("write-off", -1n), { code: "not_positive", amount: -1n }],
    [
      "a settlement from a member to themselves",
      settlementEvent.type === "settlement.recorded"
        ? { ...settlementEvent, to: settlementEvent.from }
        : settlementEvent,
      { code: "same_member", member: BEA },
    ],
    [
      "an expense dated after its currency was withdrawn from circulation",
      { ...expenseEvent(900n, "HRK"), date: "2023-08-01" },
      { code: "former_currency", currency: "HRK", ended: "2023-01" },
    ],
    [
      "an exchange into a withdrawn currency",
      exchange(id("71"), { event: id("e1"), minor: 500n, currency: "EUR", into: "HRK" }),
      { code: "former_currency", currency: "HRK", ended: "2023-01" },
    ],
    [
      "an exchange into the same currency",
      exchange(id("71"), { event: id("e1"), minor: 5n, currency: "EUR", into: "EUR" }),
      { code: "same_currency", currency: "EUR" },
    ],
    [
      "an exchange into an unknown currency",
      exchange(id("71"), { event: id("e1"), minor: 5n, currency: "EUR", into: "XXX" }),
      { code: "unknown_currency", currency: "XXX" },
    ],
    [
      "an exchange whose result rounds to zero",
      exchange(id("71"), {
        event: id("e1"),
        minor: 1n,
        currency: "JPY",
        into: "INR",
        rate: "0.005",
      }),
      { code: "worth_nothing", minor: 1n, currency: "JPY", into: "INR", rate: "0.005" },
    ],
    [
      "an exchange of a negative amount",
      exchange(id("71"), { event: id("e1"), minor: -5n, currency: "JPY", into: "INR" }),
      { code: "not_positive", amount: -5n },
    ],
  ];
  test.for(cases)("%s", ([, event, expected]) => {
    expect(buildLinesOrProblem(event)).toEqual(expected);
  });
});

describe("journal lines", () => {
  const line = (member: string, amount: bigint, currency = "EUR"): JournalLine => ({
    ...memberAmount(member, 0n),
    kind: "EXPENSE_PAID",
    currency,
    amount: amount as JournalLine["amount"],
  });

  test.for<readonly [string, readonly JournalLine[], object | undefined]>([
    ["are invalid if there are none", [], { code: "no_lines" }],
    ["are valid if they sum to zero", [line(ANN, 5n), line(BEA, -2n), line(CAL, -3n)], undefined],
    [
      "are unbalanced if they sum to zero only across currencies",
      [line(ANN, 5n), line(BEA, -5n, "USD")],
      { code: "unbalanced", currency: "EUR", sum: 5n },
    ],
    [
      "are unbalanced if the second currency does not sum to zero",
      [line(ANN, 5n), line(BEA, -5n), line(BEA, -5n, "USD"), line(ANN, 4n, "USD")],
      { code: "unbalanced", currency: "USD", sum: -1n },
    ],
    [
      "may hold the largest amount and its negation",
      [line(ANN, MINOR_MAX), line(BEA, -MINOR_MAX)],
      undefined,
    ],
    [
      "are out of range above the largest amount",
      [line(ANN, 1n), line(BEA, MINOR_MAX + 1n, "USD")],
      { code: "out_of_range", value: MINOR_MAX + 1n, currency: "USD" },
    ],
    [
      "are out of range below the negated largest amount",
      [line(ANN, -MINOR_MAX - 1n)],
      { code: "out_of_range", value: -MINOR_MAX - 1n, currency: "EUR" },
    ],
  ])("%s", ([, lines, expected]) => {
    expect(validateLines(lines)).toEqual(expected);
  });

  test("are reversed by negating every amount", () => {
    const lines = [line(ANN, 5n), line(BEA, -5n)];
    expect(negateLines(lines)).toEqual([line(ANN, -5n), line(BEA, 5n)]);
  });
});

function exactSplit(...amounts: readonly (readonly [string, bigint])[]): {
  mode: "exact";
  amounts: ReturnType<typeof memberAmount>[];
} {
  return { mode: "exact", amounts: amounts.map(([member, minor]) => memberAmount(member, minor)) };
}

test("createsPostings is true for an exchange and false for its reversal", () => {
  const exchangeEvent = exchange(id("71"), {
    event: id("e1"),
    minor: 2000n,
    currency: "JPY",
    into: "INR",
  });
  expect([exchangeEvent, exchangeReversal(id("e2"), id("71"))].map(createsPostings)).toEqual([
    true,
    false,
  ]);
});
