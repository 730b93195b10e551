import { setTimeout as sleep } from "node:timers/promises";
import { compareSteps } from "../explore/varying.ts";
import { RaceProblem } from "../problem.ts";
import type { LevelOptions } from "../race-level.ts";
import { type ExecutedInterleaving, runInterleaving } from "../run/run-interleaving.ts";
import { throwPendingError } from "./between-interleavings.ts";
import type { ProxyRaceState } from "./race-state.ts";

/**
 * Runs the calls serially, once with each going first, and then repeats the first interleaving. This fills the
 * application's caches and pools, and shows parallel queries, late work and values that vary.
 */
export async function warmUp(
  raceState: ProxyRaceState,
  { level, varying }: LevelOptions,
): Promise<readonly [ExecutedInterleaving, ExecutedInterleaving]> {
  const { proxy, dbState, calls, before, options, pacing } = raceState;
  const run = async (first: number) => {
    const choose = (_: number, enabled: readonly number[]) =>
      enabled.includes(first) ? first : (enabled[0] ?? -1);
    const executed = await runInterleaving(dbState, calls, {
      level,
      choose,
      known: [],
      connectionsMax: Number.POSITIVE_INFINITY,
      before,
    });
    raceState.constants.record(executed);
    return executed;
  };
  pacing.waits = "always";
  for (const collected of [pacing.parallel, pacing.late]) collected.clear();
  const cold = await run(0);
  // The pause reveals work that happens after the response, and makes timestamps in whole seconds differ between runs.
  await sleep(2 * options.watchMs);
  throwPendingError(proxy);
  const silentCallIndex = cold.enabled.indexOf(false);
  if (silentCallIndex >= 0 && !raceState.hidesConstants)
    throw new RaceProblem(options.formatSilentCallError(silentCallIndex, cold));
  for (let first = 1; first < calls.length; first += 1) await run(first);
  const warm = await run(0);
  if (cold.steps.length !== warm.steps.length) return [cold, warm];
  for (const [index, step] of cold.steps.entries()) {
    if (compareSteps(step, warm.steps[index] ?? step, varying, dbState.schema.tables) !== undefined)
      break;
  }
  return [cold, warm];
}
