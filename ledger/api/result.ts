import { refused } from "../outcome.ts";
import { serverWords } from "../report/database-words.ts";
import type { Database } from "../store/database.ts";
import type { Ledger, LedgerLocation, Result } from "../types.ts";

/** The database behind each open ledger, hidden from the library's callers. */
const databases = new WeakMap<Ledger, Database>();

/** Remembers the database of a ledger. */
export function keep(ledger: Ledger, database: Database): void {
  databases.set(ledger, database);
}

/** Runs `work` on the database of an open ledger. */
export function on<Value>(
  ledger: Ledger,
  work: (database: Database) => Promise<Result<Value>>,
): Promise<Result<Value>> {
  const database = databases.get(ledger);
  if (database === undefined) throw new TypeError("expected a ledger returned by `open` or `join`");
  return answer(undefined, () => work(database));
}

/** Runs `work`, and returns a known server error as a problem. Other errors are thrown. */
export async function answer<Value>(
  where: LedgerLocation | undefined,
  work: () => Promise<Result<Value>>,
): Promise<Result<Value>> {
  try {
    return await work();
  } catch (error) {
    const message = serverWords(error);
    if (message === undefined) throw error;
    return failed("database", message, where === undefined ? null : placeOf(where));
  }
}

/** Returns the folder for a problem's `place`. A server address is left out: it may hold a password. */
export function placeOf(where: LedgerLocation): string | null {
  return "folder" in where ? where.folder : null;
}

export function failed(code: string, message: string, place: string | null = null): Result<never> {
  return refused({ code, message, place });
}
