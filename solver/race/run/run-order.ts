import type { RaceLevel } from "@receipts/formats/solver/race.ts";
import { RaceProblem } from "../problem.ts";
import { makeBell } from "./bell.ts";
import { NeedsTemplate } from "./execute.ts";
import { resume } from "./holding.ts";
import type { Session, SessionAnswer } from "./session.ts";
import { abandoned, type Call, type Ended, nextRequest, type Side } from "./side.ts";
import { makeSlots } from "./slots.ts";
import { startSide } from "./start-side.ts";
import { explainStuck } from "./stuck.ts";
import { failOrder, type Order, untilQuiet } from "./take-turn.ts";
import { type Seen, watchOrder } from "./watch.ts";
import type { World } from "./world.ts";

/** A statement as the code sent it. */
export type SentStatement = {
  /** The BEGIN that was sent just before, if any. */
  readonly begin: string | undefined;
  readonly text: string;
  readonly parameters: readonly unknown[];
};

/** One turn, as it happened. */
export type TakenTurn = {
  readonly who: number;
  readonly statement: SentStatement;
  /** Answers by side, that of `who` first: none if the statement waits, several if it unblocks others. */
  readonly answers: readonly (readonly [number, SessionAnswer])[];
  /** By side: whether it can take the next turn. */
  readonly able: readonly boolean[];
  /** `undefined` for a known turn, which is not observed again. */
  readonly seen: Seen | undefined;
};

/** One order, from the setup to its end. */
export type RanOrder = {
  /** By side: whether it can take the first turn. */
  readonly able: readonly boolean[];
  readonly turns: readonly TakenTurn[];
  /** By side: how it ended; `undefined` if it waits for ever. */
  readonly ended: readonly (Ended | undefined)[];
  /** A sentence for each side that waits for ever. */
  readonly stuck: readonly string[];
  /** Whether a side had to wait for a connection of the pool. */
  readonly wasFull: boolean;
};

export type OrderOptions = {
  readonly level: RaceLevel["level"];
  /** Chooses the side that takes the next turn. It is asked again from turn 0 if the order starts over. */
  readonly choose: (turn: number, able: readonly number[]) => number;
  /** The first turns, where an earlier run has observed them already. */
  readonly known: readonly TakenTurn[];
  /** How many connections all sides may have at a time. */
  readonly connectionsMax: number;
  /** Whether to find out what each turn touches. Otherwise every turn depends on every other. */
  readonly hasFootprints?: boolean;
  /** Whether an autocommit write and its commit are separate turns. */
  readonly splits?: boolean;
  /** Called before the order starts. */
  readonly before?: (() => unknown) | undefined;
};

/** Resets the database, and runs the statements of all sides in one order. */
export async function runOrder(
  world: World,
  calls: readonly Call[],
  options: OrderOptions,
): Promise<RanOrder> {
  try {
    return await attemptOrder(world, calls, options);
  } catch (error) {
    if (!(error instanceof NeedsTemplate)) throw error;
    await world.saveTemplate();
    return attemptOrder(world, calls, options);
  }
}

async function attemptOrder(
  world: World,
  calls: readonly Call[],
  {
    level,
    choose,
    known,
    connectionsMax,
    hasFootprints = false,
    splits = false,
    before,
  }: OrderOptions,
): Promise<RanOrder> {
  await before?.();
  await world.reset(level);
  const bell = makeBell();
  const slots = makeSlots(connectionsMax);
  const sides: Side[] = [];
  const order: Order = {
    world,
    bell,
    sides,
    turn: { answers: [], acted: new Map() },
    waits: 0,
    sending: { wraps: false, probes: false, splits, isOver: false },
    trails: new Map(),
    running: new Map(),
    failure: undefined,
  };
  const fail = (error: unknown) => failOrder(order, error);
  const started = calls.map((call, place) => startSide(world, bell, { place, call, slots, fail }));
  sides.push(...started.map(({ side }) => side));
  const watch = watchOrder(order, hasFootprints);
  // The rows of a locked table are known only if the turns before the lock were observed.
  const unobserved = known.some(({ seen }) => seen?.hidesRows) ? [] : known;
  const turns: TakenTurn[] = [];
  try {
    await untilQuiet(order);
    const first = ableOf(sides);
    for (let able = first; able.includes(true); able = ableOf(sides)) {
      const who = choose(
        turns.length,
        [...able.keys()].filter((place) => able[place]),
      );
      const side = sides[who];
      const request = side === undefined ? undefined : nextRequest(side);
      if (side === undefined || request === undefined)
        throw new Error(`${who} can't go after ${turns.length} turns`);
      const earlier = unobserved[turns.length];
      const seen = await (earlier === undefined
        ? watch.takeSeen(side, request)
        : watch.takeUnseen(side, request, earlier));
      const { text, values = [] } = request.query;
      turns.push({
        who,
        statement: { begin: request.begin, text, parameters: values },
        answers: order.turn.answers.toSorted(([one], [other]) => rank(one, who) - rank(other, who)),
        able: ableOf(sides),
        seen,
      });
    }
    refuseProblems(sides);
    const ended = sides.map((side) => (side.requests.length > 0 ? undefined : side.ended));
    const stuck = ended.includes(undefined) ? await explainStuck(order, slots) : [];
    return { able: first, turns, ended, stuck, wasFull: slots.wasFull };
  } finally {
    for (const { abandon } of started) abandon();
    for (const go of slots.queue.splice(0)) go();
    await giveUp(order);
  }
}

/** Rethrows a side's `RaceProblem`, which is an error in the race and not an outcome. */
function refuseProblems(sides: readonly Side[]): void {
  for (const { ended } of sides) {
    if (ended?.ok === false && ended.thrown instanceof RaceProblem) throw ended.thrown;
  }
}

/** Ranks the side that took the turn first, and the others in their order. */
function rank(place: number, who: number): number {
  return place === who ? -1 : place;
}

function ableOf(sides: readonly Side[]): readonly boolean[] {
  return sides.map((side) => nextRequest(side) !== undefined);
}

/** Cancels waiting statements and rolls back open transactions, so that the next order can begin. */
async function giveUp(order: Order): Promise<void> {
  const { world, sides, running } = order;
  order.sending = { ...order.sending, isOver: true };
  for (const request of sides.flatMap(({ requests }) => [...requests])) {
    if (!running.has(request)) {
      request.settle({ ok: false, error: abandoned() });
      continue;
    }
    resume(request.session.process);
    await world.observer.query("select pg_cancel_backend($1)", [request.session.process]);
  }
  const rollBack = (session: Session) =>
    session.state() === "none" ? undefined : session.send({ text: "rollback" });
  const busy = new Map([...running].map(([{ session }, { done }]) => [session, done]));
  const own = world.sessions.flat().map(async (session) => {
    await busy.get(session);
    await rollBack(session);
  });
  await Promise.all([...own, ...busy.values()]);
}
