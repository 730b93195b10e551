import type { Evaluation } from "../../bosatsu/evaluate/evaluate.ts";
import type { Int } from "../../bosatsu/evaluate/int.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import {
  expectData,
  expectInt,
  getDataField,
  getStringField,
  listToArray,
} from "../../program/values.ts";
import { diffDicts, getDictEntries } from "./dict-changes.ts";
import type { StateView } from "./specification.ts";

/** Presents a state as the balances of its keys. */
export type BalanceView = {
  /**
   * Returns the balance of every key, in the order in which the specification lists them. `duplicateKey` is the first
   * key that is listed twice, if any.
   */
  readonly listAll: (state: Value) => {
    readonly balances: ReadonlyMap<string, Int>;
    readonly duplicateKey: string | undefined;
  };
  /** Returns the keys whose balance may differ, each once. All other keys are unchanged. */
  readonly diff: (before: Value, after: Value) => readonly BalanceChange[];
};

/** A key and its new balance, which is `undefined` if the key was removed. */
export type BalanceChange = { readonly key: string; readonly balance: Int | undefined };

export function createBalanceView(view: StateView, { call }: Evaluation): BalanceView {
  if (view.tag === "entries") {
    const getBalance = (entry: Value): Int => expectInt(call(view.balance, entry));
    const getEntries = memoizeLast((state) => call(view.entries, state));
    return {
      listAll: (state) => ({
        balances: mapValues(getDictEntries(getEntries(state)), getBalance),
        duplicateKey: undefined,
      }),
      diff: (before, after) =>
        before === after
          ? []
          : diffDicts(getEntries(before), getEntries(after)).map(({ key, entry }) => ({
              key,
              balance: entry === undefined ? undefined : getBalance(entry),
            })),
    };
  }
  const listAll: BalanceView["listAll"] = (state) => {
    const balances = new Map<string, Int>();
    let duplicateKey: string | undefined;
    for (const item of listToArray(call(view.items, state))) {
      const pair = expectData(item);
      const key = getStringField(pair, 1);
      if (balances.has(key)) duplicateKey ??= key;
      balances.set(key, expectInt(getDataField(pair, 2)));
    }
    return { balances, duplicateKey };
  };
  return {
    listAll,
    diff: (before, after) => (before === after ? [] : diffByListing(before, after)),
  };

  // The listing function may depend on anything in the state, so the only safe way to find changes is to list all
  // balances again.
  function diffByListing(before: Value, after: Value): readonly BalanceChange[] {
    const current = listAll(after).balances;
    const changes: BalanceChange[] = Array.from(current, ([key, balance]) => ({ key, balance }));
    for (const key of listAll(before).balances.keys()) {
      if (!current.has(key)) changes.push({ key, balance: undefined });
    }
    return changes;
  }
}

/** Memoizes only the most recent call. That is enough because the state after one step is the state before the next. */
function memoizeLast(compute: (state: Value) => Value): (state: Value) => Value {
  let last: { readonly state: Value; readonly result: Value } | undefined;
  return (state) => {
    if (last?.state !== state) last = { state, result: compute(state) };
    return last.result;
  };
}

function mapValues<From, To>(
  map: ReadonlyMap<string, From>,
  transform: (value: From) => To,
): ReadonlyMap<string, To> {
  const mapped = new Map<string, To>();
  for (const [key, value] of map) mapped.set(key, transform(value));
  return mapped;
}
