import type { LedgerSnapshot } from "@receipts/formats/ledger/snapshot.ts";
import { renderHtml } from "@receipts/markup/html.ts";
import { expect, test } from "vitest";
import { type BalanceChoice, selectBalance, selectSteps } from "./select.ts";
import { drawSteps } from "./steps.ts";

/** The kinds of the postings of Ann, who gains, and of Bea. */
const postingKinds = {
  EXPENSE: ["EXPENSE_PAID", "EXPENSE_SHARE"],
  SETTLEMENT: ["SETTLE_PAY", "SETTLE_RECEIVE"],
  WRITE_OFF: ["WRITE_OFF_DEBTOR", "WRITE_OFF_CREDITOR"],
};

/** Each line has a command, its journals and Ann's balance after it. A minus sign marks a reversal. */
const lines = [
  ['add "Green tea" 1', "EXPENSE", 1n],
  ["edit 1 --amount 2", "-EXPENSE EXPENSE", -2n],
  ["undo", "-EXPENSE EXPENSE", 0n],
  ["delete 1", "-EXPENSE", 0n],
  ["undo", "EXPENSE", 0n],
  ["pay Ann Bea 1", "SETTLEMENT", 0n],
  ["forgive Bea Ann --all", "WRITE_OFF WRITE_OFF", 0n],
  ["undo", "-WRITE_OFF -WRITE_OFF", 0n],
  ["settle-up --record", "WRITE_OFF SETTLEMENT", 0n],
  ["undo", "-SETTLEMENT -WRITE_OFF", 0n],
] as const;

const members = ["Ann", "Bea"];
const createRows = (minor: bigint) =>
  members.map((member, index) => ({ member, currency: "JPY", minor: index ? -minor : minor }));
const journals: object[] = [];
const steps = lines.map(([command, kinds, balance]) => ({
  command,
  comment: "",
  balances: createRows(balance),
  journals: kinds.split(" ").map((signed) => {
    const kind = signed.replace("-", "") as keyof typeof postingKinds;
    const isReversal = signed !== kind;
    return journals.push({
      sequence: journals.length + 1,
      kind: isReversal ? `${kind}_REVERSAL` : kind,
      reverses: isReversal ? "an id" : null,
      title: kind === "EXPENSE" ? "Green tea" : null,
      postings: createRows(isReversal ? -1n : 1n).map((it, at) => ({
        ...it,
        kind: postingKinds[kind][at],
      })),
    });
  }),
}));
const group = {
  name: "Flat",
  members: members.map((name) => ({ member: name, name })),
  journals,
  balances: createRows(0n),
};
const createBook = (fields: object) =>
  ({
    currencies: [{ currency: "JPY", exponent: 0 }],
    groups: [{ ...group, ...fields }],
  }) as unknown as LedgerSnapshot;
const book = createBook({ steps });

function draw(isJapanese: boolean, step?: string): string {
  const drawing = { kind: "steps", output: "", isJapanese, names: {} } as const;
  return renderHtml(drawSteps(drawing, book, selectSteps(book.groups, step)));
}

const listButtons = (html: string) => html.match(/(?<=>)[^<>]+(?=<\/label>)/g);

test("each step's button says what happens", () => {
  expect(listButtons(draw(false))).toEqual([
    "Green tea",
    "Green tea, edited",
    "Green tea, edit undone",
    "Green tea, deleted",
    "Green tea, restored",
    "Ann pays Bea",
    "Bea forgives Ann",
    "Bea forgives Ann, undone",
    "Settling up",
    "Settling up, undone",
  ]);
  expect(listButtons(draw(true))).toContain("Green tea（修正）");
});

test("a reversed write-off says that the debtor owes more", () => {
  expect(
    draw(false)
      .split("<section>")[8]
      ?.match(/owes \w+/g),
  ).toEqual(["owes more", "owes more"]);
});

test("a single step has no button, and its journals have their numbers", () => {
  const html = draw(false, "edit");
  expect(listButtons(html)).toBeNull();
  expect(html.replaceAll(/<[^>]*>/g, "")).toContain("#2 Expense reversal#3 Expense");
});

test.for<[Omit<BalanceChoice, "member">, string]>([
  [{ after: "add Green tea", as: "claim" }, "/groups/0/steps/0/balances/0/minor"],
  [{ after: "edit  1", as: "debt" }, "/groups/0/steps/1/balances/0/minor"],
  [{ as: "debt" }, "/groups/0/balances/0/minor"],
])("Ann's balance %j is at %s", ([choice, pointer]) => {
  expect(selectBalance(book, { member: "Ann", ...choice }).pointer).toBe(pointer);
});

test.for<[Omit<BalanceChoice, "member">, string]>([
  [{ after: "add", as: "debt" }, "Ann is owed money, so the balance is not a debt"],
  [{ after: "edit", as: "claim" }, "Ann owes money, so the balance is not a claim"],
  [{ after: "undo" }, '4 steps start with "undo"'],
  [{ after: "add Gre" }, 'no step starts with "add Gre"'],
])("Ann's balance %j fails the build", ([choice, message]) => {
  expect(() => selectBalance(book, { member: "Ann", ...choice })).toThrow(message);
});

test.for([
  [{}, "--commands FILE"],
  [{ steps: [] }, "the book has no entry"],
] as const)("a group with %j has no steps to show", ([fields, message]) => {
  expect(() => selectSteps(createBook(fields).groups, undefined)).toThrow(message);
});
