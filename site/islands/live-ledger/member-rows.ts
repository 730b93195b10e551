import type { Split } from "@receipts/formats/ledger/events.ts";
import { formatDecimal } from "@receipts/formats/ledger/format-decimal.ts";
import type { SnapshotGroup } from "@receipts/formats/ledger/snapshot.ts";
import { columnHead, rowHead, table } from "@receipts/markup/table.ts";
import type { ExpenseRow } from "../../workers/live-ledger.messages.ts";
import { queryRequired } from "../widget/define.ts";
import { element, setContent } from "../widget/elements.ts";
import { checkbox, textInput } from "../widget/fields.ts";
import { messages } from "./messages.ts";
import type { LiveLedgerView } from "./state.ts";

// The expense form's table, which has a row for each member.

/** The latest version of an expense that has not been deleted. */
export type CurrentExpense = LiveLedgerView["currentState"]["expenses"][number];

/**
 * The inputs in one member's row of the form. `isIncluded` selects whether the member takes part in an equal split.
 * `splitValue` is the member's amount, weight, percentage or adjustment, depending on the split mode.
 */
export type MemberRow = {
  readonly member: string;
  readonly name: string;
  readonly paid: HTMLInputElement;
  readonly isIncluded: HTMLInputElement;
  readonly splitValue: HTMLInputElement;
};

export function syncMemberRows(
  group: SnapshotGroup,
  previousRows: readonly MemberRow[],
): readonly MemberRow[] {
  return group.members.map(({ member, name }) => {
    const existing = previousRows.find((row) => row.member === member);
    if (existing !== undefined) return existing;
    const includeCheckbox = checkbox(true);
    return {
      member,
      name,
      paid: textInput("decimal"),
      isIncluded: includeCheckbox,
      splitValue: textInput("decimal"),
    };
  });
}

export function drawRows(
  container: HTMLElement,
  rows: readonly MemberRow[],
  mode: Split["mode"],
): void {
  // Moving an input into the new table takes its focus.
  const focused = container.querySelector<HTMLElement>("input:focus");
  const columns = new Map<"paid" | "isIncluded" | "splitValue", string>([["paid", messages.paid]]);
  if (mode === "equal" || mode === "adjustments") columns.set("isIncluded", messages.parts.equal);
  if (mode !== "equal") columns.set("splitValue", messages.parts[mode]);
  const head = [messages.member, ...columns.values()].map(columnHead);
  const body = rows.map((member) => {
    const cells = [...columns].map(([input, title]) => {
      member[input].setAttribute("aria-label", messages.memberField(member.name, title));
      return element("td", "", member[input]);
    });
    return element("tr", "", rowHead(member.name), cells);
  });
  setContent(container, table({ class: "shares", label: messages.expense, head, rows: [] }));
  setContent(queryRequired(container, "tbody"), body);
  focused?.focus({ preventScroll: true });
}

export function readRow({ member, name, paid, isIncluded, splitValue }: MemberRow): ExpenseRow {
  return {
    id: member,
    name,
    paid: paid.value,
    isIncluded: isIncluded.checked,
    part: splitValue.value,
  };
}

export function clearRows(rows: readonly MemberRow[]): void {
  for (const { paid, isIncluded, splitValue } of rows) {
    paid.value = "";
    isIncluded.checked = true;
    splitValue.value = "";
  }
}

export function loadRows(
  rows: readonly MemberRow[],
  { paidBy, split }: CurrentExpense,
  exponent: bigint,
): void {
  const formatMinor = (minor: bigint | undefined) =>
    minor === undefined ? "" : formatDecimal(minor, exponent);
  for (const { member, paid, isIncluded, splitValue } of rows) {
    paid.value = formatMinor(paidBy.find((item) => item.member === member)?.minor);
    isIncluded.checked = "among" in split ? split.among.includes(member) : true;
    splitValue.value = formatSplitValue(split, member, formatMinor);
  }
}

function formatSplitValue(
  split: Split,
  member: string,
  formatMinor: (minor: bigint | undefined) => string,
): string {
  switch (split.mode) {
    case "equal":
      return "";
    case "exact":
      return formatMinor(split.amounts.find((item) => item.member === member)?.minor);
    case "adjustments":
      return formatMinor(split.adjustments.find((item) => item.member === member)?.minor);
    case "shares":
      return split.shares.find((item) => item.member === member)?.weight.toString() ?? "";
    case "percent":
      return split.percents.find((item) => item.member === member)?.percent ?? "";
  }
}
