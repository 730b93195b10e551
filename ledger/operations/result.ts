import { failure, type Result } from "@receipts/formats/result.ts";
import { formatServerError } from "../report/database-messages.ts";
import type { Database } from "../store/database.ts";
import type {
  Ledger,
  LedgerLocation,
  LedgerOptions,
  Problem,
  Result as PublicResult,
} from "../types.ts";

/** The result of an internal operation. `toPublicResult` converts it to the type that the public API returns. */
export type OperationResult<Value> = Result<Value, Problem>;

type LibraryNameRule = "library" | "exact";

/** The database behind each open ledger, hidden from the library's callers. */
const databases = new WeakMap<Ledger, { database: Database; nameRule: LibraryNameRule }>();

/** Associates a ledger with its database. */
export function registerDatabase(
  ledger: Ledger,
  database: Database,
  options?: LedgerOptions,
): void {
  databases.set(ledger, { database, nameRule: options?.exactNames ? "exact" : "library" });
}

/** Runs `work` on the database of an open ledger. */
export function withLedgerDatabase<Value>(
  ledger: Ledger,
  work: (database: Database, nameRule: LibraryNameRule) => Promise<OperationResult<Value>>,
): Promise<PublicResult<Value>> {
  const opened = databases.get(ledger);
  if (opened === undefined) throw new TypeError("expected a ledger returned by `open` or `join`");
  return catchServerErrors(undefined, () => work(opened.database, opened.nameRule)).then(
    toPublicResult,
  );
}

/** Converts a result to the shape of the public API, in which the `error` field is named `problem`. */
export function toPublicResult<Value>(result: OperationResult<Value>): PublicResult<Value> {
  return result.ok ? result : { ok: false, problem: result.error };
}

/** Runs `work`, and returns a known server error as a problem. Other errors are thrown. */
export async function catchServerErrors<Value>(
  location: LedgerLocation | undefined,
  work: () => Promise<OperationResult<Value>>,
): Promise<OperationResult<Value>> {
  try {
    return await work();
  } catch (error) {
    const message = formatServerError(error);
    if (message === undefined) throw error;
    return apiFailure(
      "database",
      message,
      location === undefined ? null : getProblemLocation(location),
    );
  }
}

/**
 * Returns the location that a problem reports in its `place` field, which is the ledger's directory. Returns null for
 * a server, because its URL may contain a password.
 */
export function getProblemLocation(location: LedgerLocation): string | null {
  return "folder" in location ? location.folder : null;
}

/** Creates a failed result. `place` is the public API's name for the location of the problem. */
export function apiFailure(
  code: string,
  message: string,
  place: string | null = null,
): OperationResult<never> {
  return failure({ code, message, place });
}
