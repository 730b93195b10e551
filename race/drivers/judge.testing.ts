import type pg from "pg";
import { afterAll } from "vitest";
import { startServer } from "../database/start-server.ts";
import { raceCalls } from "../front-ends/functions/race-calls.ts";
import type { RaceOptions } from "../front-ends/functions/types.ts";
import { renderRaceText } from "../result/text/text.ts";
import { isPassingRace } from "../result/verdict.ts";

export type Call = (pool: pg.Pool, name: string) => Promise<unknown>;

/** Starts a server. The function races a call as ana and ben, and returns the report after the word "passes" or "fails". */
export async function createJudge() {
  const server = await startServer();
  afterAll(() => server.stop());
  return async (schema: string, call: Call, options: Partial<RaceOptions> = {}) => {
    const { race } = await raceCalls(server.directory, {
      schema,
      calls: { ana: (pool) => call(pool, "ana"), ben: (pool) => call(pool, "ben") },
      first: true,
      ...options,
    });
    return `${isPassingRace(race, options.strict) ? "passes" : "fails"}: ${renderRaceText(race, 100)}`;
  };
}

/** Evaluates the line that a report offers to paste. */
export function readPastedOption(report: string): Partial<RaceOptions> {
  return new Function(`return { ${/^ {2}conflicts: .*/m.exec(report)?.[0]} }`)();
}
