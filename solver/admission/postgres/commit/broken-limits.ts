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
import { getLimitColumn, isBoundBy, refuseOnRow } from "./row-rules.ts";
import type { CommitTarget } from "./target.ts";

/** Says that a verdict would differ with the other value of a limit's `check`, which the rules leave out. */
export type LimitWarning = { readonly limit: string; readonly message: string };

/** The rows on which the decision gives an operation's final verdict. */
type Judgment = Pick<RowSnapshot, "selectedRows" | "blockedBy"> & {
  readonly warnings: readonly LimitWarning[];
};

/** `rows` is the result of `readForecast`. It is null if no bound has a forecast, or if the query has failed. */
export type Forecast = { readonly outlooks: readonly Outlook[]; readonly rows: QueryRows | null };

/** One limit on one row that the operation names. A limit is undefined if it is not a number. */
type Comparison = {
  readonly bound: RuleBound;
  readonly key: string;
  readonly initial: Int;
  readonly delta: Int;
  /** Whether the operation creates the row. */
  readonly isNew: boolean;
  readonly before: Int | "exempt" | undefined;
  readonly after: Int | "exempt" | undefined;
};

/** Returns the rows, exempt from the limits that are checked only after the writes. */
export function waiveLaterLimits(target: CommitTarget, rows: QueryRows): QueryRows {
  const columns = listRowBounds(target).flatMap(({ index, isAfter }) =>
    isAfter ? [getLimitColumn(index) + 1] : [],
  );
  return rows.map((row) => row.map((value, column) => (columns.includes(column) ? "true" : value)));
}

/** Returns a limit that a row would break as soon as it is created, unless the limit is only checked before. */
export function findLimitBrokenByNewRow(
  target: CommitTarget,
  { rows, selectedRows }: RowSnapshot,
): RuleBound | undefined {
  const newRows = selectedRows.filter(([key]) => !rows.has(key ?? ""));
  const isBeyond = (row: QueryRows[number], bound: RuleBound, index: number): boolean => {
    const initial = parseUnits(row[1] ?? "NULL", target.table.scale);
    const limit = parseUnits(row[getLimitColumn(index)] ?? "NULL", 0);
    if (initial === undefined || limit === undefined) return false;
    return isBoundBy(row, bound, index) && getLimitHeadroom(initial, { ...bound, limit }) < 0;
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
  const rows = new Map(before.selectedRows.map((row) => [row[0], [...row]]));
  const warnings: LimitWarning[] = [];
  const blocking: Comparison[] = [];
  for (const { bound, index, isAfter } of listRowBounds(target)) {
    const comparisons = compareRows(problem, { bound, index }, before, after);
    // If several rows move towards a limit, its column could be a total that they share.
    const mayBeTotal = bound.check === undefined && comparisons.filter(isApproaching).length > 1;
    const broken = comparisons.filter((each) => !holdsAfter(each));
    const isEnforced =
      isAfter ||
      (mayBeTotal && broken.some((each) => isApproaching(each) && each.before !== "exempt"));
    const unexpected = bound.check === undefined && comparisons.every(fitsBefore) ? broken : [];
    warnings.push(...unexpected.map((each) => createWarning(each, isEnforced, target.table.scale)));
    if (!isEnforced) continue;
    for (const each of comparisons)
      rows.get(each.key)?.splice(getLimitColumn(index), 2, ...toColumns(each));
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
  const rows = new Map(before.selectedRows.map((row) => [row[0], [...row]]));
  // A forecast lacks the rows that the operation would create.
  const isComplete = forecast !== null && rows.size === before.rows.size;
  const moving = listRowBounds(target).flatMap(({ bound, index }) => {
    if (outlooks[index] === "fixed") return [];
    const isKnown = isComplete && outlooks[index] === "forecast";
    return compareRows(problem, { bound, index }, before, forecast ?? [])
      .filter(({ key }) => (bound.key ?? key) === key)
      .filter((each) => !isKnown || each.after !== each.before)
      .map((each) => ({ index, each, isKnown: isKnown && each.after !== undefined }));
  });
  for (const { index, each, isKnown } of moving) {
    const columns = isKnown ? toColumns(each) : [null, "true"];
    rows.get(each.key)?.splice(getLimitColumn(index), 2, ...columns);
  }
  return { selectedRows: [...rows.values()], mayMove: moving.length > 0 };
}

function compareRows(
  { keys, operations: [operation] }: AdmissionProblem,
  { bound, index }: { readonly bound: RuleBound; readonly index: number },
  snapshot: RowSnapshot,
  rowsAfter: QueryRows,
): readonly Comparison[] {
  const readLimit = (row: QueryRows[number]) =>
    isBoundBy(row, bound, index)
      ? parseUnits(row[getLimitColumn(index)] ?? "NULL", 0)
      : ("exempt" as const);
  const indexLimits = (rows: QueryRows) =>
    new Map(rows.map((row) => [row[0], readLimit(row)] as const));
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

function isApproaching({ bound, delta }: Comparison): boolean {
  return delta !== 0 && getSide(delta) === getLimitedSide(bound);
}

function fitsBefore(comparison: Comparison): boolean {
  return fitsLimit(comparison, comparison.before);
}

/** Returns whether the change of the balance fits a limit that stays as it is. */
function fitsLimit(comparison: Comparison, limit: Comparison["before"]): boolean {
  const { bound, initial, delta } = comparison;
  if (limit === "exempt" || !isApproaching(comparison)) return true;
  return limit !== undefined && !breaksLimit({ ...bound, limit }, delta, add(initial, delta));
}

/** An existing row that was beyond its limit may come closer, or keep its distance without a change in that direction. */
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

/** Returns the limit and the exemption. A row whose limit has come closer, but is still false, counts as exempt. */
function toColumns(comparison: Comparison): readonly (string | null)[] {
  const { after } = comparison;
  const isExempt = after === "exempt" || (holdsAfter(comparison) && !fitsLimit(comparison, after));
  return [isExempt || after === undefined ? null : String(after), String(isExempt)];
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
