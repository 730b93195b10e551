// Recognizes the loser of optimistic locking: a call that has left no trace, and whose result may tell its caller so.

import { getSqlState } from "../database/sql-state.ts";
import { getReturnFact, isComparable } from "../result/returned-values.ts";
import type { Exchange } from "../scheduler/executed-step.ts";
import type { ExecutedInterleaving } from "../scheduler/run-interleaving.ts";
import { toReadKey } from "../sql/literals.ts";
import { toFailureKey } from "./call-failures.ts";
import { getRowCount, readCallWrites } from "./call-writes.ts";
import type { Comparison } from "./serial-comparison.ts";
import type { SerialRun } from "./serial-runs.ts";

/** A call whose guarded write has matched no row, with the values that it has read since then. */
type Loser = {
  readonly executed: ExecutedInterleaving;
  readonly call: number;
  readonly laterValues: readonly (string | null)[];
};

/** The exceptions of a fault in the code. They are recognized by name, because Jest has classes of its own. */
const faultNames = ["TypeError", "ReferenceError", "RangeError", "SyntaxError", "AssertionError"];

const causeDepthMax = 6;

/** These show a refusal only as the whole result. Beside `"saved"`, they are just a missing part. */
const emptyValues = ["undefined", "null", "[]"];

const wordPattern = /[\p{L}\p{N}_]+/gu;

/**
 * Returns whether a call's guarded write, which it keeps in every serial order, has matched no row, and whether the call
 * has then kept no write and reported that.
 */
export function hasBackedOut(
  executed: ExecutedInterleaving,
  call: number,
  serialRuns: readonly SerialRun[],
  comparison: Comparison,
): boolean {
  const { dbState } = comparison;
  const [writes, outcome] = [readCallWrites(executed.steps, call, dbState), executed.ended[call]];
  if (writes === undefined || outcome === undefined || writes.kept.length > 0) return false;
  const { exchanges, missed } = writes;
  const toKey = ({ statement }: Exchange) => toReadKey(statement.text);
  const guarded = missed.find((miss) =>
    serialRuns.every((run) =>
      readCallWrites(run.executed.steps, call, dbState)?.kept.some(
        (write) => toKey(write) === toKey(miss) && getRowCount(write.response),
      ),
    ),
  );
  if (guarded === undefined || exchanges.some(({ response }) => "refused" in response))
    return false;
  if (outcome.ok) {
    const laterValues = listValues(exchanges.slice(exchanges.indexOf(guarded)));
    return returnsRefusal({ executed, call, laterValues }, serialRuns, comparison);
  }
  return (
    getSqlState(outcome.error) === undefined &&
    // A test that lists its expected errors has ruled out the others.
    (comparison.isExpectedError?.(outcome.error) ?? !isFault(outcome.error)) &&
    serialRuns.every((run) => toFailureKey(run.executed.ended[call]) !== toFailureKey(outcome))
  );
}

/**
 * Returns whether a return value has a part that no call returns in any serial order, and that is not data. A call that
 * ignores its failed write and returns the winner's row also differs from every serial order, but has lost an update.
 */
function returnsRefusal(
  { executed, call, laterValues }: Loser,
  serialRuns: readonly SerialRun[],
  { maskedReturns, calls }: Comparison,
): boolean {
  const serials = serialRuns.map((run) => run.executed);
  const readParts = (run: ExecutedInterleaving, index: number, serial = run) =>
    getReturnFact(run, index, serial, { varying: maskedReturns }).rows.map(([path, text]) => ({
      path: String(path),
      text: String(text),
    }));
  const ownParts = serials.map((serial) => readParts(serial, call));
  // Where the whole value varies, any other value could be one more of its forms.
  const isMasked = (path: string) =>
    serials.some((serial) =>
      readParts(executed, call, serial).some(
        (part) => !isComparable(part.text) && [path, ""].includes(part.path),
      ),
    );
  const allParts = serials.flatMap((serial) => calls.flatMap((_, each) => readParts(serial, each)));
  const withoutData = createDataMask([executed, ...serials]);
  const spellings = new Map([
    ["t", "true"],
    ["f", "false"],
  ]);
  const laterTexts = laterValues.map((value) => spellings.get(String(value)) ?? String(value));
  return getReturnFact(executed, call, executed, { varying: new Set() }).rows.some((row) => {
    const [path, text] = [String(row[0]), String(row[1])];
    if (!isComparable(text) || isMasked(path) || laterTexts.includes(text)) return false;
    const others = allParts.filter((part) => part.path === path).map((part) => part.text);
    if (others.includes(text)) return false;
    if (emptyValues.includes(text)) return path === "";
    if (text === "true" || text === "false") return true;
    if (text.startsWith('"')) {
      const words = withoutData(text);
      return words !== "" && !others.map(withoutData).includes(words);
    }
    // A number is a code, such as a status or a row count, only if it replaces one that never changes.
    const codes = ownParts.map((parts) => parts.find((part) => part.path === path)?.text);
    const isCode = codes.every((code) => code !== undefined && code === codes[0]);
    return isCode && /^-?\d+$/.test(text) && laterValues.length === 0;
  });
}

/** Returns a function that keeps the words of a text which have no digit, and which no query has returned. */
function createDataMask(runs: readonly ExecutedInterleaving[]): (text: string) => string {
  const listWords = (text: string | null) => text?.toLowerCase().match(wordPattern) ?? [];
  const responses = runs
    .flatMap(({ steps }) => steps)
    .flatMap((step) => step.responses.map(([, response]) => ({ response })));
  const dataWords = new Set(listValues(responses).flatMap(listWords));
  return (text) =>
    listWords(text)
      .filter((word) => !dataWords.has(word) && !/\d/.test(word))
      .join(" ");
}

function listValues(exchanges: readonly Pick<Exchange, "response">[]): readonly (string | null)[] {
  return exchanges.flatMap(({ response }) => ("rows" in response ? response.rows.flat() : []));
}

function isFault(error: unknown, depth = 0): boolean {
  if (typeof error !== "object" || error === null || depth > causeDepthMax) return false;
  return (
    faultNames.includes(Reflect.get(error, "name")) ||
    isFault(Reflect.get(error, "cause"), depth + 1)
  );
}
