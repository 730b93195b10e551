import type { Result } from "@receipts/formats/result.ts";
import type { Database, Session, TransactionMode } from "./database.ts";

/** Thrown to trigger a rollback. It never escapes `tryTransaction`. */
const rollback = new Error("rolled back because the outcome is a problem");

/** Runs `work` in a transaction, and rolls the transaction back if `work` returns a failure. */
export async function tryTransaction<Value, Problem>(
  database: Database,
  mode: TransactionMode,
  work: (session: Session) => Promise<Result<Value, Problem>>,
): Promise<Result<Value, Problem>> {
  let outcome: Result<Value, Problem> | undefined;
  try {
    return await database.transaction(mode, async (session) => {
      outcome = await work(session);
      if (!outcome.ok) throw rollback;
      return outcome;
    });
  } catch (error) {
    if (error === rollback && outcome !== undefined) return outcome;
    throw error;
  }
}
