import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { CannotRun } from "@receipts/command-line/world.ts";
import type { Outcome } from "../outcome.ts";
import { done, refused } from "../outcome.ts";
import { unreachableWords } from "../report/database-words.ts";
import type { Database } from "../store/database.ts";
import { retrying } from "../store/retry.ts";
import { openLocked } from "./folder-lock.ts";

/** Where a ledger is: on a server, in a folder, or by default in memory. */
export type LocationFlags = {
  readonly database?: string | undefined;
  readonly data?: string | undefined;
};

/**
 * What a command does with a ledger: `read` leaves it as it is, `change` needs one that is there, and
 * `make` makes one where there is none. The last two bring it to the newest schema.
 */
export type Use = "read" | "change" | "make";

/** Why nothing was opened. */
export type OpenProblem = {
  readonly code: "no_ledger" | "cannot_open" | "unreachable";
  readonly message: string;
};

/** Opens the database of a place. Only `make` creates a missing folder. */
export async function openPlace(
  { database, data }: LocationFlags,
  use: Use,
): Promise<Outcome<Database, OpenProblem>> {
  if (data !== undefined) return openFolder(data, use);
  if (database === undefined) return done(await openPglite());
  const { openPostgres } = await import("../store/postgres.ts");
  try {
    return done(retrying(await openPostgres(database)));
  } catch (error) {
    return refused({ code: "unreachable", message: unreachableWords(error) });
  }
}

/** Loads the engine on demand: a command needs at most one of the two drivers. */
async function openPglite(folder?: string): Promise<Database> {
  return (await import("../store/pglite.ts")).openPglite(folder);
}

async function openFolder(folder: string, use: Use): Promise<Outcome<Database, OpenProblem>> {
  const missing = use === "make" ? undefined : withoutLedger(folder);
  if (missing !== undefined) return refused({ code: "no_ledger", message: missing });
  try {
    return done(await openLocked(folder, openPglite));
  } catch (error) {
    if (!(error instanceof CannotRun)) throw error;
    return refused({ code: "cannot_open", message: error.message });
  }
}

/**
 * Returns a message if the folder holds no ledger, before PGlite would create one there. `openLocked` reports
 * a path that is a file.
 */
function withoutLedger(folder: string): string | undefined {
  const is = statSync(folder, { throwIfNoEntry: false });
  if (is?.isDirectory() === false || existsSync(join(folder, "PG_VERSION"))) return undefined;
  const has = is === undefined ? "does not exist" : "does not contain one";
  return `no ledger found: ${folder} ${has}. Check the path, or create a ledger with \`evenly migrate --data FOLDER\``;
}
