// A check before a guarded write stops the later call of a serial order, so serial orders show both a success and a
// refusal. A call that passes the check and then loses must answer like the refusal, although in other words.
//
// FROZEN, as a part of `undeclared-losers.ts`.

import { getReturnFact } from "../result/returned-values.ts";
import type { ExecutedInterleaving } from "../scheduler/run-interleaving.ts";
import type { Comparison } from "./serial-comparison.ts";

/** A call in one run. */
export type CallRun = { readonly executed: ExecutedInterleaving; readonly call: number };

/** A primitive in a return value, such as `false` at the path `.ok`. */
export type ReturnPart = { readonly path: string; readonly text: string };

/** The serial runs in which any call keeps a guarded write, and those in which a check stops the loser before it. */
export type CheckOutcomes = {
  readonly winners: readonly CallRun[];
  readonly refusals: readonly CallRun[];
};

/** A call that ignores its failed write gets these from the missing row. */
const missingRowPattern = /\b(?:undefined|NaN)\b|^\[\]$/;

/**
 * Returns whether a loser's result resembles the check's refusal rather than a success. `newParts` are the parts of its
 * return value that could report a conflict, and that no serial order has.
 */
export function resemblesRefusal(
  loser: CallRun,
  newParts: readonly ReturnPart[],
  { winners, refusals }: CheckOutcomes,
  comparison: Comparison,
): boolean {
  const read = (run: CallRun) => readReturnParts(run, run.executed, comparison);
  const [won, refused] = [winners.flatMap(read), refusals.flatMap(read)];
  const own = readReturnParts(loser, loser.executed, { maskedReturns: new Set() });
  const masked = winners
    .filter(({ call }) => call === loser.call)
    .flatMap(({ executed }) => readReturnParts(loser, executed, comparison));
  if (masked.some((part) => includesPart(won, part) && !includesPart(refused, part))) return false;
  // A function that finds or creates a row returns it in every order, so its second call is not refused.
  const hasCommonParts = won.every(
    (part) => !includesPart(refused, part) || includesPart(masked, part),
  );
  if (loser.executed.ended[loser.call]?.ok === false) return hasCommonParts;
  const statuses = own.filter(
    ({ path }) => hasStatus(won, path, "2") && hasStatus(refused, path, "4"),
  );
  if (!statuses.every(({ path }) => hasStatus(own, path, "4"))) return false;
  const isReworded =
    newParts.some(({ text }) => !missingRowPattern.test(text)) ||
    statuses.some((part) => !includesPart(refused, part));
  const hasRefusalPart = own.some(
    (part) => includesPart(refused, part) && !includesPart(won, part),
  );
  if (isReworded) return hasRefusalPart || statuses.length > 0 || hasCommonParts;
  const omitsReason = refusals
    .map(read)
    .every((parts) => parts.length > own.length && own.every((part) => includesPart(parts, part)));
  return omitsReason && hasRefusalPart && hasCommonParts;
}

/** Returns the parts of a call's return value, masked for the comparison with `serial`. */
export function readReturnParts(
  { executed, call }: CallRun,
  serial: ExecutedInterleaving,
  { maskedReturns }: Pick<Comparison, "maskedReturns">,
): readonly ReturnPart[] {
  return getReturnFact(executed, call, serial, { varying: maskedReturns }).rows.map(
    ([path, text]) => ({ path: String(path), text: String(text) }),
  );
}

function includesPart(parts: readonly ReturnPart[], { path, text }: ReturnPart): boolean {
  return parts.some((part) => part.path === path && part.text === text);
}

/** Returns whether the value at a path can be an HTTP status of the class that starts with `digit`. */
function hasStatus(parts: readonly ReturnPart[], path: string, digit: "2" | "4"): boolean {
  return parts.some(
    (part) => part.path === path && /^\d{3}$/.test(part.text) && part.text.startsWith(digit),
  );
}
