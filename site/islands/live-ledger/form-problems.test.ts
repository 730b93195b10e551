import { eventV1Schema } from "@receipts/formats/ledger/events.ts";
import { prepareEvent } from "evenly/delivery/record.ts";
import fc from "fast-check";
import { expect, test } from "vitest";
import { liveLedgerMessages } from "../../i18n/en/live-ledger.ts";
import { type ExpenseDraft, parseExpense } from "./events.ts";
import { findExpenseProblem, findMemberProblem, findTransferProblem } from "./form-problems.ts";
import { describeRejection } from "./rejections.ts";

const names = ["Asha", "Jonas"];
const createId = (index: number) => `00000000-0000-4000-8000-00000000000${index}`;
const largest = "9223372036854775807";

type Form = Partial<Omit<ExpenseDraft, "entries">> & {
  readonly paid?: readonly string[];
  readonly split?: readonly string[];
  readonly isIncluded?: boolean;
};

/** Returns the page's answer to an expense form. Throws if the form passes but its event is malformed. */
function submit(
  { paid = ["100"], split = [], isIncluded = true, ...fields }: Form,
  messages = liveLedgerMessages.en,
) {
  const entries = names.map((name, index) => ({
    member: createId(index),
    name,
    paid: paid[index] ?? "",
    isIncluded,
    splitValue: split[index] ?? "",
  }));
  const draft: ExpenseDraft = {
    title: "Tea",
    date: "2026-10-06",
    currency: "JPY",
    mode: "equal",
    entries,
    ...fields,
  };
  const problem = findExpenseProblem(draft, 0, messages);
  if (problem !== undefined) return problem;
  const id = createId(9);
  const header = {
    type: "expense.created",
    id,
    at: "2026-10-06T09:00:00.000Z",
    group: id,
    expense: id,
    version: 1,
  };
  const { rows } = prepareEvent(eventV1Schema.parse({ ...header, ...parseExpense(draft, 0) }));
  const getName = (member: string) => String(names[Number(member.at(-1))]);
  return rows.ok
    ? "accepted"
    : describeRejection(rows.error, { messages, getName, formatAmount: String });
}

test.each<[Form, string]>([
  [{}, "accepted"],
  [{ paid: ["-100"], mode: "adjustments" }, "accepted"],
  [{ title: " " }, "Fill in “Description”."],
  [{ title: "x".repeat(201) }, "“Description” can have at most 200 characters"],
  [{ date: "" }, "“Date” needs"],
  [{ paid: [] }, "Fill in “Paid” for at least one member."],
  [{ paid: ["0"] }, "“Paid” add up to zero"],
  [{ paid: ["1", "1.5"] }, "Jonas: “1.5” is not a valid JPY amount"],
  [{ paid: [largest, "1"] }, "Paid: the amount is too large"],
  [{ paid: ["5", "-1"] }, "Jonas’s part would be -1 of 4"],
  [{ isIncluded: false }, "Select at least one member"],
  [{ currency: "HRK" }, "HRK was withdrawn in 2023-01"],
  [{ mode: "exact" }, "Fill in “Amount owed”"],
  [{ mode: "exact", split: ["30", "40"] }, "add up to 70. They must add up to the 100"],
  [{ mode: "shares", split: ["1", "-1"] }, "Jonas: “-1” is not a number of shares"],
  [{ mode: "shares", split: ["0"] }, "“Shares (integer)” add up to zero"],
  [{ mode: "percent", split: ["half"] }, "Asha: “half” is not a valid percentage"],
  [{ mode: "percent", split: ["33.3"] }, "add up to 33.3."],
  [{ mode: "adjustments", split: ["200"] }, "Jonas’s part would be -50 of 100"],
])("the expense form answers %j with: %s", (form, answer) => {
  expect(submit(form)).toContain(answer);
});

test("the Japanese expense form accepts any input or rejects it in a Japanese sentence", () => {
  const text = fc.constantFrom(
    "",
    "0",
    "-0",
    "1",
    "01",
    "-5",
    "50",
    "100",
    "0.5",
    "x",
    largest,
    `-${largest}`,
    `${largest}0`,
  );
  const form = fc.record({
    mode: fc.constantFrom("equal", "exact", "shares", "percent", "adjustments"),
    paid: fc.tuple(text, text),
    split: fc.tuple(text, text),
    isIncluded: fc.boolean(),
  });
  const property = fc.property(form, (fields) => {
    expect(submit(fields, liveLedgerMessages.ja)).toMatch(/^accepted$|ください。$/);
  });
  fc.assert(property, { seed: 1, numRuns: 3000 });
});

test.each([
  ["", "2026-10-06", "Fill in “Amount”."],
  ["12,50", "2026-10-06", "Amount: “12,50” is not a valid EUR amount"],
  [largest, "2026-10-06", "Amount: the amount is too large"],
  ["1", "20266-10-06", "“Date” needs"],
])("the payment form answers %j on %s with: %s", (amount, date, answer) => {
  expect(
    findTransferProblem({ amount, date, currency: "EUR", exponent: 2 }, liveLedgerMessages.en),
  ).toContain(answer);
});

test.each([
  ["Ash", undefined],
  [" ", "Fill in “Name”."],
  ["Asha", "Asha is already a member. Choose another name."],
  [" ａsha ", "Asha is already a member. Choose another name."],
])("the member form answers %j with: %s", (name, answer) => {
  expect(findMemberProblem(name, names, liveLedgerMessages.en)).toBe(answer);
});
