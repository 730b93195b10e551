import type { Int } from "../../bosatsu/evaluate/int.ts";
import { orderOfTexts } from "../../bosatsu/evaluate/text.ts";
import { dataIn, fieldIn, integerOf } from "../../program/values.ts";
import {
  type Ask,
  asking,
  askingAbout,
  initialBalances,
  type Request,
  type Start,
  textOf,
} from "./ask.ts";
import type { Program } from "./program.ts";

/**
 * Returns an `Ask` that reads only the needed keys of a given state, and creates missing keys if the
 * program has a `Default`.
 */
export function askingTouched(program: Program, start?: Start): Ask {
  if (start === undefined && program.specification.newKey === undefined) return asking(program);
  const initial = start === undefined ? initialBalances(program) : undefined;
  return (requests, searchBound) => {
    const balances = balancesOfTouched(program, requests, { initial, start });
    return askingAbout(program, balances, start !== undefined)(requests, searchBound);
  };
}

/** Returns the balances of the needed keys, sorted by key. Without a given state, all initial keys are included. */
function balancesOfTouched(
  program: Program,
  requests: readonly Request[],
  { initial, start }: { initial: ReadonlyMap<string, Int> | undefined; start: Start | undefined },
): ReadonlyMap<string, Int> {
  const keys = new Set(initial?.keys());
  addNeeded(program, requests, keys);
  const balances = new Map<string, Int>();
  for (const key of [...keys].sort(orderOfTexts)) {
    const known = initial === undefined ? start?.balanceOf(key) : initial.get(key);
    const balance = known ?? newBalance(program, key);
    if (balance !== undefined) balances.set(key, balance);
  }
  return balances;
}

/** Adds the keys that sums and properties are about, and those that the batch names. */
function addNeeded(
  { specification, evaluation }: Program,
  requests: readonly Request[],
  keys: Set<string>,
): void {
  const { bounds, properties, operations } = specification;
  for (const { sum = [] } of bounds) for (const key of sum) keys.add(key);
  for (const property of properties) for (const key of property.keys) keys.add(key);
  for (const { handler, input } of requests) {
    for (const { key } of operations.get(handler)?.rows ?? []) {
      keys.add(textOf(evaluation.call(key, input)));
    }
  }
}

/** Returns the default balance of a key that the state lacks, if the program has one. */
export function newBalance({ specification, evaluation }: Program, key: string): Int | undefined {
  const { newKey } = specification;
  if (newKey === undefined) return undefined;
  const balance = dataIn(evaluation.call(newKey, key));
  return balance[0] === 0 ? undefined : integerOf(fieldIn(balance, 1));
}
