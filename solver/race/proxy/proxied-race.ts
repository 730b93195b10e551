import { setTimeout as sleep } from "node:timers/promises";
import { compareTurns, shapeOf, type Varying } from "../explore/varying.ts";
import { RaceProblem, Undecided } from "../problem.ts";
import { type ExploredLevel, type LevelOptions, raceLevel } from "../race-level.ts";
import { type RanOrder, runOrder } from "../run/run-order.ts";
import type { Call } from "../run/side.ts";
import { openWorld, type World, type WorldOptions } from "../run/world.ts";
import { endOrder, outsideCalls, resetSessions, throwTrouble } from "./between-orders.ts";
import { admitPollers, watchIdle } from "./pollers.ts";
import { type Pace, proxiedCall, type Work } from "./proxied-call.ts";
import { Stray, type Switchboard } from "./switchboard.ts";
import { classifierOf } from "./visibility.ts";

export type ProxiedOptions = Pick<WorldOptions, "logs"> & {
  readonly works: readonly Work[];
  /** How long the idle application is watched before and after the race. The warm-up pauses twice as long. */
  readonly watchMs: number;
  /** Called before every order, with the names of the calls that the last one left running. */
  readonly before: (unfinished: readonly string[], reset: () => Promise<void>) => unknown;
  /** Returns the error for a call that sent no statement. */
  readonly silent: (who: number, ran: RanOrder) => string;
  /** Tells the user how to reset state outside the database. */
  readonly resetHint: string;
};

/** The calls of a race through the proxy. */
export type Proxied = {
  readonly world: World;
  readonly calls: readonly Call[];
  /** To be called before every order. */
  readonly before: () => Promise<void>;
  /** Takes the place of `raceLevel`. */
  readonly explore: (
    options: LevelOptions,
  ) => Promise<ExploredLevel & { readonly isBroken: boolean }>;
};

type Racing = Omit<Proxied, "explore"> & {
  readonly board: Switchboard;
  readonly options: ProxiedOptions;
  readonly pace: Pace;
  /** The statements of the idle application. */
  readonly idle: readonly string[];
  /** The statement that made the race start over, if one did. */
  stray: Stray | undefined;
  /** The calls that sent other statements in the second warm-up run; `undefined` before the warm-up. */
  changed: readonly string[] | undefined;
};

/** Makes the race start over, because the calls do something that the warm-up did not show. */
class StartOver extends Error {}

/**
 * Takes the current contents of the switchboard's database as the start of every order, and calls `race`. That is
 * called again if a call turns out to send parallel queries, to work after its end, or to use the shared port.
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
    Object.assign(board, {
      classify: classifierOf(world.schema),
      isShared: false,
      trouble: undefined,
    });
    // The first statements may have been the end of the application's start.
    const idle = isActive ? await watchIdle(board, 2 * watchMs) : [];
    const racing = startRacing(board, world, options, idle);
    for (;;) {
      try {
        return await race({ ...racing, explore: (level) => explore(racing, level) });
      } catch (error) {
        if (!(error instanceof StartOver)) throw error;
      }
    }
  } finally {
    await endOrder(board, watchMs);
    Object.assign(board, { classify: classifierOf(), onOutside: () => undefined });
    board.polled.clear();
    await world.close();
  }
}

function startRacing(
  board: Switchboard,
  world: World,
  options: ProxiedOptions,
  idle: readonly string[],
): Racing {
  const sightings = {
    parallel: new Set<string>(),
    late: new Set<string>(),
    shapes: new Set<string>(),
  };
  const pace: Pace = { isCareful: true, started: Promise.resolve(), ...sightings };
  const reset = async () => {
    await resetSessions(board);
    await world.reset(board.level);
  };
  const before = async () => {
    const unfinished = await endOrder(board);
    throwTrouble(board);
    await outsideCalls(board, () => options.before(unfinished, reset));
    board.onOutside = undefined;
    await resetSessions(board);
  };
  const calls = options.works.map((work) => proxiedCall(board, pace, work));
  return { board, world, options, pace, idle, calls, before, stray: undefined, changed: undefined };
}

async function explore(racing: Racing, options: LevelOptions): ReturnType<Proxied["explore"]> {
  const { board, world, calls, pace } = racing;
  board.level = options.level;
  let found: Awaited<ReturnType<typeof raceLevel>> = {
    graph: { turns: [], end: undefined },
    undecided: undefined,
    runs: 0,
    isBroken: false,
  };
  try {
    admitPollers(board, racing.idle, world.schema);
    racing.changed ??= await warmUp(racing, options);
    pace.isCareful = racing.stray !== undefined || pace.parallel.size + pace.late.size > 0;
    const sharesMemory = board.isShared;
    found = await raceLevel(world, calls, { ...options, sharesMemory });
    await checkIdle(racing, found.undecided === undefined);
    if (board.isShared && !sharesMemory) throw new StartOver();
  } catch (error) {
    if (!(error instanceof Undecided)) throw error;
    if (error instanceof Stray && !pace.isCareful) {
      Object.assign(racing, { stray: error });
      await settleStray(racing);
      throw new StartOver();
    }
    found = { ...found, undecided: found.undecided ?? error.message };
  }
  return { ...found, notes: [...(found.notes ?? []), ...notesOf(racing, found)] };
}

/** Lets the work that a stray statement belongs to come to an end. */
async function settleStray({ board, options }: Racing): Promise<void> {
  await endOrder(board);
  await watchIdle(board, options.watchMs);
  board.trouble = undefined;
}

