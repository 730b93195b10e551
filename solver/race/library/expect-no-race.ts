import { isBroken } from "@receipts/formats/solver/race-walk.ts";
import { RaceProblem } from "../problem.ts";
import { failureText } from "../report/text.ts";
import { type Server, startServer } from "../server/start-server.ts";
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
  const { runs, race, notes, silence, failure } = await raceCalls(folder, asked);
  if (silence !== undefined) throw new RaceProblem(silence);
  const [level] = race.levels;
  const orders = level?.orders ?? null;
  if (orders !== null && !level?.outcomes.some(isBroken)) {
    if (failure !== undefined) throw new RaceProblem(failure);
    return { orders, runs };
  }
  const error = new Error([failureText(race, width), ...notes].join("\n"));
  // A stack trace would only distract from the message.
  error.stack = `Error: ${error.message}`;
  throw error;
}
