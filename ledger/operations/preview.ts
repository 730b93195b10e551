import { failure, success } from "@receipts/formats/result.ts";
import type { OperationResult } from "../api/result.ts";
import { apiFailure } from "../api/result.ts";
import type { Database, Session, TransactionMode } from "../store/database.ts";
import { getSqlState, SQL_STATE } from "../store/sql-state.ts";
import { tryTransaction } from "../store/try-transaction.ts";
import type { Problem, WriteOptions, WriteResult } from "../types.ts";
import {
  type Call,
  identifyCall,
  readCallResult,
  reusedSeedFailure,
  writeCallResult,
} from "./call-records.ts";
import type { GuessListener } from "./find-name.ts";
import { isTimestamp } from "./timestamps.ts";

/** Wraps a preview's result as a failure, because `tryTransaction` rolls back only when its callback returns a failure. */
type PreviewRollback = { readonly code: "previewed"; readonly writeResult: WriteResult };

type WriteCallback = (
  session: Session,
  onGuess: GuessListener | undefined,
) => Promise<OperationResult<WriteSummary>>;

/** The result of a write without `guesses`, the list of misspelled names that were replaced by the closest match. */
export type WriteSummary = Omit<WriteResult, "guesses">;

/** The options of a write. The library adds `call`. Commands do not, because each of them has a random seed. */
export type CallOptions = WriteOptions & { readonly call?: Call };

/**
 * Runs a write in one transaction, and adds to its result the misspelled names that were replaced by the closest
 * match. In preview mode, the transaction is rolled back. A retried library call returns its first result.
 */
export async function runWrite(
  database: Database,
  mode: TransactionMode,
  options: CallOptions,
  work: WriteCallback,
): Promise<OperationResult<WriteResult>> {
  const { at, seed, preview = false, guess = false } = options;
  if (!isTimestamp(at)) {
    return apiFailure(
      "shape",
      `"${at}" is not a timestamp: use the format 2026-10-03T09:12:00.000Z`,
      "at",
    );
  }
  // Untyped callers can omit the seed. All such calls would count as retries of the first.
  if ((seed ?? "") === "")
    return apiFailure(
      "shape",
      "the seed is missing: pass a new one for each call, such as a UUID",
      "seed",
    );
  const call = options.call && (await identifyCall(options.call, seed));
  // A call with the same key may have committed while this one waited for the group's lock, or for a derived id.
  const readConcurrentResult = async () =>
    call && database.transaction(mode, (session) => readCallResult(session, call));
  const outcome = await tryTransaction<WriteResult, Problem | PreviewRollback>(
    database,
    mode,
    async (session) => {
      const firstResult = call && (await readCallResult(session, call));
      if (firstResult !== undefined) return firstResult;
      const written = await collectGuesses(session, guess, work);
      if (!written.ok) return written;
      if (preview) return failure({ code: "previewed", writeResult: written.value });
      if (call === undefined) return written;
      const isFirst = await writeCallResult(session, { ...call, result: written.value }, at);
      return isFirst ? written : reusedSeedFailure();
    },
  ).catch(async (error: unknown) => {
    const isDuplicate = getSqlState(error) === SQL_STATE.unique;
    const result = isDuplicate ? await readConcurrentResult() : undefined;
    if (result === undefined) throw error;
    return result;
  });
  if (outcome.ok) return outcome;
  if ("writeResult" in outcome.error) return success(outcome.error.writeResult);
  return (await readConcurrentResult()) ?? failure(outcome.error);
}

async function collectGuesses(
  session: Session,
  guess: boolean,
  work: WriteCallback,
): Promise<OperationResult<WriteResult>> {
  const guesses = new Map<string, string>();
  const onGuess = guess ? (typed: string, name: string) => guesses.set(typed, name) : undefined;
  const summary = await work(session, onGuess);
  if (!summary.ok) return summary;
  return success({
    ...summary.value,
    guesses: [...guesses].map(([typed, name]) => ({ typed, name })),
  });
}
