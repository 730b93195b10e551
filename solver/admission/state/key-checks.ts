import { isTotalLabel } from "@receipts/formats/tables/total-label.ts";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import { createInputError } from "../../program/input-error.ts";
import type { AdmissionProblem } from "../decide/question.ts";
import type { StartState } from "../program/build-problem.ts";
import type { Specification } from "../program/specification.ts";
import { listNewKeys } from "./lookalike-keys.ts";
import type { ParsedState } from "./read-table.ts";

/** A state that the user supplied. `keys` lists all of its keys, which is slow. */
export type SuppliedState = Pick<StartState, "getBalance" | "findSimilarKeys"> & {
  readonly path: string;
  readonly keys: () => Iterable<string>;
};

/**
 * Returns a warning for each key that a bound refers to but that appears in neither the state nor the batch. Throws an
 * `InputError` if the state has that key with different letter case or spacing, since the bound would then not apply
 * to the intended key.
 */
export function checkBoundKeys(
  { bounds }: Specification,
  state: SuppliedState,
  isInBatch: (key: string) => boolean,
): readonly string[] {
  const missing = bounds.flatMap(({ name, key, sum = [] }) =>
    (key === undefined ? sum : [key])
      .filter((boundKey) => state.getBalance(boundKey) === undefined && !isInBatch(boundKey))
      .map((boundKey) => ({ name, key: boundKey })),
  );
  if (missing.length === 0) return [];
  const normalize = (key: string): string => key.normalize("NFKC").trim().toLowerCase();
  const byNormalizedKey = new Map(Array.from(state.keys(), (key) => [normalize(key), key]));
  return missing.map(({ name, key }) => {
    const problem = `${state.path} has no key ${quoteInput(key)}, which the limit ${quoteInput(name)} names`;
    const lookalike = byNormalizedKey.get(normalize(key));
    if (lookalike !== undefined) {
      throw createInputError(
        `${problem}.`,
        `Keys match exactly. Did you mean ${quoteInput(lookalike)}?`,
      );
    }
    const similar = state.findSimilarKeys(key).map(quoteInput);
    return `${problem}${similar.length === 0 ? "" : `; similar keys: ${similar.join(", ")}`}.`;
  });
}

/** Throws an `InputError` if the batch would create a blank key. */
export function assertNoBlankKeys(problem: AdmissionProblem, state: SuppliedState): void {
  const blankKey = listNewKeys(problem, state).find((key) => key.trim() === "");
  if (blankKey === undefined) return;
  const id = problem.operations.find(({ footprint }) => footprint.includes(blankKey))?.id ?? "";
  throw createInputError(`The operation ${quoteInput(id)} has an empty key.`);
}

/** Returns a warning if the state's last row is labelled as a total and is the sum of the others. */
export function checkTotalRow(
  lastRow: ParsedState["lastRow"],
  state: SuppliedState,
): readonly string[] {
  if (lastRow === undefined || !isTotalLabel(lastRow.key)) return [];
  const getBalance = (key: string): bigint => BigInt(state.getBalance(key) ?? 0);
  let sum = 0n;
  for (const key of state.keys()) if (key !== lastRow.key) sum += getBalance(key);
  if (sum === 0n || sum !== getBalance(lastRow.key)) return [];
  return [
    `${state.path}: row ${lastRow.row}: ${quoteInput(lastRow.key)} looks like a row of totals, but is read as a key. Delete the row if it is not one.`,
  ];
}
