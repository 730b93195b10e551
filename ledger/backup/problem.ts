import { apiFailure, type OperationResult } from "../operations/base/result.ts";

/** Stops a backup or a restore in the middle of a stream, and rolls back its transaction. */
export class BackupError extends Error {
  readonly code: string;
  /** The file, with a line number if there is one, or null for a problem of the ledger. */
  readonly place: string | null;

  constructor(code: string, place: string | null, problem: string) {
    // Messages can quote the file, whose control characters must not reach a terminal.
    super(`${place === null ? "" : `${place}: `}${problem}`.replace(/(?!\n)\p{Cc}/gu, "?"));
    this.code = code;
    this.place = place;
  }
}

/** Creates the error for a file that is not as `evenly backup` wrote it. */
export function createDamageError(place: string, problem: string): BackupError {
  return new BackupError(
    "backup_damaged",
    place,
    `${problem}. Use another copy, or back up the ledger again`,
  );
}

/** Runs `work`, and returns its `BackupError` as a failure. */
export async function catchBackupError<Value>(
  work: () => Promise<Value>,
): Promise<OperationResult<Value>> {
  try {
    return { ok: true, value: await work() };
  } catch (error) {
    if (!(error instanceof BackupError)) throw error;
    return apiFailure(error.code, error.message, error.place);
  }
}
