import { breaksLimit, getLimitedSide } from "../../admission/decide/escrow.ts";
import { type AdmissionProblem, getSide } from "../../admission/decide/question.ts";
import { add, type Int } from "../../bosatsu/evaluate/int.ts";
import { isRowBound, type RuleBound } from "../../declared/rules.ts";
import type { QueryRows } from "../session.ts";
import { parseUnits } from "../table/column-types.ts";
import type { RowExpressions } from "../table/row-expressions.ts";
import { getLimitColumn, isBoundBy } from "./row-rules.ts";

/** The results of `readRows` around one operation, its writes and its triggers. */
type RowsAround = { readonly before: QueryRows; readonly after: QueryRows };

/**
 * Checks the limits on the state that the problem's only operation has left. If it has broken any, returns the rows as
 * they were before, but with the new values of those limits. The operation is not admitted on these rows.
 */
export function findBrokenLimits(
  bounds: readonly RuleBound[],
  expressions: RowExpressions,
  { keys, operations }: AdmissionProblem,
  { before, after }: RowsAround,
): QueryRows | undefined {
  const effects = operations[0]?.effects.filter(({ key }) => keys[key]?.sumOf === undefined) ?? [];
  const amended = new Map(before.map((row) => [row[0], [...row]]));
  const rowsAfter = new Map(after.map((row) => [row[0], row]));
  let isBroken = false;
  for (const [index, bound] of bounds.filter(isRowBound).entries()) {
    const side = getLimitedSide(bound);
    const approaching = effects.filter(({ delta }) => getSide(delta) === side);
    // A write may lower a row's own quota for later operations. With several rows, the column could be a shared total.
    if (approaching.length < 2 && !expressions.bounds[index]?.readsOtherRows) continue;
    const column = getLimitColumn(index);
    for (const { key, delta } of approaching) {
      const { key: name, initial = 0 } = keys[key] ?? {};
      const [row = [], rowAfter = []] = [amended.get(name), rowsAfter.get(name)];
      const isBound = [row, rowAfter].every((each) => isBoundBy(each, bound, index));
      if (!isBound || fitsLimit(bound, rowAfter[column], initial, delta)) continue;
      row[column] = rowAfter[column] ?? null;
      isBroken = true;
    }
  }
  return isBroken ? [...amended.values()] : undefined;
}

/** A limit that is not a number admits no change in its direction. */
function fitsLimit(bound: RuleBound, text: string | null | undefined, initial: Int, delta: Int) {
  const limit = parseUnits(text ?? "NULL", 0);
  return limit !== undefined && !breaksLimit({ ...bound, limit }, delta, add(initial, delta));
}
