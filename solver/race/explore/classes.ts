import type { RaceEnd } from "@receipts/formats/solver/race.ts";
import type { Part } from "../run/footprint.ts";
import type { TakenTurn } from "../run/run-order.ts";
import { transactionIds } from "../run/transaction-ids.ts";
import { isDependent, type Strictness } from "./dependence.ts";
import type { Difference, Explored, Graph, Run } from "./graph.ts";

/**
 * A turn, identified by its side and by the earlier turns that it depends on. It behaves the same in every
 * order with these causes.
 */
type Event = {
  readonly id: number;
  readonly who: number;
  readonly causes: readonly number[];
  readonly turn: TakenTurn;
  readonly parts: readonly Part[];
};

export type ClassOptions = Strictness & {
  readonly runsMax: number;
  readonly difference: Difference;
};

/** Stops an exploration without a verdict. */
class Undecided extends Error {}

/** Restarts the exploration with a stricter dependence between turns. */
class Restart extends Error {
  readonly strictness: Strictness;

  constructor(strictness: Strictness) {
    super("the exploration begins anew");
    this.strictness = strictness;
  }
}

/** Throws `Restart` when a turn sets an isolation level or reads transaction ids unexpectedly. */
function restartIfStricter(strictness: Strictness, turns: readonly TakenTurn[]): void {
  // Turns that are independent at the strictest level are independent at every level.
  const level = turns.some(namesLevel) ? "serializable" : strictness.level;
  const areIdsRead =
    strictness.areIdsRead || turns.some(({ statement }) => transactionIds.test(statement.text));
  if (level !== strictness.level || areIdsRead !== strictness.areIdsRead) {
    throw new Restart({ level, areIdsRead });
  }
}

function namesLevel({ statement: { begin = "", text } }: TakenTurn): boolean {
  return /isolation/i.test(`${begin} ${text}`);
}

/** Finds every order by running one of each class of orders that differ only by swaps of independent turns. */
export async function exploreClasses(
  run: Run,
  { level, areIdsRead, runsMax, difference }: ClassOptions,
): Promise<Explored> {
  const events: Event[] = [];
  /** The next event, by the `keyOf` the events so far and the side that goes next. */
  const taken = new Map<string, number>();
  const ends = new Map<string, RaceEnd>();
  let first: readonly boolean[] = [];
  let runs = 0;
  const eventAt = (id: number): Event => {
    const event = events[id];
    if (event === undefined) throw new Error(`no event ${id}`);
    return event;
  };
  const strictness = { level, areIdsRead };
  const areDependent = remembered((one, other) =>
    isDependent(eventAt(one).parts, eventAt(other).parts, strictness),
  );
  const causesOf = (before: readonly number[], parts: readonly Part[]) =>
    inOrder(before.filter((id) => isDependent(eventAt(id).parts, parts, strictness)));

  const eventOf = (before: readonly number[], turn: TakenTurn): Event => {
    const known = taken.get(keyOf(before, turn.who));
    if (turn.seen === undefined) return eventAt(known ?? -1);
    const { parts } = turn.seen;
    const causes = causesOf(before, parts);
    const met = events.find(
      ({ who, causes: others }) => who === turn.who && areSame(others, causes),
    );
    const event = met ?? { id: events.length, who: turn.who, causes, turn, parts };
    if (met === undefined) events.push(event);
    taken.set(keyOf(before, turn.who), event.id);
    return event;
  };
  const learn = async (path: readonly number[], known: readonly number[]): Promise<void> => {
    if (runs >= runsMax) throw new Undecided(`the bound of ${runsMax} orders is reached`);
    runs += 1;
    const turns = known.map((id) => eventAt(id).turn);
    const ran = await run((at, able) => path[at] ?? able[0] ?? -1, turns);
    restartIfStricter(strictness, ran.turns);
    first = ran.able;
    const before: number[] = [];
    for (const turn of ran.turns) {
      const event = eventOf(before, turn);
      const why = event.turn === turn ? undefined : difference(event.turn, turn);
      if (why !== undefined) throw new Undecided(why);
      before.push(event.id);
    }
    ends.set(keyOf(before), ran.end);
  };
  const nodes = new Map<string, Promise<void>>();
  const visit = async (before: readonly number[], path: readonly number[]): Promise<void> => {
    const able = ableAfter(first, before.map(eventAt));
    if (able.length === 0 && !ends.has(keyOf(before))) await learn(path, before);
    for (const who of able) {
      const key = keyOf(before, who);
      const known = taken.get(key) ?? foresee(before, who, { events, areDependent });
      if (known === undefined) await learn([...path, who], before);
      else taken.set(key, known);
      const next = taken.get(key);
      if (next === undefined) throw new Error(`lost the turn of ${who} after ${path.join()}`);
      const after = [...before, next];
      const place = keyOf(after);
      if (!nodes.has(place)) nodes.set(place, visit(after, [...path, who]));
      await nodes.get(place);
    }
  };
  const graph = () => graphOf({ taken, ends, eventAt, sides: first.length });
  try {
    await learn([], []);
    // Repeat the first order to see which values vary.
    await learn([], []);
    await visit([], []);
    return { graph: graph(), undecided: undefined, runs };
  } catch (error) {
    if (error instanceof Restart) {
      return exploreClasses(run, { ...error.strictness, runsMax, difference });
    }
    if (!(error instanceof Undecided)) throw error;
    return { graph: graph(), undecided: error.message, runs };
  }
}

