import type { Split } from "@receipts/formats/ledger/events.ts";
import type { MemberAmount } from "@receipts/formats/ledger/ledger-values.ts";
import { isMinor, type Minor } from "@receipts/formats/ledger/minor.ts";
import { failure, type Result, success } from "@receipts/formats/result.ts";
import type { OperationResult } from "./base/result.ts";
import type { NamedEntity } from "./input/find-name.ts";
import { parseAmountOrZero } from "./input/parse-amount.ts";
import { parseDateInput } from "./input/parse-date.ts";
import { parseSplit } from "./input/portions.ts";
import { checkNewName, parseName, parseTitle } from "./input/visible-text.ts";
import { checkForgivenAmount } from "./input/write-off.ts";

// Reads the forms of a page with the input code of the commands. Recording the event checks the rest, such as its sums.

/** A member's row of the expense form. `part` is an amount, a weight, a percentage or an adjustment, by the split mode. */
export type ExpenseRow = NamedEntity & {
  readonly paid: string;
  readonly isIncluded: boolean;
  readonly part: string;
};

/** A member's name, and their balance in the form's currency. */
type Party = { readonly name: string; readonly balance: bigint };

export type PageForm =
  | {
      readonly kind: "expense";
      readonly title: string;
      readonly date: string;
      readonly currency: string;
      readonly mode: Split["mode"];
      readonly rows: readonly ExpenseRow[];
    }
  | {
      readonly kind: "transfer";
      readonly amount: string;
      readonly date: string;
      readonly currency: string;
      /** Set for a write-off. */
      readonly parties?: Readonly<Record<"debtor" | "creditor", Party>> | undefined;
    }
  | { readonly kind: "member"; readonly name: string; readonly members: readonly NamedEntity[] };

/** A page translates a problem by its code. `member` names the row, and `text` is the content of the field. */
export type FormProblem = {
  readonly field: "title" | "date" | "paid" | "included" | "part" | "amount" | "name";
  readonly code: string;
  readonly member?: string | undefined;
  readonly text?: string | undefined;
};

/** The fields of an event, or a new member's name. */
type FormResult = Result<Readonly<Record<string, unknown>>, FormProblem>;

type Form<Kind> = Extract<PageForm, { readonly kind: Kind }>;
type Place = Omit<FormProblem, "code">;

/** The embeddings, overrides and isolates of Unicode's bidirectional algorithm, which can reverse the text after them. */
const directionControl = /[\u202a-\u202e\u2066-\u2069]/;

export function readPageForm(form: PageForm): FormResult {
  if (form.kind === "transfer") return readTransfer(form);
  if (directionControl.test(form.kind === "expense" ? form.title : form.name))
    return failure({ field: form.kind === "expense" ? "title" : "name", code: "direction" });
  if (form.kind === "expense") return readExpense(form);
  const parsed = parseName(form.name);
  const checked = parsed.ok ? (checkNewName(parsed.value, form.members) ?? parsed) : parsed;
  const name = locate(checked, { field: "name", text: form.name });
  return name.ok ? success({ name: name.value }) : name;
}

function readExpense(form: Form<"expense">): FormResult {
  const title = locate(parseTitle(form.title), { field: "title", text: form.title });
  if (!title.ok) return title;
  const date = readDate(form.date);
  if (!date.ok) return date;
  const paidBy = readColumn(form, "paid");
  if (!paidBy.ok) return paidBy;
  if (paidBy.value.length === 0) return failure({ field: "paid", code: "nobody" });
  const minor = paidBy.value.reduce((sum, each) => sum + each.minor, 0n);
  if (!isMinor(minor)) return failure({ field: "paid", code: "out_of_range" });
  const split = readSplit(form);
  if (!split.ok) return split;
  const total = { currency: form.currency, minor };
  return success({
    date: date.value,
    title: title.value,
    total,
    paidBy: paidBy.value,
    split: split.value,
  });
}

/** The form names its mode, so an amount's sign does not make it an adjustment, as it does in a command. */
function readSplit(form: Form<"expense">): Result<Split, FormProblem> {
  const { mode, currency, rows } = form;
  const parse = (chosen: readonly ExpenseRow[], suffix: string | undefined, place: Place) => {
    const addSuffix = (part: string) => (part.endsWith(`${suffix}`) ? part : part + suffix);
    const list = chosen.map(({ id, part }) => ({
      name: id,
      share: suffix && addSuffix(part.normalize("NFKC").trim()),
    }));
    const findMember = (id: string) => success({ id, name: id });
    const lookup = { findMember, memberNames: new Set<string>() };
    return locate(parseSplit(list, { currency, minor: 0n }, lookup), place);
  };
  if (mode === "shares" || mode === "percent") {
    const suffix = mode === "shares" ? "x" : "%";
    const filled = rows.filter(({ part }) => part.trim() !== "");
    for (const row of filled) {
      const one = parse([row], suffix, { field: "part", member: row.name, text: row.part });
      if (!one.ok) return one;
    }
    return parse(filled, suffix, { field: "part" });
  }
  const included = rows.filter(({ isIncluded }) => isIncluded);
  const equal = parse(included, undefined, { field: "included" });
  if (mode === "equal") return equal;
  const amounts = readColumn(form, "part");
  if (!amounts.ok) return amounts;
  if (mode === "exact") {
    if (amounts.value.length === 0) return failure({ field: "part", code: "nobody" });
    return success({ mode, amounts: amounts.value });
  }
  if (!equal.ok) return equal;
  const among = included.map(({ id }) => id);
  return success({ ...equal.value, mode, among, adjustments: amounts.value });
}

function readColumn(
  { rows, currency }: Form<"expense">,
  field: "paid" | "part",
): Result<MemberAmount[], FormProblem> {
  const amounts: MemberAmount[] = [];
  for (const row of rows.filter((each) => each[field].trim() !== "")) {
    const minor = readAmount(currency, { field, member: row.name, text: row[field] });
    if (!minor.ok) return minor;
    amounts.push({ member: row.id, minor: minor.value });
  }
  return success(amounts);
}

function readTransfer({ amount: text, currency, parties, ...form }: Form<"transfer">): FormResult {
  const place = { field: "amount", text } as const;
  const minor = readAmount(currency, place);
  if (!minor.ok) return minor;
  const date = readDate(form.date);
  if (!date.ok) return date;
  const amount = { currency, minor: minor.value };
  // Recording the event reports an amount that is not positive.
  if (parties !== undefined && amount.minor > 0n) {
    const allowed = locate(checkForgivenAmount(amount, parties), place);
    if (!allowed.ok) return allowed;
  }
  return success({ date: date.value, amount });
}

function readAmount(currency: string, place: Place): Result<Minor, FormProblem> {
  const parsed = parseAmountOrZero(place.text ?? "", { currencies: [currency] });
  if (parsed?.ok === false) return locate<never>(parsed, place);
  return parsed?.value.currency === currency
    ? success(parsed.value.minor)
    : failure({ ...place, code: "malformed_amount" });
}

function readDate(text: string): Result<string, FormProblem> {
  return locate(parseDateInput(text, { today: undefined }), { field: "date" });
}

function locate<Value>(result: OperationResult<Value>, place: Place): Result<Value, FormProblem> {
  return result.ok ? result : failure({ ...place, code: result.error.reason ?? result.error.code });
}
