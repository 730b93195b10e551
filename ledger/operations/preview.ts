import { failure, success } from "@receipts/formats/result.ts";
import type { OperationResult } from "../api/result.ts";
import { apiFailure } from "../api/result.ts";
import type { Database, Session, TransactionMode } from "../store/database.ts";
import { tryTransaction } from "../store/try-transaction.ts";
import type { Problem, WriteOptions, WriteResult } from "../types.ts";
import type { GuessListener } from "./find-name.ts";

/** Wraps a preview's result as a problem, because `tryTransaction` rolls back on a problem. */
type PreviewRollback = { readonly code: "previewed"; readonly written: WriteResult };

type WriteCallback = (
  session: Session,
  onGuess: GuessListener | undefined,
) => Promise<OperationResult<WriteSummary>>;

/** The result of a write, before its guesses are added. */
export type WriteSummary = Omit<WriteResult, "guesses">;

/** Runs a write in one transaction and reports guessed names. A preview is rolled back. */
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
      const written = {
        ...summary.value,
        guesses: [...guesses].map(([typed, name]) => ({ typed, name })),
      };
      return preview ? failure({ code: "previewed", written }) : success(written);
    },
  );
  if (outcome.ok) return outcome;
  return "written" in outcome.error ? success(outcome.error.written) : failure(outcome.error);
}