type Learned = {
  readonly events: readonly Event[];
  readonly areDependent: (one: number, other: number) => boolean;
};

/** Returns the side's next event without running it, if a known event has exactly these causes. */
function foresee(
  before: readonly number[],
  side: number,
  { events, areDependent }: Learned,
): number | undefined {
  const happened = new Set(before);
  const isNext = ({ id, who, causes }: Event) =>
    who === side &&
    !happened.has(id) &&
    causes.every((it) => happened.has(it)) &&
    before.every((it) => areDependent(it, id) === causes.includes(it));
  return events.find(isNext)?.id;
}

/** Memoizes a relation between events, since the same pairs are compared many times. */
function remembered(
  ask: (one: number, other: number) => boolean,
): (one: number, other: number) => boolean {
  const answers = new Map<string, boolean>();
  return (one, other) => {
    const key = `${one} ${other}`;
    const answer = answers.get(key) ?? ask(one, other);
    answers.set(key, answer);
    return answer;
  };
}

function inOrder(ids: readonly number[]): readonly number[] {
  return ids.toSorted((one, other) => one - other);
}

/** Returns a key for a set of events and, optionally, the side that goes next. */
function keyOf(before: readonly number[], who?: number): string {
  return `${inOrder(before).join()} ${who ?? ""}`;
}

function areSame(one: readonly number[], other: readonly number[]): boolean {
  return one.length === other.length && one.every((id, at) => id === other[at]);
}

/** Returns the sides that can take a turn after these events. */
function ableAfter(first: readonly boolean[], events: readonly Event[]): readonly number[] {
  const able = [...first];
  for (const { parts, turn } of events) {
    for (const { side } of parts) able[side] = turn.able[side] ?? false;
  }
  return [...able.keys()].filter((side) => able[side]);
}

type Known = {
  readonly taken: ReadonlyMap<string, number>;
  readonly ends: ReadonlyMap<string, RaceEnd>;
  readonly eventAt: (id: number) => Event;
  readonly sides: number;
};

/** Returns the graph of the known orders that reach an end. */
function graphOf({ taken, ends, eventAt, sides }: Known): Graph {
  const made = new Map<string, Graph>();
  const from = (before: readonly number[]): Graph => {
    const key = keyOf(before);
    const known = made.get(key);
    if (known !== undefined) return known;
    const turns = Array.from({ length: sides }, (_, who) => taken.get(keyOf(before, who)))
      .filter((id) => id !== undefined)
      .map((id) => ({ turn: eventAt(id).turn, next: from([...before, id]) }))
      .filter(({ next }) => next.turns.length > 0 || next.end !== undefined);
    const graph = { turns, end: ends.get(key) };
    made.set(key, graph);
    return graph;
  };
  return from([]);
}
