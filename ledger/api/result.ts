import { failure } from "../outcome.ts";
import { formatServerError } from "../report/database-messages.ts";
import type { Database } from "../store/database.ts";
import type { Ledger, LedgerLocation, Result } from "../types.ts";

/** The database behind each open ledger, hidden from the library's callers. */
const databases = new WeakMap<Ledger, Database>();

/** Associates a ledger with its database. */
export function registerDatabase(ledger: Ledger, database: Database): void {
  databases.set(ledger, database);
}

/** Runs `work` on the database of an open ledger. */
export function withLedgerDatabase<Value>(
  ledger: Ledger,
  work: (database: Database) => Promise<Result<Value>>,
): Promise<Result<Value>> {
  const database = databases.get(ledger);
  if (database === undefined) throw new TypeError("expected a ledger returned by `open` or `join`");
  return catchServerErrors(undefined, () => work(database));
}

/** Runs `work`, and returns a known server error as a problem. Other errors are thrown. */
export async function catchServerErrors<Value>(
  location: LedgerLocation | undefined,
  work: () => Promise<Result<Value>>,
): Promise<Result<Value>> {
  try {
    return await work();
  } catch (error) {
    const message = formatServerError(error);
    if (message === undefined) throw error;
    return apiFailure(
      "database",
      message,
      location === undefined ? null : getProblemPlace(location),
    );
  }
}

/** Returns the directory for a problem's `place`. A server URL is omitted, because it may contain a password. */
export function getProblemPlace(location: LedgerLocation): string | null {
  return "folder" in location ? location.folder : null;
}

export function apiFailure(
  code: string,
  message: string,
  place: string | null = null,
): Result<never> {
  return failure({ code, message, place });
}
