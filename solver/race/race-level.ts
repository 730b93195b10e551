import type { RaceEnd, RaceLevel } from "@receipts/formats/solver/race.ts";
import { exploreClasses } from "./explore/classes.ts";
import { exploreEach } from "./explore/each-order.ts";
import type { Explored, Run } from "./explore/graph.ts";
import { compareTurns, type Varying } from "./explore/varying.ts";
import { type RanOrder, runOrder, type TakenTurn } from "./run/run-order.ts";
import type { Call } from "./run/side.ts";
import type { World } from "./run/world.ts";
import { sqlStateOf } from "./sql-state.ts";

/** Returns the indexes of the rules that an order breaks. */
export type Judge = (ran: RanOrder) => Promise<readonly number[]>;

export type LevelOptions = {
  readonly level: RaceLevel["level"];
  readonly judge: Judge;
  /** Collects the values that vary between runs. */
  readonly varying: Varying;
  /** Turns the reduction off, so that every order is run. */
  readonly isEach?: boolean;
  readonly runsMax: number;
  /** How many connections all calls may have at a time. */
  readonly connectionsMax?: number;
  /** Called with the reasons when calls wait for ever. */
  readonly onStuck?: (why: readonly string[]) => void;
  /** Called before every order. */
  readonly before?: (() => unknown) | undefined;
  /** Called after every order. */
  readonly onRun?: (runs: number) => void;
};

/** Decides every order of some calls at one isolation level. */
export async function raceLevel(
  world: World,
  calls: readonly Call[],
  options: LevelOptions,
): Promise<Explored> {
  const { level, judge, varying, isEach = false, runsMax } = options;
  const { connectionsMax = Number.POSITIVE_INFINITY, onStuck, onRun, before } = options;
  let runs = 0;
  const run: Run = async (choose, known) => {
    await before?.();
    const ran = await runOrder(world, calls, { level, choose, known, connectionsMax });
    runs += 1;
    onRun?.(runs);
    const { able, turns } = ran;
    if (ran.wasFull && !isEach) throw new PoolWasFull();
    const ends = ran.ended.map(endOf);
    if (ran.stuck.length > 0) onStuck?.(ran.stuck);
    const broken = ran.stuck.length > 0 ? [] : [...(await judge(ran))];
    return { able, turns, end: { broken, ends } };
  };
  const difference = (before: TakenTurn, now: TakenTurn) => {
    const why = compareTurns(before, now, varying, world.schema.tables);
    return why === undefined
      ? undefined
      : `${calls[before.who]?.name} is not deterministic: ${why}`;
  };
  if (isEach) return exploreEach(run, runsMax, difference);
  try {
    return await exploreClasses(run, {
      level,
      areIdsRead: world.schema.areIdsRead,
      runsMax,
      difference,
    });
  } catch (error) {
    if (error instanceof PoolWasFull) return raceLevel(world, calls, { ...options, isEach: true });
    throw error;
  }
}

/** Turns the reduction off: a full pool serves calls in the order of their requests, which no lock shows. */
class PoolWasFull extends Error {}

function endOf(ended: RanOrder["ended"][number]): RaceEnd["ends"][number] {
  if (ended === undefined) return "waits";
  if (ended.ok) return "ok";
  const { thrown } = ended;
  const code = sqlStateOf(thrown);
  if (code !== undefined) return code;
  const message = thrown instanceof Error ? thrown.message : String(thrown);
  // A message must not pass for one of the other ends.
  return /^(ok|waits|[0-9A-Z]{5})$/.test(message) ? `"${message}"` : message;
}
