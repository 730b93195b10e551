import type { Int } from "../../../bosatsu/evaluate/int.ts";
import type {
  AdmissionProblem,
  BlockingReason,
  KeyLimit,
  ProblemOperation,
  RowRefusal,
} from "../../decide/question.ts";
import type { OperationRequest } from "../../program/build-problem.ts";
import { listLegs } from "../../program/legs.ts";
import type { AdmissionProgram } from "../../program/program.ts";
import { getLegSide, type Leg } from "../../rules/legs.ts";
import { isRowBound, type RowCondition, type RuleBound } from "../../rules/rules.ts";
import type { QueryRows } from "../session.ts";
import { parseUnits } from "../table/column-types.ts";

/** The index of the first input condition that a leg fails, by the operation's id and the leg's index. */
export type InputFailures = ReadonlyMap<string, ReadonlyMap<number, number>>;

/** A requirement that a row fails. It refuses the operations that take from the row, add to it, or either. */
type RowFailure = Pick<RowCondition, "name" | "on"> & {
  /** The index of the condition. Undefined for a limit that is not a number. */
  readonly index?: number;
};

/** The values of the rules: the result of `readRows`, and that of `findInputFailures`. */
type RuleValues = {
  readonly selectedRows: QueryRows;
  readonly inputFailures?: InputFailures | undefined;
};

type RowOutcome = {
  readonly limits: readonly KeyLimit[];
  readonly failures: readonly RowFailure[];
};

/** The key and the balance come before the values of `formatSelectItems`. */
const leadingColumnCount = 2;

/** Adds the bounds that the rows supply, and refuses the operations on rows that fail a condition. */
export function applyRowRules(
  program: AdmissionProgram,
  problem: AdmissionProblem,
  requests: readonly OperationRequest[],
  { selectedRows: rows, inputFailures }: RuleValues,
): AdmissionProblem {
  const bounds = program.rules?.bounds.filter(isRowBound) ?? [];
  const conditions = program.rules?.conditions ?? [];
  if (bounds.length + conditions.length === 0) return problem;
  const outcomes = new Map(rows.map((row) => [row[0], evaluateRow(row, bounds, conditions)]));
  const keys = problem.keys.map((state) => {
    if (state.sumOf !== undefined) return state;
    const outcome = outcomes.get(state.key);
    if (outcome === undefined) throw new Error(`the row of ${state.key} was not read`);
    return { ...state, limits: [...state.limits, ...outcome.limits] };
  });
  const operations = problem.operations.map((operation, index): ProblemOperation => {
    const request = requests[index];
    const failedLegs = inputFailures?.get(operation.id);
    const hasFailures =
      failedLegs !== undefined ||
      operation.footprint.some((key) => outcomes.get(key)?.failures.length);
    if (request === undefined || operation.blockedBy !== undefined || !hasFailures)
      return operation;
    for (const [position, leg] of listLegs(program, request).entries()) {
      const { key } = leg;
      const failure = findFailure(outcomes.get(key), leg);
      const first = Math.min(
        failure?.index ?? conditions.length,
        failedLegs?.get(position) ?? conditions.length,
      );
      const name = (conditions[first] ?? failure)?.name;
      if (name === undefined) continue;
      const cause = first < conditions.length ? "condition" : "invalid limit";
      return { ...operation, effects: [], blockedBy: refuseOnRow({ cause, name, key }) };
    }
    return operation;
  });
  return { ...problem, keys, operations };
}

export function refuseOnRow(row: RowRefusal): BlockingReason {
  const { cause, name, key } = row;
  const rule = `${name}${cause === "condition" ? "" : " is a number"} on ${key}`;
  return { reason: "refused", rule, row };
}

/** Returns the first requirement that refuses a leg. No limit refuses one that leaves the balance as it is. */
function findFailure(outcome: RowOutcome | undefined, leg: Leg): RowFailure | undefined {
  return outcome?.failures.find(
    ({ on, index }) =>
      on === undefined || (on === getLegSide(leg) && (index !== undefined || leg.delta !== 0)),
  );
}

/** A row's limit in minor units. It is undefined if the SQL gives no number. */
export type RowLimit = Int | "exempt" | undefined;

/** Returns the limit that the row bound at `index` sets for a row of `readRows`. */
export function getLimit(row: QueryRows[number], bound: RuleBound, index: number): RowLimit {
  if (!isBoundBy(row, bound, index)) return "exempt";
  return parseUnits(row[getBoundColumns(index).limit] ?? "NULL", 0);
}

/** Replaces the limit of the row bound at `index`, in a copy of a row of `readRows`. */
export function setLimit(row: (string | null)[], index: number, limit: RowLimit): void {
  const columns = getBoundColumns(index);
  row[columns.limit] = limit === "exempt" || limit === undefined ? null : String(limit);
  row[columns.isExempt] = String(limit === "exempt");
}

function getBoundColumns(index: number): Record<"limit" | "isExempt", number> {
  const limit = leadingColumnCount + 2 * index;
  return { limit, isExempt: limit + 1 };
}

/** Returns whether the row bound at `index` applies to the row. */
function isBoundBy(row: QueryRows[number], bound: RuleBound, index: number): boolean {
  const key = row[0] ?? "";
  const { key: boundedKey = key, except } = bound;
  const isExempt =
    row[getBoundColumns(index).isExempt] === "true" ||
    (Array.isArray(except) && except.includes(key));
  return !isExempt && boundedKey === key;
}

function evaluateRow(
  row: QueryRows[number],
  bounds: readonly RuleBound[],
  conditions: readonly RowCondition[],
): RowOutcome {
  const values = row.slice(leadingColumnCount);
  const limits: KeyLimit[] = [];
  const failures: RowFailure[] = [];
  for (const [index, { name, on }] of conditions.entries())
    if (values[2 * bounds.length + index] !== "true") failures.push({ name, on, index });
  for (const [index, bound] of bounds.entries()) {
    const limit = getLimit(row, bound, index);
    if (limit === "exempt") continue;
    const { name, kind } = bound;
    // A missing limit could mean "none" or "zero", so nothing may move the balance in its direction.
    if (limit === undefined) failures.push({ name, on: kind === "at_least" ? "takes" : "adds" });
    else limits.push({ name, kind, limit });
  }
  return { limits, failures };
}
