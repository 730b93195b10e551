import { inMessage } from "@receipts/formats/text/message-text.ts";
import { sourcesFault } from "../../program/fault.ts";
import type { Question } from "../decide/question.ts";
import { isTotalLabel } from "../layout/total-row.ts";
import type { Start } from "../program/ask.ts";
import type { Specification } from "../program/specification.ts";
import type { ReadState } from "./read-table.ts";

/** A state that the user supplied. `keys` lists all of its keys, which is slow. */
export type KnownKeys = Pick<Start, "balanceOf" | "near"> & {
  readonly path: string;
  readonly keys: () => Iterable<string>;
};

/**
 * Returns a warning for each key that a bound names but that neither the state nor the batch has. Throws a
 * `FaultError` if the state has that key in another case or spacing, since the bound then misses its target.
 */
export function unmatchedBounds(
  { bounds }: Specification,
  state: KnownKeys,
  isInBatch: (key: string) => boolean,
): readonly string[] {
  const missing = bounds.flatMap(({ name, key, sum = [] }) =>
    (key === undefined ? sum : [key])
      .filter((each) => state.balanceOf(each) === undefined && !isInBatch(each))
      .map((each) => ({ name, key: each })),
  );
  if (missing.length === 0) return [];
  const folded = (key: string): string => key.normalize("NFKC").trim().toLowerCase();
  const twins = new Map(Array.from(state.keys(), (key) => [folded(key), key]));
  return missing.map(({ name, key }) => {
    const problem = `${state.path} has no key ${inMessage(key)}, which the limit ${inMessage(name)} names`;
    const twin = twins.get(folded(key));
    if (twin !== undefined) {
      throw sourcesFault(`${problem}.`, `Keys match exactly. Did you mean ${inMessage(twin)}?`);
    }
    const near = state.near(key).map(inMessage);
    return `${problem}${near.length === 0 ? "" : `; similar keys: ${near.join(", ")}`}.`;
  });
}

/**
 * Throws a `FaultError` if the batch would create a key that is blank, or that differs from an existing key
 * only by surrounding spaces. Nobody would see that it is another account.
 */
export function refuseStrayKeys({ keys, operations }: Question, state: KnownKeys): void {
  const created = keys.flatMap(({ key, sumOf }) =>
    sumOf === undefined && state.balanceOf(key) === undefined ? [key] : [],
  );
  if (created.length === 0) return;
  const padded = new Map<string, string>();
  for (const key of state.keys()) if (key !== key.trim()) padded.set(key.trim(), key);
  const twinOf = (bare: string): string | undefined =>
    state.balanceOf(bare) === undefined ? padded.get(bare) : bare;
  for (const key of created) {
    const twin = twinOf(key.trim());
    if (key.trim() !== "" && twin === undefined) continue;
    const id = operations.find(({ footprint }) => footprint.includes(key))?.id;
    if (id === undefined) continue;
    const subject = `The operation ${inMessage(id)}`;
    if (twin === undefined) throw sourcesFault(`${subject} has an empty key.`);
    throw sourcesFault(
      `${subject} would create the key ${inMessage(key)}, but ${state.path} has ${inMessage(twin)}.`,
      "Keys match exactly, including spaces. Use the same spelling in both files.",
    );
  }
}

/** Returns a warning if the state's last row is labelled as a total and is the sum of the others. */
export function totalWarnings(last: ReadState["last"], state: KnownKeys): readonly string[] {
  if (last === undefined || !isTotalLabel(last.key)) return [];
  const balanceOf = (key: string): bigint => BigInt(state.balanceOf(key) ?? 0);
  let sum = 0n;
  for (const key of state.keys()) if (key !== last.key) sum += balanceOf(key);
  if (sum === 0n || sum !== balanceOf(last.key)) return [];
  return [
    `${state.path}: row ${last.row}: ${inMessage(last.key)} looks like a row of totals, but is read as a key. Delete the row if it is not one.`,
  ];
}
