import { setTimeout as sleep } from "node:timers/promises";
import { compareTurns } from "../explore/varying.ts";
import { RaceProblem } from "../problem.ts";
import type { LevelOptions } from "../race-level.ts";
import { type RanOrder, runOrder } from "../run/run-order.ts";
import { throwTrouble } from "./between-orders.ts";
import type { Racing } from "./racing.ts";

/**
 * Runs the calls serially, once with each going first, and then repeats the first order. This fills the
 * application's caches and pools, and shows parallel queries, late work and values that vary.
 */
export async function warmUp(
  racing: Racing,
  { level, varying }: LevelOptions,
): Promise<readonly [RanOrder, RanOrder]> {
  const { board, world, calls, before, options, pace } = racing;
  const run = async (first: number) => {
    const choose = (_: number, able: readonly number[]) =>
      able.includes(first) ? first : (able[0] ?? -1);
    const ran = await runOrder(world, calls, {
      level,
      choose,
      known: [],
      connectionsMax: Number.POSITIVE_INFINITY,
      before,
    });
    racing.constants.record(ran);
    return ran;
  };
  pace.waits = "always";
  for (const seen of [pace.parallel, pace.late]) seen.clear();
  const cold = await run(0);
  // The pause shows work after the response, and makes times in whole seconds differ.
  await sleep(2 * options.watchMs);
  throwTrouble(board);
  const silent = cold.able.indexOf(false);
  if (silent >= 0 && !racing.hidesConstants) throw new RaceProblem(options.silent(silent, cold));
  for (let first = 1; first < calls.length; first += 1) await run(first);
  const warm = await run(0);
  if (cold.turns.length !== warm.turns.length) return [cold, warm];
  for (const [at, turn] of cold.turns.entries()) {
    if (compareTurns(turn, warm.turns[at] ?? turn, varying, world.schema.tables) !== undefined)
      break;
  }
  return [cold, warm];
}
