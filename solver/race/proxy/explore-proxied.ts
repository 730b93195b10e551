import { setTimeout as sleep } from "node:timers/promises";
import { shapeOf } from "../explore/varying.ts";
import { Undecided } from "../problem.ts";
import { type ExploredLevel, type Judge, type LevelOptions, raceLevel } from "../race-level.ts";
import { endOrder, resetDatabase, throwTrouble } from "./between-orders.ts";
import { admitPollers, watchIdle } from "./pollers.ts";
import type { Pace } from "./proxied-call.ts";
import { proxyNotes } from "./proxy-notes.ts";
import { type Racing, StartOver } from "./racing.ts";
import { Stray } from "./switchboard.ts";
import { warmUp } from "./warm-up.ts";

export type Found = ExploredLevel & { readonly isBroken: boolean };

const nothing: Found = {
  graph: { turns: [], end: undefined },
  undecided: undefined,
  runs: 0,
  isBroken: false,
};

/** Decides one isolation level through the proxy. Throws `StartOver` after it has adapted to the application. */
export async function exploreProxied(racing: Racing, options: LevelOptions): Promise<Found> {
  const { board, world, calls, pace, constants } = racing;
  const judge: Judge = (ran) => {
    constants.record(ran);
    return options.judge(ran);
  };
  const onSurprise = () => {
    if (mayHideConstants(racing) && constants.explainsLastRun()) hideConstants(racing);
  };
  board.level = options.level;
  let found = nothing;
  try {
    admitPollers(board, racing.idle, world.schema);
    racing.warmUp ??= await warmUp(racing, options);
    pace.waits = waitsOf(racing);
    const sharesMemory = board.isShared;
    found = await raceLevel(world, calls, { ...options, judge, sharesMemory, onSurprise });
    throwTrouble(board);
    if ([found, found.overlap].some((pass) => pass?.undecided?.includes(" is not deterministic: ")))
      onSurprise();
    if (found.undecided === undefined) await checkIdle(racing);
    if (board.isShared && !sharesMemory) throw new StartOver();
  } catch (error) {
    if (!(error instanceof Undecided)) throw error;
    if (error instanceof Stray) await adaptTo(racing, error);
    found = { ...found, undecided: found.undecided ?? error.message };
  }
  const undecided = found.undecided ?? found.overlap?.undecided;
  return { ...found, notes: [...(found.notes ?? []), ...proxyNotes(racing, undecided)] };
}

/** Throws if a table that was taken to be constant is not: the stray statement that read it, or `StartOver`. */
export function checkConstants({ board, constants, hidesConstants, excused }: Racing): void {
  if (!hidesConstants || !constants.isOutdated()) return;
  board.classify = constants.classifier();
  const isExcused = excused === undefined || board.classify(excused.text).join() === "catalog";
  throw isExcused ? new StartOver() : excused;
}

function waitsOf({ stray, pace }: Racing): Pace["waits"] {
  if (stray !== undefined || pace.parallel.size > 0) return "always";
  return pace.late.size > 0 ? "after the end" : "never";
}

function mayHideConstants({ options, hidesConstants }: Racing): boolean {
  return options.areSeparate && !hidesConstants;
}

function hideConstants(racing: Racing): never {
  racing.board.classify = racing.constants.classifier();
  Object.assign(racing, { hidesConstants: true, stray: undefined, warmUp: undefined });
  throw new StartOver();
}

/** Starts over if a stray statement only reads constant tables, or may come from a call that was not waited for. */
async function adaptTo(racing: Racing, stray: Stray): Promise<void> {
  const { board, options, constants, pace } = racing;
  const isHarmless =
    mayHideConstants(racing) && constants.classifier()(stray.text).join() === "catalog";
  if (!isHarmless && pace.waits === "always") return;
  // Let the work that it belongs to come to an end.
  await endOrder(board);
  await watchIdle(board, options.watchMs);
  board.trouble = undefined;
  racing.excused = isHarmless ? stray : undefined;
  if (isHarmless) hideConstants(racing);
  racing.stray = stray;
  throw new StartOver();
}

/** Throws if the last order changed the schema or a constant table, or if the application does not come to rest. */
async function checkIdle(racing: Racing): Promise<void> {
  const { board, world, options, pace, stray } = racing;
  await sleep(2 * options.watchMs);
  await endOrder(board);
  throwTrouble(board);
  await resetDatabase(board, world);
  checkConstants(racing);
  // Waiting for silence has not explained the statement, so it did not come from a call.
  const overlaps = pace.parallel.size + pace.late.size > 0;
  if (stray !== undefined && !(overlaps && pace.shapes.has(shapeOf(stray.text)))) throw stray;
}
