import { documentSchemas } from "@receipts/formats/documents.ts";
import { findAmountMark } from "@receipts/formats/json/find-amount-mark.ts";
import {
  escapePointerToken,
  getAtPointer,
  splitPointer,
} from "@receipts/formats/json/json-pointer.ts";
import { getCurrencyExponent } from "@receipts/formats/ledger/currency-codes.ts";
import { formatDecimal } from "@receipts/formats/ledger/format-decimal.ts";
import { getValueText, isNested, stringPrefix } from "./json-records.ts";

// yichus and evenly store an amount as an integer, such as 2550 for 25.50. Scaling it automatically would turn
// "2550 cents" into "25.50 cents", so the author must state the scale. The documents here come from `readJsonAt`.

type Fields = Readonly<Record<string, unknown>>;

/** An integer, and the number of decimals that its document says it leaves out. */
export type Amount = {
  readonly stored: string;
  readonly decimals: number;
  /** Set for an operation's input, unless the result shows that it is an amount. */
  readonly isDoubtful: boolean;
};

/** Why a scale cannot show some values. With `mixed`, no scale can. */
export type ScaleProblem = {
  readonly kind: "missing" | "contradicted" | "mixed";
  readonly amount: Amount;
};

/** Checks the scale of one value, or of the cells of one column. A scale of 0 shows any stored integer. */
export function findScaleProblem(
  root: unknown,
  pointers: readonly string[],
  scale: number | undefined,
): ScaleProblem | undefined {
  if (scale === 0) return undefined;
  const numbers = pointers.filter((each) => /\d/.test(getValueText(getAtPointer(root, each))));
  const amounts = numbers.map((each) => findAmount(root, each));
  const amount = amounts.find((each) =>
    scale === undefined ? each?.decimals : each && !each.isDoubtful && each.decimals !== -scale,
  );
  if (amount === undefined) return undefined;
  if (amounts.some((each) => (each?.decimals ?? 0) !== amount.decimals))
    return { kind: "mixed", amount };
  return { kind: scale === undefined ? "missing" : "contradicted", amount };
}

/** Lists the pointers of a column's cells. An object of values has the columns `name` and `value`. */
export function listColumnPointers(root: unknown, pointer: string, key: string): readonly string[] {
  const table = getAtPointer(root, pointer);
  const rows = Object.keys(Object(table)).map((row) => `${pointer}/${escapePointerToken(row)}`);
  if (!Array.isArray(table)) return key === "value" ? rows : [];
  return rows.map((row) => row + (key.startsWith("/") ? key : `/${escapePointerToken(key)}`));
}

/** Describes a problem, after a subject such as "the column final stores". */
export function describeScaleProblem({ kind, amount }: ScaleProblem, scale = 0): string {
  const stored = `the amount ${formatDecimal(BigInt(amount.stored), BigInt(amount.decimals))} as ${amount.stored}`;
  if (kind === "mixed")
    return `${stored}, but its rows have different decimals, so no one scale fits`;
  return kind === "missing" ? stored : `${stored}, so the scale ${scale} is wrong`;
}

function findAmount(root: unknown, pointer: string): Amount | undefined {
  const tokens = splitPointer(pointer);
  const parents: Fields[] = [];
  let value = root;
  for (const token of tokens) {
    if (!isNested(value)) return undefined;
    parents.push(value as Fields);
    value = (value as Fields)[token];
  }
  const stored = getValueText(value);
  if (isNested(value) || !/^-?\d+$/.test(stored)) return undefined;
  // A script may have put the document inside one of its own.
  const top = parents.findLastIndex((it) => /^(?:yichus|evenly)\./.test(readText(it, "schema")));
  const document = parents[top];
  const name = readText(document, "schema");
  const schema = findSchema(name);
  const mark = schema && findAmountMark(schema, tokens.slice(top));
  if (document === undefined || mark === undefined) return undefined;
  const decimals = name.startsWith("evenly.")
    ? findCurrencyDecimals(document, parents.slice(top))
    : Number(readText(document, "scale")) || undefined;
  if (decimals === undefined) return undefined;
  // A compact result alternates indexes, which are numbers, with amounts, which are strings.
  if (mark.kind === "amount")
    return String(value).startsWith(stringPrefix)
      ? { stored, decimals, isDoubtful: false }
      : undefined;
  return toInputAmount(parents[top + mark.depth - 1], { stored, decimals });
}

/** A result does not say which input fields are amounts, so any integer may be one, unless it only names a balance. */
function toInputAmount(
  operation: Fields | undefined,
  { stored, decimals }: Omit<Amount, "isDoubtful">,
): Amount | undefined {
  const list = (field: string) => [operation?.[field]].flat();
  const isChange = list("effects").some((it) => readText(it, "delta").replace("-", "") === stored);
  const isKey = list("footprint").some((key) => getValueText(key) === stored);
  return isKey && !isChange ? undefined : { stored, decimals, isDoubtful: !isChange };
}

/** Returns the schema of a format. The latest known version stands in for one that a newer release has written. */
function findSchema(name: string): object | undefined {
  const format = name.replace(/\d+$/, "");
  const versions = [...documentSchemas.keys()].filter(
    (each) => each.replace(/\d+$/, "") === format,
  );
  return documentSchemas.get(name) ?? documentSchemas.get(versions.sort().at(-1) ?? "");
}

/** Returns the decimals of the currency that is nearest to an amount. A book's own list comes before the standard. */
function findCurrencyDecimals(document: Fields, parents: readonly Fields[]): number | undefined {
  const currency = parents
    .flatMap((parent) => [parent["total"], parent])
    .map((each) => readText(each, "currency"))
    .findLast(Boolean);
  const listed = [document["currencies"]]
    .flat()
    .find((it) => readText(it, "currency") === currency);
  const exponent = listed ? readText(listed, "exponent") : getCurrencyExponent(currency ?? "");
  return exponent === undefined ? undefined : Number(exponent);
}

function readText(record: unknown, key: string): string {
  return getValueText(Object(record)[key]);
}
