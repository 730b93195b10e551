import { CannotRun } from "@receipts/command-line/world.ts";
import type { Events } from "@receipts/formats/ledger/events.ts";
import type { Application } from "../delivery/apply.ts";
import { apply } from "../delivery/apply.ts";
import { decodeEvents } from "../delivery/decode-events.ts";
import { migrationSources } from "../migrations/sources.ts";
import {
  findWords,
  mayNotMigrateWords,
  migrationWords,
  serverWords,
} from "../report/database-words.ts";
import { decodeWords, renamedWords } from "../report/events-words.ts";
import { inWords } from "../report/words.ts";
import type { Database } from "../store/database.ts";
import { findLedger } from "../store/find-ledger.ts";
import { migrate } from "../store/migrate.ts";
import { SQL_STATE, sqlStateOf } from "../store/sql-state.ts";
import type { LocationFlags, Use } from "./open-place.ts";
import type { World } from "./world.ts";
import { readText } from "./world.ts";

/** Where the ledger is, and what happens to it before the command looks at it. */
export type LedgerOptions = LocationFlags & {
  /** An events file that is applied first. */
  readonly events?: string | undefined;
  /** Files of SQL that the owner then runs, each in a transaction: how a scenario breaks a ledger. */
  readonly tamper?: readonly string[];
};

/** Like `withLedgerTo`, for work that only reads a stored ledger. */
export function withLedger<Result>(
  world: World,
  options: LedgerOptions,
  work: (database: Database) => Promise<Result>,
): Promise<Result> {
  return withLedgerTo("read", world, options, work);
}

/** Opens the ledger that the options name, hands it to `work`, and closes it whatever happens. */
export async function withLedgerTo<Result>(
  wanted: Use,
  world: World,
  options: LedgerOptions,
  work: (database: Database) => Promise<Result>,
): Promise<Result> {
  const isKept = options.database !== undefined || options.data !== undefined;
  if (isKept) refuseScenarioFlags(options);
  // A ledger in memory always has to be created.
  const use = isKept ? wanted : "make";
  // Files first: a missing one must not cost the seconds that a database takes to start.
  const events = options.events === undefined ? undefined : readEvents(world, options.events);
  const scripts = (options.tamper ?? []).map((path) => ({ path, sql: readText(world, path) }));
  world.progress("starting the database");
  const database = await world.open(options, use);
  try {
    const isCurrent = use !== "make" && (await requireIn(database, use));
    if (use !== "read" && !isCurrent) await migrated(world, database);
    if (events !== undefined) refuseProblems(options, await applied(world, database, events));
    for (const script of scripts) await tampered(database, script);
    const result = await work(database);
    world.progress("");
    return result;
  } catch (error) {
    throw explained(error);
  } finally {
    world.progress("");
    await database.close();
  }
}

/** Rejects `--tamper` and `--events` for a stored ledger, which they would change for good. */
function refuseScenarioFlags({ events, tamper = [] }: LedgerOptions): void {
  if (tamper.length > 0) {
    throw new CannotRun(
      "--tamper corrupts the ledger, so it only works in memory: remove --database and --data",
    );
  }
  if (events !== undefined) {
    throw new CannotRun(
      `--events creates an in-memory ledger: remove --database and --data, or add the events to a stored ledger with \`evenly apply ${events}\``,
    );
  }
}

/** Throws unless the database holds a ledger that is readable or about to be migrated. Returns whether it has every migration. */
async function requireIn(database: Database, use: Exclude<Use, "make">): Promise<boolean> {
  const found = await findLedger(database, migrationSources);
  if (found.ok) return migrationSources.every(({ name }) => name <= found.value);
  if (found.problem.code === "older" && use === "change") return false;
  throw new CannotRun(findWords(found.problem));
}

/** Turns a known server error into a message for the user. Returns other errors unchanged. */
export function explained(error: unknown): unknown {
  if (error instanceof CannotRun) return error;
  const words = serverWords(error);
  return words === undefined ? error : new CannotRun(words, { cause: error });
}

/** Applies the pending migrations and returns their names. */
export async function migrated(world: World, database: Database): Promise<readonly string[]> {
  world.progress("migrating");
  const outcome = await migrate(database, migrationSources).catch(withoutRight);
  if (!outcome.ok) throw new CannotRun(migrationWords(outcome.problem));
  return outcome.value;
}

function withoutRight(error: unknown): never {
  if (!(error instanceof Error) || sqlStateOf(error) !== SQL_STATE.notPermitted) throw error;
  throw new CannotRun(mayNotMigrateWords(error.message), { cause: error });
}

/** Reads and checks an events file before anything is opened. */
export function readEvents(world: World, path: string): Events {
  const decoded = decodeEvents(readText(world, path));
  if (!decoded.ok) throw new CannotRun(decodeWords(path, decoded.problem));
  return decoded.value;
}

/** Applies a file of events. */
export async function applied(
  world: World,
  database: Database,
  events: Events,
): Promise<readonly Application[]> {
  const all = events.events.length;
  const outcome = await apply(database, events, {
    live: world.stamps,
    progress: (count) => world.progress(`applied ${count} of ${all} events`),
  });
  if (outcome.ok) return outcome.value;
  throw new CannotRun(renamedWords(outcome.problem));
}

/** Throws on the first refused event. Parked events are a valid state of the ledger. */
function refuseProblems({ events }: LedgerOptions, applications: readonly Application[]): void {
  for (const application of applications) {
    if (application.tag === "refused") {
      const { event, problem } = application;
      throw new CannotRun(`${events}: event ${event.id} was rejected: ${inWords(problem)}`);
    }
  }
}

async function tampered(
  database: Database,
  { path, sql }: { readonly path: string; readonly sql: string },
): Promise<void> {
  try {
    await database.transaction("owner", (session) => session.script(sql));
  } catch (error) {
    const state = sqlStateOf(error);
    if (state === undefined || !(error instanceof Error)) throw error;
    throw new CannotRun(`${path}: ${error.message} (SQLSTATE ${state})`);
  }
}
