import { setTimeout as sleep } from "node:timers/promises";
import { shapeOf } from "../explore/varying.ts";
import { Undecided } from "../problem.ts";
import { hazardsIn } from "../run/hazards.ts";
import type { Schema } from "../run/schema.ts";
import { bareText, kindOf } from "../run/sql-text.ts";
import { outsideCalls } from "./between-orders.ts";
import type { Switchboard } from "./switchboard.ts";

const sliceMs = 10;

/** Watches the idle application for some time, and returns the texts of its visible statements. */
export async function watchIdle(board: Switchboard, ms: number): Promise<readonly string[]> {
  const texts = new Set<string>();
  // On a busy machine, time counts only while this process runs and the application does not wait for the server.
  const watch = async () => {
    for (let [idle, all] = [0, 0]; idle < ms && all < 4 * ms; all += sliceMs) {
      await sleep(sliceMs);
      if ([...board.links].every((link) => link.isIdle())) idle += sliceMs;
    }
  };
  await outsideCalls(board, watch, (text) => void texts.add(text));
  return [...texts];
}

/** Lets the queries of pollers pass without a turn. Throws `Undecided` if one of them may write or lock. */
export function admitPollers(board: Switchboard, texts: readonly string[], schema: Schema): void {
  const [writing] = texts
    .filter((text) => !isReading(text, schema))
    .map(shapeOf)
    .sort();
  if (writing !== undefined) {
    throw new Undecided(
      `the application writes or locks while no call is running; turn its job runners and pollers off: ${writing}`,
    );
  }
  for (const text of texts) board.polled.add(shapeOf(text));
}

/** Returns whether a text is one query that cannot write or lock. */
export function isReading(text: string, { code }: Schema): boolean {
  const bare = bareText(text);
  const calls = [...text.toLowerCase().matchAll(/([\w$]+)"?\s*\(/g)];
  return (
    kindOf(text) === "query" &&
    !/\b(?:insert|update|delete|merge|into)\b/.test(bare) &&
    !hazardsIn(bare, code.functions).has("row locks") &&
    !calls.some(([, name = ""]) => code.functions.has(name))
  );
}
