import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import { add, type Int } from "../../../bosatsu/evaluate/int.ts";
import { breaksLimit, getLimitedSide, getLimitHeadroom } from "../../decide/escrow.ts";
import { type AdmissionProblem, type BlockingReason, getSide } from "../../decide/question.ts";
import type { RuleBound } from "../../rules/rules.ts";
import type { QueryRows } from "../session.ts";
import { formatUnits, parseUnits } from "../table/column-types.ts";
import type { Outlook } from "../table/forecast.ts";
import type { RowSnapshot } from "./decide-rows.ts";
import { listRowBounds } from "./row-bounds.ts";
import { getLimit, type RowLimit, refuseOnRow, setLimit } from "./row-rules.ts";
import type { CommitTarget } from "./target.ts";

/** Says that a verdict would differ with the other value of a limit's `check`, which the rules leave out. */
export type LimitWarning = { readonly limit: string; readonly message: string };

/** The rows on which the decision gives an operation's final verdict. */
type Judgment = Pick<RowSnapshot, "selectedRows" | "blockedBy"> & {
  readonly warnings: readonly LimitWarning[];
};

/** `rows` is the result of `readForecast`. It is null if no bound has a forecast, or if the query has failed. */
export type Forecast = { readonly outlooks: readonly Outlook[]; readonly rows: QueryRows | null };

/** One limit on one row that the operation names. */
type Comparison = {
  readonly bound: RuleBound;
  readonly key: string;
  readonly initial: Int;
  readonly delta: Int;
  /** Whether the operation creates the row. */
  readonly isNew: boolean;
  readonly before: RowLimit;
  readonly after: RowLimit;
};

/** Returns the rows, exempt from the limits that are checked only after the writes. */
export function waiveLaterLimits(target: CommitTarget, rows: QueryRows): QueryRows {
  const laterBounds = listRowBounds(target).filter(({ isAfter }) => isAfter);
  return rows.map((row) => {
    const waived = [...row];
    for (const { index } of laterBounds) setLimit(waived, index, "exempt");
    return waived;
  });
}

/** Returns a limit that a row would break as soon as it is created, unless the limit is only checked before. */
export function findLimitBrokenByNewRow(
  target: CommitTarget,
  { rows, selectedRows }: RowSnapshot,
): RuleBound | undefined {
  const newRows = selectedRows.filter(([key]) => !rows.has(key ?? ""));
  const isBeyond = (row: QueryRows[number], bound: RuleBound, index: number): boolean => {
    const initial = parseUnits(row[1] ?? "NULL", target.table.scale);
    const limit = getLimit(row, bound, index);
    if (initial === undefined || limit === undefined || limit === "exempt") return false;
    return getLimitHeadroom(initial, { ...bound, limit }) < 0;
  };
  return listRowBounds(target).find(
    ({ bound, index }) =>
      bound.check !== "before" && newRows.some((row) => isBeyond(row, bound, index)),
  )?.bound;
}

/** Checks the limits on the state that the problem's only operation has left, given its rows before and after. */
export function judgeLimits(
  target: CommitTarget,
  problem: AdmissionProblem,
  before: RowSnapshot,
  after: QueryRows,
): Judgment {
  const rows = copyRowsByKey(before);
  const warnings: LimitWarning[] = [];
  const blocking: Comparison[] = [];
  for (const { bound, index, isAfter } of listRowBounds(target)) {
    const comparisons = compareRows(problem, { bound, index }, before, after);
    const broken = comparisons.filter((each) => !holdsAfter(each));
    // Without `check`, a bound that has moved could be a used voucher, or a total that the operation has exceeded.
    const isEnforced =
      isAfter ||
      (bound.check === undefined && broken.some(({ before, after }) => after !== before));
    const unexpected = bound.check === undefined && comparisons.every(fitsBefore) ? broken : [];
    warnings.push(...unexpected.map((each) => createWarning(each, isEnforced, target.table.scale)));
    if (!isEnforced) continue;
    replaceLimits(rows, index, comparisons, getFinalLimit);
    blocking.push(...broken.filter((each) => !isApproaching(each)));
  }
  const [first] = blocking;
  return {
    selectedRows: [...rows.values()],
    blockedBy: first && toBlockingReason(first),
    warnings,
  };
}

/**
 * Returns the rows with the bounds that the problem's only operation would leave if it ran. A row is exempt from a bound
 * that is unknown. `mayMove` says that some bound is unknown or differs from its earlier value.
 */
export function forecastLimits(
  target: CommitTarget,
  problem: AdmissionProblem,
  before: RowSnapshot,
  { outlooks, rows: forecast }: Forecast,
): Pick<RowSnapshot, "selectedRows"> & { readonly mayMove: boolean } {
  const rows = copyRowsByKey(before);
  // A forecast lacks the rows that the operation would create.
  const isComplete = forecast !== null && rows.size === before.rows.size;
  let mayMove = false;
  for (const { bound, index } of listRowBounds(target)) {
    if (outlooks[index] === "fixed") continue;
    const hasForecast = isComplete && outlooks[index] === "forecast";
    const moving = compareRows(problem, { bound, index }, before, forecast ?? [])
      .filter(({ key }) => bound.key === undefined || bound.key === key)
      .filter((each) => !hasForecast || each.after !== each.before);
    replaceLimits(rows, index, moving, (each) =>
      hasForecast && each.after !== undefined ? getFinalLimit(each) : "exempt",
    );
    mayMove ||= moving.length > 0;
  }
  return { selectedRows: [...rows.values()], mayMove };
}

