import pg from "pg";
import { AdmissionError } from "../error.ts";
import type { Dependencies } from "./dependencies.ts";

/**
 * Adds the way to show the triggers only a batch's net change, if the server has rejected an operation and the rules
 * leave `writesPer` out. Returns any other error unchanged.
 */
export function explainRepeatedTriggers(
  error: unknown,
  dependencies: Dependencies | undefined,
): unknown {
  const isRejected =
    error instanceof AdmissionError &&
    error.code === "operation" &&
    error.cause instanceof pg.DatabaseError;
  if (!isRejected || !dependencies?.writePlan.repeatsTriggersByDefault) return error;
  return new AdmissionError(
    "operation",
    `${error.message} The triggers on the balance table run for each operation. If they expect only the net change of a batch, add "writesPer": "batch" to the rules. Your writes then run once per batch too.`,
    { cause: error.cause, id: error.id },
  );
}
