import type { Race, RaceLevel } from "@receipts/formats/solver/race.ts";
import { passesOf } from "@receipts/formats/solver/race-walk.ts";
import { RaceProblem } from "../problem.ts";
import { notesOf } from "../report/notes.ts";
import { overlapLabel } from "../report/search-text.ts";
import { failureText, holdsText, notesText } from "../report/text.ts";
import { errorsAt, passes } from "../result/errors.ts";
import { type Server, startServer } from "../server/start-server.ts";
import { currentCall } from "./current-call.ts";
import { raceCalls } from "./race-calls.ts";
import { openRaceDatabase } from "./race-database.ts";
import type { NoRace, RaceDatabase, RaceOfCalls } from "./types.ts";

const width = 110;

/** Started for the first race of a process; it ends with the process. */
let server: Promise<Server> | undefined;

/**
 * Runs the calls in every order of their statements on a private PostgreSQL. Throws when an order breaks the
 * rule; the message has the counts and the clearest such order with the database's answers.
 */
export async function expectNoRace(asked: RaceOfCalls): Promise<NoRace> {
  server ??= startServer();
  const { directory: folder } = await server;
  const { runs, race, notes, unexplored, silence, failure } = await raceCalls(folder, {
    ...asked,
    onViolation,
  });
  if (silence !== undefined) throw new RaceProblem(silence);
  const [level] = race.levels;
  if (level?.orders && passes(race) && failure !== undefined) throw new RaceProblem(failure);
  const remarks = [...notesOf(race), ...unexplored];
  if (level?.orders && passes(race, asked.strict)) {
    return { orders: level.orders, runs, ...reportPass(race, level, remarks) };
  }
  const message = [failureText(race, width, asked.strict), ...notes].join("\n");
  const error = new Error(`${message}${notesText(notesOf(race))}`);
  // A stack trace would only distract from the message.
  error.stack = `Error: ${error.message}`;
  throw error;
}

/**
 * Creates a temporary database, and returns its connection string. Point the application's own client at it, and
 * pass it to `expectNoRace` as the option `database`. Experimental.
 */
export async function raceDatabase(): Promise<RaceDatabase> {
  server ??= startServer();
  return openRaceDatabase((await server).directory);
}

/** Prints what qualifies a pass, if anything does, and returns it. */
function reportPass(race: Race, level: RaceLevel, notes: readonly string[]): Partial<NoRace> {
  const [, overlap] = passesOf(level);
  const errors = errorsAt(errorsAt(level).length > 0 ? level : (overlap ?? level));
  if (errors.length > 0 || notes.length > 0) {
    const second = overlap === undefined ? "" : `; ${overlapLabel}: ${holdsText(race, overlap)}`;
    const verdict = `${race.transactions.join(" and ")}: ${holdsText(race, level)}${second}`;
    // biome-ignore lint/suspicious/noConsole: test runners show the console beside the test that wrote to it.
    console.warn(`yichus: ${verdict}${notesText(notes)}`.trimEnd());
  }
  return {
    ...(overlap?.orders ? { overlapping: overlap.orders } : {}),
    ...(errors.length === 0 ? {} : { errors }),
    ...(notes.length === 0 ? {} : { notes }),
  };
}

/** Prints a violation before the race ends, since a test runner's timeout may come first. */
function onViolation(race: Race): void {
  // biome-ignore lint/suspicious/noConsole: test runners show the console beside the test that wrote to it.
  console.warn(`yichus: ${failureText(race, width)}`);
}

/**
 * Waits for a turn of the current call. Await it in a fake, such as a cache or a payment service, just before
 * the fake reads or changes its state: the race then tries that access before and after every step of the other
 * calls. Outside a call of a race, it resolves at once.
 */
export async function step(name = "step"): Promise<void> {
  await currentCall.getStore()?.step(name);
}