function copyRowsByKey({ selectedRows }: RowSnapshot) {
  return new Map(selectedRows.map((row) => [row[0], [...row]]));
}

function replaceLimits(
  rows: ReturnType<typeof copyRowsByKey>,
  index: number,
  comparisons: readonly Comparison[],
  chooseLimit: (comparison: Comparison) => RowLimit,
): void {
  for (const comparison of comparisons) {
    const row = rows.get(comparison.key);
    if (row !== undefined) setLimit(row, index, chooseLimit(comparison));
  }
}

function compareRows(
  { keys, operations: [operation] }: AdmissionProblem,
  { bound, index }: { readonly bound: RuleBound; readonly index: number },
  snapshot: RowSnapshot,
  rowsAfter: QueryRows,
): readonly Comparison[] {
  const indexLimits = (rows: QueryRows) =>
    new Map(rows.map((row) => [row[0], getLimit(row, bound, index)] as const));
  const [before, after] = [indexLimits(snapshot.selectedRows), indexLimits(rowsAfter)];
  const deltas = new Map(operation?.effects.map(({ key, delta }) => [key, delta]));
  return (operation?.touches ?? []).map((position) => {
    const { key = "", initial = 0 } = keys[position] ?? {};
    return {
      bound,
      key,
      initial,
      delta: deltas.get(position) ?? 0,
      isNew: !snapshot.rows.has(key),
      before: before.get(key),
      after: after.get(key),
    };
  });
}

/** Matches a debit under a floor, and a credit under a cap. */
function isApproaching({ bound, delta }: Comparison): boolean {
  return delta !== 0 && getSide(delta) === getLimitedSide(bound);
}

function fitsBefore(comparison: Comparison): boolean {
  return fitsLimit(comparison, comparison.before);
}

/** Returns whether the change of the balance fits a limit that stays as it is. */
function fitsLimit(comparison: Comparison, limit: RowLimit): boolean {
  const { bound, initial, delta } = comparison;
  if (limit === "exempt" || !isApproaching(comparison)) return true;
  return limit !== undefined && !breaksLimit({ ...bound, limit }, delta, add(initial, delta));
}

/**
 * Allows an existing row that already broke its limit to improve. With a floor of 0, -50 may stay or become -20, but not -60.
 * A debit must gain on the limit: -60 is allowed if the writes lower the floor to -11, but not to -10.
 */
function holdsAfter(comparison: Comparison): boolean {
  const { bound, initial, delta, isNew, before, after } = comparison;
  if (after === "exempt") return true;
  if (after === undefined) return before === undefined && !isApproaching(comparison);
  const headroom = getLimitHeadroom(add(initial, delta), { ...bound, limit: after });
  if (headroom >= 0) return true;
  if (isNew || before === "exempt" || before === undefined) return false;
  const earlier = getLimitHeadroom(initial, { ...bound, limit: before });
  return isApproaching(comparison) ? headroom > earlier : headroom >= earlier;
}

/**
 * Returns the limit on which the solver decides. Suppose that a debit takes -50 to -60, and its writes lower the floor from 0
 * to -40. The row has improved, but the solver would still defer the debit, so the row counts as exempt.
 */
function getFinalLimit(comparison: Comparison): RowLimit {
  const { after } = comparison;
  return holdsAfter(comparison) && !fitsLimit(comparison, after) ? "exempt" : after;
}

function toBlockingReason({
  bound: { name, kind },
  key,
  initial,
  delta,
  after,
}: Comparison): BlockingReason {
  return after === undefined || after === "exempt"
    ? refuseOnRow({ cause: "invalid limit", name, key })
    : { reason: "moved limit", key, initial, delta, limit: { name, kind, limit: after } };
}

function createWarning(
  { bound, key, initial, delta, after }: Comparison,
  isEnforced: boolean,
  scale: number,
): LimitWarning {
  const limit = after === undefined || after === "exempt" ? "NULL" : formatUnits(after, scale);
  const values = `${formatUnits(add(initial, delta), scale)} is not ${bound.kind.replace("_", " ")} ${limit}`;
  const fix = isEnforced
    ? 'Set "check": "before" on the limit to use its earlier value, or "check": "after" to keep this verdict.'
    : 'Set "check": "after" on the limit to defer such an operation, or "check": "before" to allow it.';
  const problem = `Its writes ${isEnforced ? "would leave" : "leave"} the limit ${quoteInput(bound.name)} false on ${key} (${values}).`;
  return { limit: bound.name, message: `${problem} ${fix}` };
}
