import { failure, success } from "@receipts/formats/result.ts";
import type { OperationResult } from "../api/result.ts";
import { apiFailure } from "../api/result.ts";
import type { Database, Session, TransactionMode } from "../store/database.ts";
import { tryTransaction } from "../store/try-transaction.ts";
import type { Problem, WriteOptions, WriteResult } from "../types.ts";
import type { GuessListener } from "./find-name.ts";

/** Wraps a preview's result as a failure, because `tryTransaction` rolls back only when its callback returns a failure. */
type PreviewRollback = { readonly code: "previewed"; readonly writeResult: WriteResult };

type WriteCallback = (
  session: Session,
  onGuess: GuessListener | undefined,
) => Promise<OperationResult<WriteSummary>>;

/** The result of a write without `guesses`, the list of misspelled names that were replaced by the closest match. */
export type WriteSummary = Omit<WriteResult, "guesses">;

/**
 * Runs a write in one transaction, and adds to its result the misspelled names that were replaced by the closest
 * match. In preview mode, the transaction is rolled back.
 */
export async function runWrite(
  database: Database,
  mode: TransactionMode,
  { at, preview = false, guess = false }: WriteOptions,
  work: WriteCallback,
): Promise<OperationResult<WriteResult>> {
  if (Number.isNaN(Date.parse(at))) {
    return apiFailure(
      "shape",
      `"${at}" is not a timestamp: use the format 2026-10-03T09:12:00.000Z`,
      "at",
    );
  }
  const outcome = await tryTransaction<WriteResult, Problem | PreviewRollback>(
    database,
    mode,
    async (session) => {
      const guesses = new Map<string, string>();
      const onGuess = guess ? (typed: string, name: string) => guesses.set(typed, name) : undefined;
      const summary = await work(session, onGuess);
      if (!summary.ok) return summary;
      const writeResult = {
        ...summary.value,
        guesses: [...guesses].map(([typed, name]) => ({ typed, name })),
      };
      return preview ? failure({ code: "previewed", writeResult }) : success(writeResult);
    },
  );
  if (outcome.ok) return outcome;
  return "writeResult" in outcome.error
    ? success(outcome.error.writeResult)
    : failure(outcome.error);
}
