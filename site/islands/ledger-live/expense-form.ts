import type { BookGroup } from "@receipts/formats/ledger/book.ts";
import type { Split } from "@receipts/formats/ledger/events.ts";
import { decimalText } from "@receipts/formats/ledger/minor.ts";
import { columnHead, rowHead, table } from "../../views/table.ts";
import { partOf } from "../widget/define.ts";
import { button, buttonRow, element, fill, verdictLine } from "../widget/elements.ts";
import { checkbox, dateInput, field, offer, select, textInput } from "../widget/fields.ts";
import { type AmountProblem, type MemberEntry, newId, parseExpense } from "./events.ts";
import { fieldRow, formPart } from "./layout.ts";
import { actionArea, type LedgerState, type View } from "./state.ts";
import { words } from "./words.ts";

type PresentExpense = View["present"]["expenses"][number];

export type ExpenseForm = {
  readonly host: HTMLElement;
  /** Fills the form with an expense; what is sent then amends it. */
  readonly load: (expense: PresentExpense) => void;
};

const modes = ["equal", "exact", "shares", "percent", "adjustments"] as const;

/** One member's row of the form. The meaning of `part` depends on the split mode. */
type Row = {
  readonly member: string;
  readonly name: string;
  readonly paid: HTMLInputElement;
  readonly shares: HTMLInputElement;
  readonly part: HTMLInputElement;
};

/** Creates the form that adds or amends an expense. */
export function expenseForm(page: LedgerState): ExpenseForm {
  const title = textInput();
  const date = dateInput();
  const currency = currencySelect(page);
  const mode = select(modes.map((value) => ({ value, text: words.modes[value] })));
  const entries = element("div", "scroll");
  const { result, action } = actionArea(page);
  let rows: readonly Row[] = [];
  let amended: PresentExpense | undefined;

  const modeNow = (): Split["mode"] => modes.find((it) => it === mode.value) ?? "equal";
  const draw = () => drawRows(entries, rows, modeNow());
  mode.addEventListener("change", draw);
  page.onView(() => {
    rows = rowsFor(page.group(), rows);
    draw();
  });

  const send = action(words.add, () => submit());
  const instead = button(words.instead, "", () => {
    amend(undefined);
    title.focus();
  });
  const amend = (expense: PresentExpense | undefined) => {
    amended = expense;
    send.textContent = expense === undefined ? words.add : words.amendTo(expense.version + 1);
    instead.hidden = expense === undefined;
  };
  amend(undefined);

  const submit = async () => {
    const draft = {
      title: title.value,
      date: date.value,
      currency: currency.value,
      mode: modeNow(),
      entries: rows.map(entryOf),
    };
    const parsed = parseExpense(draft, page.view().currencies);
    if ("exponent" in parsed) return [problemLine(parsed)];
    const about =
      amended === undefined
        ? { type: "expense.created", expense: newId(), version: 1 }
        : { type: "expense.amended", expense: amended.expense, version: amended.version + 1 };
    const { lines, journals } = await page.record({ ...about, ...parsed });
    if (journals.length > 0) amend(undefined);
    return lines;
  };

  const host = formPart(
    words.expense,
    fieldRow(
      field(words.what, title),
      field(words.when, date),
      field(words.currency, currency),
      field(words.mode, mode),
    ),
    entries,
    buttonRow(send, instead),
    result,
  );
  const load = (expense: PresentExpense) => {
    title.value = expense.title;
    date.value = expense.date;
    currency.value = expense.total.currency;
    mode.value = expense.split.mode;
    loadRows(rows, expense, exponentIn(page, expense.total.currency));
    draw();
    amend(expense);
    title.focus();
  };
  return { host, load };
}

function rowsFor(group: BookGroup, before: readonly Row[]): readonly Row[] {
  return group.members.map(({ member, name }) => {
    const known = before.find((row) => row.member === member);
    if (known !== undefined) return known;
    const shares = checkbox(true);
    return { member, name, paid: textInput("decimal"), shares, part: textInput("decimal") };
  });
}

function drawRows(place: HTMLElement, rows: readonly Row[], mode: Split["mode"]): void {
  const columns = new Map<"paid" | "shares" | "part", string>([["paid", words.paid]]);
  if (mode === "equal" || mode === "adjustments") columns.set("shares", words.parts.equal);
  if (mode !== "equal") columns.set("part", words.parts[mode]);
  const head = [words.member, ...columns.values()].map(columnHead);
  const body = rows.map((member) => {
    const cells = [...columns].map(([input, title]) => {
      member[input].setAttribute("aria-label", words.of(member.name, title));
      return element("td", "", member[input]);
    });
    return element("tr", "", rowHead(member.name), cells);
  });
  fill(place, table({ class: "entries", label: words.expense, head, rows: [] }));
  fill(partOf(place, "tbody"), body);
}

/** Creates a list that follows the ledger's currencies, with yen selected. */
export function currencySelect(page: LedgerState): HTMLSelectElement {
  const list = select();
  page.onView(({ currencies }) => {
    const choices = currencies.map(({ currency }) => ({ value: currency, text: currency }));
    offer(list, choices);
  });
  list.value = "JPY";
  return list;
}

function entryOf({ member, name, paid, shares, part }: Row): MemberEntry {
  return { member, name, paid: paid.value, shares: shares.checked, part: part.value };
}

function loadRows(rows: readonly Row[], { paidBy, split }: PresentExpense, exponent: bigint): void {
  const written = (minor: bigint | undefined) =>
    minor === undefined ? "" : decimalText(minor, exponent);
  for (const { member, paid, shares, part } of rows) {
    paid.value = written(paidBy.find((it) => it.member === member)?.minor);
    shares.checked = "among" in split ? split.among.includes(member) : true;
    part.value = partText(split, member, written);
  }
}

function partText(
  split: Split,
  member: string,
  written: (minor: bigint | undefined) => string,
): string {
  switch (split.mode) {
    case "equal":
      return "";
    case "exact":
      return written(split.amounts.find((it) => it.member === member)?.minor);
    case "adjustments":
      return written(split.adjustments.find((it) => it.member === member)?.minor);
    case "shares":
      return split.shares.find((it) => it.member === member)?.weight.toString() ?? "";
    case "percent":
      return split.percents.find((it) => it.member === member)?.percent ?? "";
  }
}

export function exponentIn(page: LedgerState, currency: string): bigint {
  const found = page.view().currencies.find((it) => it.currency === currency);
  return BigInt(found?.exponent ?? 0);
}

export function problemLine({ name, text, currency, exponent }: AmountProblem): HTMLElement {
  return verdictLine("bad", words.refused, words.noAmount(name, text, currency, exponent));
}
