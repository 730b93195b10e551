import { splitPointer } from "@receipts/formats/json/json-pointer.ts";
import { getCurrencyExponent } from "@receipts/formats/ledger/currency-codes.ts";
import { getValueText, isNested } from "receipts/results/json-records.ts";

// yichus and evenly store an amount as an integer, such as 2550 for 25.50. The documents here come from `readJsonAt`.

type Fields = Readonly<Record<string, unknown>>;

/** The fields of evenly's documents that are amounts. */
const ledgerAmount = /\/(?:minor|sum|projected|computed|before|after)$/;

/** The fields of an admission that are amounts. */
const admissionAmount =
  /\/(?:initial|final|low|high|limit|amount|delta|headroom|need|shortfall|total|expected|got|\w+At(?:Least|Most))$/;

/** The amounts in the lists of a compact result: a limit, an initial balance, and each change of an operation. */
const compactAmount = /^\/(?:bounds\/\d+\/2|keys\/\d+\/1|operations\/\d+\/(?:[3579]|\d+[13579]))$/;

/** Returns the number of decimals that the integer at a pointer leaves out. It is 0 for any other value. */
export function countHiddenDecimals(root: unknown, pointer: string): number {
  const tokens = splitPointer(pointer);
  const parents: Fields[] = [];
  let value = root;
  for (const token of tokens) {
    if (!isNested(value)) return 0;
    parents.push(value as Fields);
    value = (value as Fields)[token];
  }
  if (isNested(value) || !/^-?\d+$/.test(getValueText(value))) return 0;
  // A script may have put the document inside one of its own.
  const top = parents.findLastIndex((it) => /^(?:yichus|evenly)\./.test(readText(it, "schema")));
  const document = parents[top];
  if (document === undefined) return 0;
  const path = `/${tokens.slice(top).join("/")}`;
  if (readText(document, "schema").startsWith("evenly."))
    return ledgerAmount.test(path) ? findCurrencyDecimals(document, parents.slice(top)) : 0;
  const isAmount = /^\/operations\/\d+\/input(?:\/|$)/.test(path)
    ? !isOnlyKey(parents[top + 2], getValueText(value))
    : admissionAmount.test(path) || compactAmount.test(path);
  return isAmount ? Number(readText(document, "scale")) : 0;
}

/** Returns the decimals of the currency that is nearest to an amount. A book's own list comes before the standard. */
function findCurrencyDecimals(document: Fields, parents: readonly Fields[]): number {
  const currency = parents
    .flatMap((parent) => [parent["total"], parent])
    .map((each) => readText(each, "currency"))
    .findLast(Boolean);
  const listed = [document["currencies"]]
    .flat()
    .find((it) => readText(it, "currency") === currency);
  return Number(listed ? readText(listed, "exponent") : (getCurrencyExponent(currency ?? "") ?? 0));
}

/** A result does not say which input fields are amounts, so any integer may be one, unless it only names a balance. */
function isOnlyKey(operation: Fields | undefined, text: string): boolean {
  const list = (name: string) => [operation?.[name]].flat();
  return (
    list("footprint").some((key) => getValueText(key) === text) &&
    !list("effects").some((effect) => readText(effect, "delta").replace("-", "") === text)
  );
}

function readText(record: unknown, key: string): string {
  return getValueText(Object(record)[key]);
}