/**
 * Runs the calls one after another, twice and carefully. This fills the application's caches and pools. Returns the
 * calls whose statements differ between the runs.
 */
async function warmUp(
  racing: Racing,
  { level, varying }: LevelOptions,
): Promise<readonly string[]> {
  const { world, calls, before, options } = racing;
  const choose = (_: number, able: readonly number[]) => able[0] ?? -1;
  const order = { level, choose, known: [], connectionsMax: Number.POSITIVE_INFINITY, before };
  const first = await runOrder(world, calls, order);
  const silent = first.able.indexOf(false);
  // The pause shows work after the response, and makes times in whole seconds differ.
  await sleep(2 * options.watchMs);
  throwTrouble(racing.board);
  if (silent >= 0) throw new RaceProblem(options.silent(silent, first));
  const second = await runOrder(world, calls, order);
  const shapes = ({ turns }: RanOrder, side: number) =>
    turns.flatMap(({ who, statement }) => (who === side ? shapeOf(statement.text) : [])).join("\0");
  const changed = calls.filter((_, side) => shapes(first, side) !== shapes(second, side));
  if (changed.length === 0) learnVarying(first, second, varying, world);
  return changed.map(({ name }) => name);
}

function learnVarying(
  first: RanOrder,
  second: RanOrder,
  varying: Varying,
  { schema }: World,
): void {
  for (const [at, turn] of first.turns.entries()) {
    if (compareTurns(turn, second.turns[at] ?? turn, varying, schema.tables) !== undefined) return;
  }
}

/** Throws if the last order changed the schema, or if the application does not come to rest. */
async function checkIdle(racing: Racing, isComplete: boolean): Promise<void> {
  const { board, world, options, pace, stray } = racing;
  if (!isComplete) return throwTrouble(board);
  await sleep(options.watchMs);
  await endOrder(board);
  throwTrouble(board);
  await resetSessions(board);
  await world.reset(board.level);
  // Being careful has not explained the statement, so it did not come from a call.
  const overlaps = pace.parallel.size + pace.late.size > 0;
  if (stray !== undefined && !(overlaps && pace.shapes.has(stray.shape))) throw stray;
}

function notesOf(
  { board, pace, changed = [], options }: Racing,
  { undecided }: ExploredLevel,
): readonly string[] {
  const about = (names: Iterable<string>, what: string) => {
    const sorted = [...names].sort();
    return sorted.length === 0 ? [] : [`${sorted.join(" and ")} ${what}`];
  };
  const isUnsteady = undecided?.includes(" is not deterministic: ") === true;
  return [
    ...about(
      pace.parallel,
      "sent parallel queries. They run in one fixed order; other orders within a call are not explored.",
    ),
    ...about(
      pace.late,
      "sent statements after responding. They were raced if they followed at once; later work may have been missed.",
    ),
    ...about(
      changed,
      `sent other statements in the second run than in the first, as with a cache. Only the later behavior was raced. ${options.resetHint}`,
    ),
    ...[...board.polled]
      .sort()
      .map(
        (shape) =>
          `The application polls the database. This query takes no step, even when a call sends it: ${shape}`,
      ),
    ...(isUnsteady && changed.length === 0
      ? [`The calls may keep state outside the database. ${options.resetHint}`]
      : []),
    ...(board.isShared && undecided?.startsWith("the bound")
      ? [
          "The calls share a client, so no interleaving was skipped. Give each call its own client, with urlFor.",
        ]
      : []),
  ];
}
