import { add, type Int } from "../../bosatsu/evaluate/int.ts";
import type { SourceLocation } from "../../bosatsu/tree/source.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import type { AdmissionProblem, KeyEffect } from "../decide/question.ts";
import { type ActionResult, type CellStore, runAction } from "../program/actions.ts";
import type { BalanceChange } from "../program/balances.ts";
import type { OperationRequest, StartState } from "../program/build-problem.ts";
import type { AdmissionProgram } from "../program/program.ts";

/** The inputs of a replay, which stay constant while it runs. */
export type ReplayContext = {
  readonly program: AdmissionProgram;
  readonly problem: AdmissionProblem;
  readonly requests: readonly OperationRequest[];
  /** The index of each key. */
  readonly keyIndices: ReadonlyMap<string, number>;
  /** The user-supplied state that replaces the specification's initial state. It may have more keys than the problem. */
  readonly startState?: StartState | undefined;
};

/** A key whose balance differs from the declared one. `undefined` means that the key does not exist. */
export type BalanceDifference = {
  readonly key: string;
  readonly expected: Int | undefined;
  readonly actual: Int | undefined;
};

export type StepResult = ActionResult & { readonly difference: BalanceDifference | undefined };

/** Balances by key position: an array for speed, or a function that computes them on demand. */
export type BalancesBefore = readonly Int[] | ((key: number) => Int);

/** Returns the contents of the program's cells before any operation has run. */
export function getInitialStore({ program, startState }: ReplayContext): CellStore {
  return { state: startState?.state ?? program.cell.cell.initial, otherCells: noOtherCells };
}

const noOtherCells: CellStore["otherCells"] = new Map();

/**
 * Runs one operation through its handler, and compares each key with its previous balance plus the declared effects.
 * Keys that the step did not change are known to be equal and are skipped.
 */
export function replayStep(
  context: ReplayContext,
  index: number,
  before: CellStore,
  balances: BalancesBefore,
): StepResult {
  const { program, problem, requests } = context;
  const request = requests[index];
  const handler = request === undefined ? undefined : program.handlers.get(request.handler);
  if (request === undefined || handler === undefined) throw new RangeError(`no request ${index}`);
  const action = program.evaluation.call(handler.run, request.input);
  const result = runAction(action, program.cell.cell, before, program.evaluation.call);
  const effects = dropSumEffects(context, problem.operations[index]?.effects ?? []);
  const changed = program.balances.diff(before.state, result.store.state);
  const difference = findFirstDifference(context, effects, changed, balances);
  return { store: result.store, writes: result.writes, difference };
}

/**
 * Drops the effects on pseudo-keys that stand for sums of keys. Those are indexed after the real keys, and handlers do
 * not know about them.
 */
function dropSumEffects(
  { problem, keyIndices }: ReplayContext,
  effects: readonly KeyEffect[],
): readonly KeyEffect[] {
  if (keyIndices.size === problem.keys.length) return effects;
  return effects.filter(({ key }) => key < keyIndices.size);
}

/** Returns how the cell's actual initial state differs from the specification's. */
export function findInitialDifference(context: ReplayContext): BalanceDifference | undefined {
  const { program, problem, startState } = context;
  if (startState !== undefined) return undefined;
  const actualInitial: Value = program.cell.cell.initial;
  const changed = program.balances.diff(program.specification.initial, actualInitial);
  return findFirstDifference(context, [], changed, (key) => problem.keys[key]?.initial ?? 0);
}

/**
 * Returns the first key, in the problem's key order, whose balance differs from the declared one. Unknown keys come
 * last.
 */
function findFirstDifference(
  { problem, keyIndices, startState }: ReplayContext,
  effects: readonly KeyEffect[],
  changes: readonly BalanceChange[],
  balances: BalancesBefore,
): BalanceDifference | undefined {
  if (isAsDeclared(problem, effects, changes, balances)) return undefined;
  const changed = new Map(changes.map(({ key, balance }) => [key, balance]));
  const affectedKeys = new Set(effects.map(({ key }) => key));
  let first: { readonly rank: number; readonly difference: BalanceDifference } | undefined;
  const compare = (key: string, keyIndex: number | undefined, delta: Int): void => {
    const previous =
      keyIndex === undefined ? startState?.getBalance(key) : getBalanceBefore(balances, keyIndex);
    const expected = previous === undefined ? undefined : add(previous, delta);
    const actual = changed.has(key) ? changed.get(key) : previous;
    const rank = keyIndex ?? problem.keys.length;
    if (actual === expected || (first !== undefined && first.rank <= rank)) return;
    first = { rank, difference: { key, expected, actual } };
  };
  for (const { key, delta } of effects) compare(problem.keys[key]?.key ?? "", key, delta);
  for (const key of changed.keys()) {
    const keyIndex = keyIndices.get(key);
    if (keyIndex === undefined || !affectedKeys.has(keyIndex)) compare(key, keyIndex, 0);
  }
  return first?.difference;
}

function getBalanceBefore(balances: BalancesBefore, key: number): Int {
  return typeof balances === "function" ? balances(key) : (balances[key] ?? 0);
}

/** Above this many effects, a map is faster than a scan. */
const scannedEffectsMax = 8;

/** Checks the common case quickly: exactly the declared keys changed, by the declared amounts. */
function isAsDeclared(
  { keys }: AdmissionProblem,
  effects: readonly KeyEffect[],
  changes: readonly BalanceChange[],
  balances: BalancesBefore,
): boolean {
  if (changes.length !== effects.length || effects.length > scannedEffectsMax) return false;
  for (const { key, delta } of effects) {
    const name = keys[key]?.key;
    if (findChangedBalance(changes, name) !== add(getBalanceBefore(balances, key), delta))
      return false;
  }
  return true;
}

function findChangedBalance(
  changes: readonly BalanceChange[],
  key: string | undefined,
): Int | undefined {
  for (const change of changes) if (change.key === key) return change.balance;
  return undefined;
}

/**
 * Returns the source location to report when a step deviates from the specification: its last write, or the handler if
 * it wrote nothing.
 */
export function findDriftLocation(
  { program, requests }: ReplayContext,
  index: number,
  result: ActionResult,
): SourceLocation {
  const lastWrite =
    result.writes.findLast(({ cell }) => cell === program.cell.cell) ?? result.writes.at(-1);
  if (lastWrite !== undefined) return lastWrite.location;
  const handler = program.handlers.get(requests[index]?.handler ?? "");
  if (handler === undefined) throw new RangeError(`no handler of request ${index}`);
  return handler.exported.location;
}
