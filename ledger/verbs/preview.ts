import { failed } from "../api/result.ts";
import { done, refused } from "../outcome.ts";
import { attempt } from "../store/attempt.ts";
import type { Database, Session, TransactionMode } from "../store/database.ts";
import type { Problem, Result, WriteOptions, WriteResult } from "../types.ts";
import type { Guessing } from "./find-name.ts";

/** Carries a preview's result as a problem, so that its transaction rolls back. */
type Previewed = { readonly code: "previewed"; readonly written: WriteResult };

type Work = (session: Session, guessing: Guessing | undefined) => Promise<Result<Summary>>;

/** The result of a write, before its guesses are added. */
export type Summary = Omit<WriteResult, "guesses">;

/** Runs a write in one transaction and reports guessed names. A preview is rolled back. */
export async function previewing(
  database: Database,
  mode: TransactionMode,
  { at, preview = false, guess = false }: WriteOptions,
  work: Work,
): Promise<Result<WriteResult>> {
  if (Number.isNaN(Date.parse(at))) {
    return failed(
      "shape",
      `"${at}" is not a timestamp: use the format 2026-10-03T09:12:00.000Z`,
      "at",
    );
  }
  const told = await attempt<WriteResult, Problem | Previewed>(database, mode, async (session) => {
    const guesses = new Map<string, string>();
    const guessing = guess ? (typed: string, name: string) => guesses.set(typed, name) : undefined;
    const worked = await work(session, guessing);
    if (!worked.ok) return worked;
    const written = {
      ...worked.value,
      guesses: [...guesses].map(([typed, name]) => ({ typed, name })),
    };
    return preview ? refused({ code: "previewed", written }) : done(written);
  });
  if (told.ok) return told;
  return "written" in told.problem ? done(told.problem.written) : refused(told.problem);
}
