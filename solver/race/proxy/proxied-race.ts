import { setTimeout as sleep } from "node:timers/promises";
import { RaceProblem } from "../problem.ts";
import type { LevelOptions } from "../race-level.ts";
import { openWorld, type World } from "../run/world.ts";
import {
  endOrder,
  outsideCalls,
  resetDatabase,
  resetSessions,
  resumeLinks,
  throwTrouble,
} from "./between-orders.ts";
import { watchConstantTables } from "./constant-tables.ts";
import { checkConstants, exploreProxied, type Found } from "./explore-proxied.ts";
import { watchIdle } from "./pollers.ts";
import { makePace, proxiedCall } from "./proxied-call.ts";
import { type ProxiedOptions, type Racing, StartOver } from "./racing.ts";
import type { Switchboard } from "./switchboard.ts";
import { classifierOf } from "./visibility.ts";

/** The calls of a race through the proxy. */
export type Proxied = Pick<Racing, "world" | "calls" | "before"> & {
  /** Takes the place of `raceLevel`. */
  readonly explore: (options: LevelOptions) => Promise<Found>;
};

/**
 * Takes the current contents of the switchboard's database as the start of every order, and calls `race`. That is
 * called again when the calls do something that the warm-up did not show, such as sending parallel queries.
 */
export async function raceThroughProxy<Result>(
  board: Switchboard,
  options: ProxiedOptions,
  race: (proxied: Proxied) => Promise<Result>,
): Promise<Result> {
  const { works, watchMs, logs } = options;
  const isActive = (await watchIdle(board, watchMs)).length > 0;
  await resetSessions(board);
  const guests = [...board.links].map(({ channel }) => channel.session.process);
  const world = await openWorld(board.place, { sides: works.length, logs, guests });
  try {
    await resumeLinks(board);
    if (world.schema.tables.length === 0) {
      throw new RaceProblem(
        "The race's database has no tables after the setup, so there is nothing to race. Check that the migrations ran on it.",
      );
    }
    Object.assign(board, {
      classify: classifierOf(world.schema),
      isShared: false,
      trouble: undefined,
    });
    // The first statements may have been the end of the application's start.
    const idle = isActive ? await watchIdle(board, 2 * watchMs) : [];
    const racing = await startRacing(board, world, options, idle);
    const { calls, before } = racing;
    for (;;) {
      try {
        return await race({
          world,
          calls,
          before,
          explore: (level) => exploreProxied(racing, level),
        });
      } catch (error) {
        if (!(error instanceof StartOver)) throw error;
      }
    }
  } finally {
    Object.assign(board, { classify: classifierOf(), onOutside: () => undefined });
    await endOrder(board, watchMs);
    for (const seen of [board.polled, board.ownLevels]) seen.clear();
    await world.close();
  }
}

async function startRacing(
  board: Switchboard,
  world: World,
  options: ProxiedOptions,
  idle: readonly string[],
): Promise<Racing> {
  const pace = makePace();
  const reset = () => resetDatabase(board, world);
  const before = async () => {
    if (options.restarts === true && board.callers.length > 0) await sleep(2 * options.watchMs);
    const unfinished = await endOrder(board);
    throwTrouble(board);
    checkConstants(racing);
    await outsideCalls(board, () => options.before({ world, unfinished, reset }));
    board.onOutside = undefined;
    await resetSessions(board);
  };
  const racing: Racing = {
    ...{ board, world, options, pace, idle, before },
    calls: options.works.map((work) => proxiedCall(board, pace, work)),
    constants: await watchConstantTables(world),
    hidesConstants: false,
    excused: undefined,
    stray: undefined,
    warmUp: undefined,
  };
  return racing;
}
