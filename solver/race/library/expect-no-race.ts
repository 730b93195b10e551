import { RaceProblem } from "../problem.ts";
import { notesOf } from "../report/notes.ts";
import { failureText, holdsText, notesText } from "../report/text.ts";
import { errorsAt, passes } from "../result/errors.ts";
import { type Server, startServer } from "../server/start-server.ts";
import { currentCall } from "./current-call.ts";
import { raceCalls } from "./race-calls.ts";
import type { NoRace, RaceOfCalls } from "./types.ts";

const width = 110;

/** Started for the first race of a process; it ends with the process. */
let server: Promise<Server> | undefined;

/**
 * Runs the calls in every order of their statements on a private PostgreSQL. Throws when an order breaks the
 * rule; the message has the counts and the clearest such order with the database's answers.
 */
export async function expectNoRace(asked: RaceOfCalls): Promise<NoRace> {
  server ??= startServer();
  const { folder } = await server;
  const { runs, race, notes, unexplored, silence, failure } = await raceCalls(folder, asked);
  if (silence !== undefined) throw new RaceProblem(silence);
  const [level] = race.levels;
  if (level?.orders && passes(race) && failure !== undefined) throw new RaceProblem(failure);
  const remarks = [...notesOf(race), ...unexplored];
  if (level?.orders && passes(race, asked.strict)) {
    const errors = errorsAt(level);
    if (errors.length > 0 || remarks.length > 0) {
      const verdict = `${race.transactions.join(" and ")}: ${holdsText(race, level)}`;
      // biome-ignore lint/suspicious/noConsole: test runners show the console beside the test that wrote to it.
      console.warn(`yichus: ${verdict}${notesText(remarks)}`.trimEnd());
    }
    return {
      orders: level.orders,
      runs,
      ...(errors.length === 0 ? {} : { errors }),
      ...(remarks.length === 0 ? {} : { notes: remarks }),
    };
  }
  const message = [failureText(race, width, asked.strict), ...notes].join("\n");
  const error = new Error(`${message}${notesText(notesOf(race))}`);
  // A stack trace would only distract from the message.
  error.stack = `Error: ${error.message}`;
  throw error;
}

/**
 * Waits for a turn of the current call. Await it in a fake, such as a cache or a payment service, just before
 * the fake reads or changes its state: the race then tries that access before and after every step of the other
 * calls. Outside a call of a race, it resolves at once.
 */
export async function step(name = "step"): Promise<void> {
  await currentCall.getStore()?.step(name);
}
