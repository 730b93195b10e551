import { isEntries, isSameEntries } from "../../bosatsu/evaluate/dict-entries.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import { getDataField, isData } from "../../program/values.ts";
import type { CellStore } from "../program/actions.ts";
import type { StepResult } from "./step.ts";

/** A distinct set of cell contents that the replay has reached. */
export type ReplayState = {
  readonly store: CellStore;
  readonly hash: number;
  /** The cached outcome of running each operation from here. */
  readonly transitions: Map<number, StepResult>;
};

/** Returns a function that interns indistinguishable cell stores. Equal stores must have equal hashes modulo 2^32. */
export function createStateInterner(): (store: CellStore, hash: number) => ReplayState {
  const byHash = new Map<number, ReplayState[]>();
  return (store, hash) => {
    const bucket = byHash.get(hash | 0);
    const existing = bucket?.find((each) => isSameStore(each.store, store));
    if (existing !== undefined) return existing;
    const state: ReplayState = { store, hash: hash | 0, transitions: new Map() };
    if (bucket === undefined) byHash.set(state.hash, [state]);
    else bucket.push(state);
    return state;
  };
}

function isSameStore(left: CellStore, right: CellStore): boolean {
  if (!isSameValue(left.state, right.state) || left.others.size !== right.others.size) return false;
  if (left.others === right.others) return true;
  for (const [cell, value] of left.others) {
    const other = right.others.get(cell);
    if (other === undefined || !isSameValue(value, other)) return false;
  }
  return true;
}

/** The most nodes that one comparison visits. Values that need more count as different. */
const comparedNodesMax = 1_000;

/** Compares values structurally, skipping shared parts. Functions and host objects are compared by identity. */
export function isSameValue(left: Value, right: Value): boolean {
  return isSame(left, right, { parts: comparedNodesMax });
}

function isSame(left: Value, right: Value, budget: { parts: number }): boolean {
  let [one, other] = [left, right];
  // Loop on the last field instead of recursing, because a list nests as deep as it is long.
  while (!Object.is(one, other)) {
    budget.parts -= 1;
    if (budget.parts < 0 || !isData(one) || !isData(other)) return isSameDict(one, other, budget);
    if (one.length !== other.length || one[0] !== other[0]) return false;
    const last = one.length - 1;
    for (let index = 1; index < last; index += 1) {
      if (!isSame(getDataField(one, index), getDataField(other, index), budget)) return false;
    }
    if (last === 0) return true;
    [one, other] = [getDataField(one, last), getDataField(other, last)];
  }
  return true;
}

function isSameDict(left: Value, right: Value, budget: { parts: number }): boolean {
  const isSameWithinBudget = (one: Value, other: Value): boolean => isSame(one, other, budget);
  if (budget.parts < 0 || !isEntries(left) || !isEntries(right)) return false;
  return isSameEntries(left, right, isSameWithinBudget);
}
