import { isEntries, isSameEntries } from "../../bosatsu/evaluate/dict-entries.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import { getDataField, isData } from "../../program/values.ts";
import type { CellStore } from "../program/actions.ts";
import type { StepResult } from "./step.ts";

/** A distinct set of cell contents that the replay has reached. */
export type ReplayState = {
  readonly store: CellStore;
  readonly hash: number;
  /** The cached result of running each operation from this state, by operation index. */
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
  if (!isSameValue(left.state, right.state) || left.otherCells.size !== right.otherCells.size)
    return false;
  if (left.otherCells === right.otherCells) return true;
  for (const [cell, value] of left.otherCells) {
    const other = right.otherCells.get(cell);
    if (other === undefined || !isSameValue(value, other)) return false;
  }
  return true;
}

/** The maximum number of nodes that one comparison visits. Values that would need more are treated as different. */
const comparedNodesMax = 1_000;

/** Compares values structurally, skipping shared parts. Functions and host objects are compared by identity. */
export function isSameValue(left: Value, right: Value): boolean {
  return isSame(left, right, { remainingNodes: comparedNodesMax });
}

function isSame(left: Value, right: Value, budget: { remainingNodes: number }): boolean {
  let [leftValue, rightValue] = [left, right];
  // Loop on the last field instead of recursing, because a list nests as deep as it is long.
  while (!Object.is(leftValue, rightValue)) {
    budget.remainingNodes -= 1;
    if (budget.remainingNodes < 0 || !isData(leftValue) || !isData(rightValue))
      return isSameDict(leftValue, rightValue, budget);
    if (leftValue.length !== rightValue.length || leftValue[0] !== rightValue[0]) return false;
    const last = leftValue.length - 1;
    for (let index = 1; index < last; index += 1) {
      if (!isSame(getDataField(leftValue, index), getDataField(rightValue, index), budget))
        return false;
    }
    if (last === 0) return true;
    [leftValue, rightValue] = [getDataField(leftValue, last), getDataField(rightValue, last)];
  }
  return true;
}

function isSameDict(left: Value, right: Value, budget: { remainingNodes: number }): boolean {
  const isSameWithinBudget = (leftValue: Value, rightValue: Value): boolean =>
    isSame(leftValue, rightValue, budget);
  if (budget.remainingNodes < 0 || !isEntries(left) || !isEntries(right)) return false;
  return isSameEntries(left, right, isSameWithinBudget);
}
