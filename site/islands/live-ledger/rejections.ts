import type { LiveLedgerMessages } from "../../i18n/en/live-ledger.ts";
import type { FormProblem, PageForm, RecordProblem } from "../../workers/live-ledger.messages.ts";

type RejectionContext = {
  readonly messages: LiveLedgerMessages;
  readonly getName: (member: string) => string;
  /** Formats minor units of the event's currency. */
  readonly formatAmount: (minor: bigint) => string;
};

type FormContext = Omit<RejectionContext, "getName"> & { readonly exponent: number };

/** Says why evenly could not read a form, and names the field. */
export function describeFormProblem(
  problem: FormProblem,
  form: PageForm,
  context: FormContext,
): string {
  const { field, code, member } = problem;
  const { problems, parts, description: title, date, paid, amount, name } = context.messages;
  const mode = form.kind === "expense" ? form.mode : "equal";
  const label = { title, date, paid, amount, name, included: parts.equal, part: parts[mode] }[
    field
  ];
  const text = problem.text?.trim() ?? "";
  if (problem.text !== undefined && text === "") return problems.empty(label);
  if (code === "name_taken") return problems.nameTaken(text);
  if (field === "included") return problems.nobodyIncluded(label);
  if (code === "nobody") return problems.emptyColumn(label);
  if (field === "date") return problems.date(label);
  if (field === "title" || form.kind === "member") return problems.label(label);
  if (field === "part" && (mode === "shares" || mode === "percent"))
    return problems[mode](member ?? label, text);
  return describeAmountProblem({ code, text, subject: member ?? label }, form, context);
}

function describeAmountProblem(
  { code, text, subject }: Readonly<Record<"code" | "text" | "subject", string>>,
  form: Exclude<PageForm, { readonly kind: "member" }>,
  { messages: { problems }, formatAmount, exponent }: FormContext,
): string {
  if (code === "out_of_range") return problems.tooLarge(subject);
  // The reader of `12.345` has followed the advice on separators already.
  if (code === "ambiguous_number" && text.normalize("NFKC").includes(","))
    return problems.ambiguous(subject, text);
  const isAboveDebt = code === "above_debt" || code === "no_debt";
  if (!isAboveDebt || form.kind !== "transfer" || form.parties === undefined)
    return problems.amount(subject, text, form.currency, exponent);
  const { debtor, creditor } = form.parties;
  // biome-ignore lint/complexity/useMathMinMax: Math.min takes no bigint
  const limit = -debtor.balance < creditor.balance ? -debtor.balance : creditor.balance;
  return limit > 0n
    ? problems.aboveDebt(debtor.name, creditor.name, formatAmount(limit))
    : problems.noDebt(debtor.name, creditor.name, form.currency);
}

/** Says why the ledger rejected an event, in the terms of the forms. Returns `undefined` for a problem that no form can cause. */
export function describeRejection(
  problem: RecordProblem,
  { messages, getName, formatAmount }: RejectionContext,
): string | undefined {
  const { problems } = messages;
  switch (problem.code) {
    case "same_member":
      return problems.sameMember(getName(problem.member));
    case "not_positive":
      return problems.notPositive(messages.amount);
    case "nothing_to_share":
      return problems.zeroSum(messages.paid);
    case "no_weight":
      return problems.zeroSum(messages.parts.shares);
    case "percent_sum":
      return problems.percentSum(problem.sum);
    case "exact_sum":
      return problems.exactSum(formatAmount(problem.sum), formatAmount(problem.total));
    case "wrong_sign":
      return problems.wrongSign(
        getName(problem.member),
        formatAmount(problem.amount),
        formatAmount(problem.total),
      );
    case "former_currency":
      return problems.formerCurrency(problem.currency, problem.ended);
    case "version_conflict":
    case "deleted_already":
    case "not_there":
    case "told_differently":
      return problems.outdated;
    default:
      return undefined;
  }
}
