import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import type { KeyLimit } from "../../admission/decide/question.ts";
import { listLegs } from "../../admission/program/legs.ts";
import type { AdmissionProgram } from "../../admission/program/program.ts";
import { add, type Int } from "../../bosatsu/evaluate/int.ts";
import type { Leg } from "../../declared/legs.ts";
import { isRowBound } from "../../declared/rules.ts";
import { AdmissionError } from "../error.ts";
import type { QueryRows } from "../session.ts";
import type { RowSnapshot } from "./decide-rows.ts";
import type { BatchEntry } from "./model.ts";
import { evaluateRow, findFailure } from "./row-rules.ts";

/**
 * Checks that the batch's own writes and triggers have not invalidated a verdict, as when a write marks a voucher as
 * used. Each operation on a row but the first must also pass the limits and conditions in `writtenRows`. The error
 * names no operation, so the batch is split until each one is decided on the writes of those before it.
 */
export function verifyRowRules(
  program: AdmissionProgram,
  admitted: readonly BatchEntry[],
  { rows, selectedRows }: RowSnapshot,
  writtenRows: QueryRows,
): void {
  const bounds = program.rules?.bounds.filter(isRowBound) ?? [];
  const conditions = program.rules?.conditions ?? [];
  if (bounds.length + conditions.length === 0) return;
  const earlierValues = new Map(selectedRows.map(([key, , ...values]) => [key, values.join()]));
  const outcomes = new Map(
    writtenRows
      .filter(([key, , ...values]) => earlierValues.get(key) !== values.join())
      .map((row) => [row[0], evaluateRow(row, bounds, conditions)]),
  );
  if (outcomes.size > 0) checkLaterOperations(program, admitted, rows, outcomes);
}

function checkLaterOperations(
  program: AdmissionProgram,
  admitted: readonly BatchEntry[],
  rows: RowSnapshot["rows"],
  outcomes: ReadonlyMap<unknown, ReturnType<typeof evaluateRow>>,
): void {
  /** The balances of the rows that earlier operations have named. */
  const balances = new Map<string, Int>();
  for (const { request } of admitted) {
    const legs = listLegs(program, request);
    for (const [key, deltas] of groupDeltas(legs)) {
      const before = balances.get(key);
      const change = deltas.reduce<Int>(add, 0);
      const balance = add(before ?? rows.get(key) ?? 0, change);
      balances.set(key, balance);
      const outcome = outcomes.get(key);
      if (before === undefined || outcome === undefined) continue;
      const violated =
        deltas.map((delta) => findFailure(outcome, delta)).find(Boolean) ??
        findViolatedLimit(outcome.limits, change, balance);
      if (violated !== undefined) throw createError(violated.name, key);
    }
  }
}

function groupDeltas(legs: readonly Leg[]): ReadonlyMap<string, readonly Int[]> {
  const groups = new Map<string, readonly Int[]>();
  for (const { key, delta } of legs) groups.set(key, [...(groups.get(key) ?? []), delta]);
  return groups;
}

function findViolatedLimit(limits: readonly KeyLimit[], change: Int, balance: Int) {
  return limits.find(({ kind, limit }) =>
    kind === "at_least" ? change < 0 && balance < limit : change > 0 && balance > limit,
  );
}

function createError(rule: string, key: string): AdmissionError {
  return new AdmissionError(
    "operation",
    `A trigger or one of your writes changed ${quoteInput(rule)} on ${quoteInput(key)}, and an earlier operation of the batch names that row too. Submit this operation again, in a later batch.`,
  );
}
