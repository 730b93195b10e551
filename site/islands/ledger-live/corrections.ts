import { amountText, memberName } from "../../views/ledger-text.ts";
import { button, buttonRow, statusArea } from "../widget/elements.ts";
import { type Choice, field, offer, select } from "../widget/fields.ts";
import type { ExpenseForm } from "./expense-form.ts";
import { fieldRow, formPart } from "./layout.ts";
import type { LedgerState } from "./state.ts";
import { terms, words } from "./words.ts";

/** Creates the form that amends or deletes an expense, or reverses a payment. */
export function corrections(page: LedgerState, form: ExpenseForm): HTMLElement {
  const result = statusArea();
  const expenses = select();
  const payments = select();
  const expense = () => page.view().present.expenses.find((it) => it.expense === expenses.value);
  page.onView(({ book, present }) => {
    const amount = (minor: bigint, currency: string) =>
      `${amountText(book, currency, minor)} ${currency}`;
    const versions = present.expenses.map(({ expense: value, title, total, version }) => ({
      value,
      text: words.version(terms.title(title), amount(total.minor, total.currency), version),
    }));
    offer(expenses, orNone(versions));
    const nameOf = (member: string) => memberName(page.group(), member);
    const standing = present.settlements.filter(({ reversed }) => !reversed);
    const paid = standing.map(({ settlement: value, from, to, amount: { minor, currency } }) => ({
      value,
      text: words.paymentOf(nameOf(from), nameOf(to), amount(minor, currency)),
    }));
    offer(payments, orNone(paid));
  });
  const send = (event: object) => page.act(result, async () => (await page.record(event)).lines);
  const load = button(words.load, "", () => {
    const chosen = expense();
    if (chosen !== undefined) form.load(chosen);
  });
  const remove = button(words.delete, "", () => {
    const chosen = expense();
    if (chosen === undefined) return;
    const { expense: id, version } = chosen;
    void send({ type: "expense.deleted", expense: id, version });
  });
  const takeBack = button(words.takeBack, "", () => {
    const settlement = payments.value;
    if (settlement === "") return;
    void send({ type: "settlement.reversed", settlement });
  });
  return formPart(
    words.correct,
    fieldRow(field(words.which, expenses)),
    buttonRow(load, remove),
    fieldRow(field(words.payment, payments)),
    buttonRow(takeBack),
    result,
  );
}

function orNone(choices: readonly Choice[]): readonly Choice[] {
  return choices.length > 0 ? choices : [{ value: "", text: words.none }];
}
