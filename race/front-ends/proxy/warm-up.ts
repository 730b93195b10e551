import { setTimeout as sleep } from "node:timers/promises";
import { RaceProblem } from "../../common/problem.ts";
import { type ExecutedInterleaving, runInterleaving } from "../../scheduler/run-interleaving.ts";
import { compareRuns } from "../../scheduler/varying.ts";
import type { LevelOptions } from "../../search/options.ts";
import { throwPendingError } from "./between-interleavings.ts";
import type { CallPacing } from "./proxied-call.ts";
import type { ProxyRaceState } from "./race-state.ts";

/**
 * Runs the calls serially, once with each call going first, and then repeats the first run. This fills the
 * application's caches and pools. It also reveals parallel queries, statements sent after a response, and values that
 * differ between runs.
 */
export async function warmUp(
  raceState: ProxyRaceState,
  { level, varying }: LevelOptions,
): Promise<readonly [ExecutedInterleaving, ExecutedInterleaving]> {
  const { proxy, dbState, calls, before, options, pacing } = raceState;
  const run = async (firstParticipant: number) => {
    const choose = (_: number, enabled: readonly number[]) =>
      enabled.includes(firstParticipant) ? firstParticipant : (enabled[0] ?? -1);
    const executed = await runInterleaving(dbState, calls, { level, choose, before, varying });
    raceState.constantTables.record(executed);
    options.sharedWatch?.record(executed);
    return executed;
  };
  pacing.silenceWaitMode = "always";
  for (const collected of [pacing.parallelCallNames, pacing.lateCallNames]) collected.clear();
  dbState.mode.replay?.print?.("yichus: warming up with serial orders\n");
  const cold = await run(0);
  // The pause reveals work that happens after the response, and makes timestamps in whole seconds differ between runs.
  if (options.sharedWatch === undefined) await sleep(2 * options.watchMs);
  // As in the search, an unexpected statement in a later run starts the race again, with waits.
  else pacing.silenceWaitMode = chooseSilenceWaitMode(raceState);
  throwPendingError(proxy);
  const silentCallIndex = cold.enabled.indexOf(false);
  if (silentCallIndex >= 0 && !raceState.failed.has("queriesRecur"))
    throw new RaceProblem(options.formatSilentCallError(silentCallIndex, cold));
  for (let firstParticipant = 1; firstParticipant < calls.length; firstParticipant += 1)
    await run(firstParticipant);
  const warm = await run(0);
  const learn = (one: ExecutedInterleaving, other: ExecutedInterleaving) =>
    one.steps.length === other.steps.length &&
    compareRuns(one.steps, other.steps, varying, dbState.schema.tables);
  // A cold run that has filled a cache cannot be compared, so the pause is repeated between two warm runs.
  if (!learn(cold, warm) && options.sharedWatch === undefined) {
    await sleep(2 * options.watchMs);
    learn(warm, await run(0));
  }
  return [cold, warm];
}

/** Returns when to wait for silence, given what the calls have done so far. */
export function chooseSilenceWaitMode({
  unattributedStatement,
  pacing,
}: ProxyRaceState): CallPacing["silenceWaitMode"] {
  if (unattributedStatement !== undefined || pacing.parallelCallNames.size > 0) return "always";
  return pacing.lateCallNames.size > 0 ? "after-return" : "never";
}
