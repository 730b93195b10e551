import { labelSchema } from "@receipts/formats/ledger/events.ts";
import { isCalendarDate } from "@receipts/formats/ledger/ledger-values.ts";
import { isMinor } from "@receipts/formats/ledger/minor.ts";
import type { LiveLedgerMessages } from "../../i18n/en/live-ledger.ts";
import { type ExpenseDraft, type MemberEntry, parseMinorUnits } from "./events.ts";

// Finds the mistakes that keep a form from becoming an event. Each function returns a sentence that names the field.
// The ledger checks the event itself: see `rejections.ts`.

type Currency = { readonly currency: string; readonly exponent: number };

export function findExpenseProblem(
  draft: ExpenseDraft,
  exponent: number,
  messages: LiveLedgerMessages,
): string | undefined {
  const { title, date, entries } = draft;
  const currency = { currency: draft.currency, exponent };
  return (
    findLabelProblem(messages.description, title, messages) ??
    findDateProblem(date, messages) ??
    findPayerProblem(entries, currency, messages) ??
    findSplitProblem(draft, currency, messages)
  );
}

export function findTransferProblem(
  draft: Currency & { readonly amount: string; readonly date: string },
  messages: LiveLedgerMessages,
): string | undefined {
  return (
    findAmountProblem(messages.amount, draft.amount, draft, messages) ??
    findDateProblem(draft.date, messages)
  );
}

/** Also refuses a name that differs from a member's only in case, width or spacing, because the page shows no ids. */
export function findMemberProblem(
  name: string,
  names: readonly string[],
  messages: LiveLedgerMessages,
): string | undefined {
  const normalize = (text: string) =>
    text.normalize("NFKC").trim().replace(/\s+/g, " ").toLowerCase();
  const taken = names.find((other) => normalize(other) === normalize(name));
  return taken === undefined
    ? findLabelProblem(messages.name, name, messages)
    : messages.problems.nameTaken(taken);
}

function findLabelProblem(field: string, text: string, { problems }: LiveLedgerMessages) {
  if (text.trim() === "") return problems.empty(field);
  return labelSchema.safeParse(text.trim()).success ? undefined : problems.label(field);
}

function findDateProblem(date: string, messages: LiveLedgerMessages) {
  return isCalendarDate(date) ? undefined : messages.problems.date(messages.date);
}

function findPayerProblem(
  entries: readonly MemberEntry[],
  currency: Currency,
  messages: LiveLedgerMessages,
) {
  const payers = entries.filter(({ paid }) => paid.trim() !== "");
  if (payers.length === 0) return messages.problems.emptyColumn(messages.paid);
  let total = 0n;
  for (const { name, paid } of payers) {
    const problem = findAmountProblem(name, paid, currency, messages);
    if (problem !== undefined) return problem;
    total += parseMinorUnits(paid, currency.exponent) ?? 0n;
  }
  return isMinor(total) ? undefined : messages.problems.tooLarge(messages.paid);
}

function findSplitProblem(
  { mode, entries }: ExpenseDraft,
  currency: Currency,
  messages: LiveLedgerMessages,
) {
  const { problems, parts } = messages;
  const isEqual = mode === "equal" || mode === "adjustments";
  if (isEqual && !entries.some(({ isIncluded }) => isIncluded))
    return problems.nobodyIncluded(parts.equal);
  if (mode === "equal") return undefined;
  const filled = entries.filter(({ splitValue }) => splitValue.trim() !== "");
  if (!isEqual && filled.length === 0) return problems.emptyColumn(parts[mode]);
  const findProblem = ({ name, splitValue }: MemberEntry) => {
    const text = splitValue.trim();
    if (mode === "shares")
      return /^(?:0|[1-9]\d*)$/.test(text) ? undefined : problems.shares(name, text);
    if (mode === "percent")
      return /^(?:0|[1-9]\d{0,2})(?:\.\d{1,6})?$/.test(text)
        ? undefined
        : problems.percent(name, text);
    return findAmountProblem(name, text, currency, messages);
  };
  return filled.map(findProblem).find((problem) => problem !== undefined);
}

function findAmountProblem(
  field: string,
  text: string,
  { currency, exponent }: Currency,
  { problems }: LiveLedgerMessages,
) {
  if (text.trim() === "") return problems.empty(field);
  const minor = parseMinorUnits(text, exponent);
  if (minor === undefined) return problems.amount(field, text.trim(), currency, exponent);
  return isMinor(minor) ? undefined : problems.tooLarge(field);
}
