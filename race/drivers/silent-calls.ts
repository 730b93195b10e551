// A call that returns nothing shows its outcome in its writes, so those can be compared instead of its query results.

import { formatParameter } from "../database/session.ts";
import { newIdMarker } from "../result/embedded-ids.ts";
import { type FactContext, type RowFact, toResponseFact } from "../result/facts.ts";
import { readReturnedLeaves } from "../result/returned-leaves.ts";
import type { RunWithRandomKeys } from "../result/returned-values.ts";
import type { RaceDatabaseState } from "../scheduler/database-state.ts";
import type { SentStatement } from "../scheduler/executed-step.ts";
import { toPositionKey, type VaryingValues } from "../scheduler/varying.ts";
import { replaceLiterals } from "../sql/literals.ts";
import { getRowCount, hasChangedData, readCallWrites } from "./call-writes.ts";

const uuid = "[\\da-f]{8}(?:-[\\da-f]{4}){3}-[\\da-f]{12}";
const time = "\\d{4}-\\d\\d-\\d\\d[ T][\\d:.]+|\\b1\\d{9}(?:\\d{3})?\\b";
const uuidLeafPattern = new RegExp(`^"${uuid}"$`, "i");
const uuidOrTimePattern = new RegExp(`${uuid}|${time}`, "gi");

/**
 * Returns whether a call's writes in a serial order show its outcome. They do not if it returns more than ids, because a
 * token or an instance of a class may contain what it has read, or if it only stores values that were already there.
 */
export function isShownByWrites(
  { rows }: RowFact,
  { executed: { steps, ended }, randomKeys }: RunWithRandomKeys,
  call: number,
  dbState: RaceDatabaseState,
): boolean {
  const blanks = ["undefined", newIdMarker, `"${newIdMarker}"`];
  const isSilent = readReturnedLeaves(ended[call]).every(
    ({ text }, index) =>
      blanks.includes(String(rows[index]?.[1])) ||
      uuidLeafPattern.test(text) ||
      randomKeys.has(text.slice(1, -1)),
  );
  const kept = readCallWrites(steps, call, dbState)?.kept;
  if (!isSilent || kept === undefined) return false;
  return (
    hasChangedData(steps, call, dbState) || !kept.some(({ response }) => getRowCount(response))
  );
}

/**
 * Returns the facts of a call's committed writes, with their values and responses, or `undefined` if they are not known.
 * A value that the call reads back counts too: no write shows it, and it may be a duplicate ticket number.
 */
export function getWriteFacts(
  { executed: { steps }, randomKeys }: RunWithRandomKeys,
  call: number,
  dbState: RaceDatabaseState,
  context: FactContext,
): readonly RowFact[] | undefined {
  const writes = readCallWrites(steps, call, dbState);
  if (writes === undefined) return undefined;
  return [...writes.kept, ...writes.readBacks].flatMap(({ statement, response }, index) => {
    const rows = [listSentValues(statement, context.varying, randomKeys)];
    return [
      { text: JSON.stringify([["writes", call, index], rows]), ids: [], rows },
      toResponseFact([call, index], statement.text, response, context),
    ];
  });
}

/** Masks only the UUIDs, random keys and times in a value that varies. The rest of it may come from a stale read. */
function listSentValues(
  { text, parameters }: SentStatement,
  { positions }: VaryingValues,
  randomKeys: ReadonlySet<string>,
) {
  const mask = (value: string, kind: "literal" | "parameter", index: number) =>
    positions.has(toPositionKey(text, kind, index))
      ? value
          .replace(/[\w-]+/g, (word) => (randomKeys.has(word) ? "?" : word))
          .replace(uuidOrTimePattern, "?")
      : value;
  return [
    replaceLiterals(text, (value, index) => mask(value, "literal", index)),
    ...parameters
      .map(formatParameter)
      .map((value, index) => (typeof value === "string" ? mask(value, "parameter", index) : value)),
  ];
}
