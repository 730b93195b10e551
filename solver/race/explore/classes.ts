import type { RaceEnd } from "@receipts/formats/solver/race.ts";
import { isBroken } from "@receipts/formats/solver/race-walk.ts";
import { sampleMax } from "../limits.ts";
import { Undecided } from "../problem.ts";
import type { Part } from "../run/footprint.ts";
import type { TakenTurn } from "../run/run-order.ts";
import { isDependent, type Strictness } from "./dependence.ts";
import type { Comparer, Explored, Graph, Ran, Run } from "./graph.ts";
import { sampleOrders } from "./sample.ts";
import { search } from "./search.ts";
import { type Event, graphOf, makeStates, type State, type States } from "./states.ts";

export type ClassOptions = {
  readonly runsMax: number;
  readonly comparer: Comparer;
  /** The names of the sides. */
  readonly names: readonly string[];
  /** Called after each order from the first broken one on. It may throw `Undecided` to stop. */
  readonly onBroken: (graph: () => Graph) => void;
};

/** Thrown when an order contradicts what the reduction predicted. Its message is written for the user. */
export class Surprise extends Error {}

/** Restarts the exploration with a stricter dependence between turns. */
class Restart extends Error {
  readonly strictness: Strictness;

  constructor(strictness: Strictness) {
    super("the exploration restarts");
    this.strictness = strictness;
  }
}

type Exploration = ClassOptions & {
  readonly run: Run;
  readonly strictness: Strictness;
  states: States | undefined;
  runs: number;
  /** The orders that were run, as texts. */
  readonly done: Set<string>;
  isBroken: boolean;
};

/**
 * Finds every order by running one of each class of orders that differ only by swaps of independent turns.
 * Before it reports that none is broken, it runs some of the orders that it skipped.
 */
export async function exploreClasses(
  run: Run,
  options: ClassOptions,
  strictness: Strictness,
): Promise<Explored> {
  const exploration: Exploration = {
    ...options,
    run,
    strictness,
    states: undefined,
    runs: 0,
    done: new Set(),
    isBroken: false,
  };
  const learn = async (order: readonly number[], isObserved = false) => {
    if (exploration.runs >= options.runsMax) {
      throw new Undecided(`the bound of ${options.runsMax} orders is reached`);
    }
    return runAndRecord(exploration, order, isObserved);
  };
  let undecided: string | undefined;
  let preemptions: number | undefined;
  try {
    await learn([]);
    // Repeat the first order to see which values vary.
    const { root, foresee } = await learn([]);
    const onBound = (bound: number) => {
      preemptions = bound;
    };
    await search({ root, foresee, learn: async (order) => void (await learn(order)), onBound });
    const wasRun = (order: readonly number[]) => exploration.done.has(order.join());
    for (const order of exploration.isBroken ? [] : sampleOrders(root, sampleMax, wasRun)) {
      await runAndRecord(exploration, order, true);
    }
    preemptions = undefined;
  } catch (error) {
    if (error instanceof Restart) return exploreClasses(run, options, error.strictness);
    if (!(error instanceof Undecided)) throw error;
    undecided = error.message;
  }
  const { states, runs } = exploration;
  const graph = states === undefined ? { turns: [], end: undefined } : graphOf(states.root);
  return { graph, undecided, runs, preemptions };
}

/** Runs an order that begins with the given turns, and compares it with what is known. */
async function runAndRecord(
  exploration: Exploration,
  order: readonly number[],
  isObserved: boolean,
): Promise<States> {
  const { strictness, comparer } = exploration;
  const planned = eventsAlong(exploration.states?.root, order);
  const known = isObserved ? [] : planned.map(({ turn }) => turn);
  exploration.runs += 1;
  const ran = await exploration.run(following(order), known);
  restartIfStricter(strictness, ran);
  const dependence = (one: readonly Part[], other: readonly Part[]) =>
    isDependent(one, other, strictness);
  const states = exploration.states ?? makeStates(ran.able, dependence);
  exploration.states = states;
  if (ran.able.join() !== states.root.able.join()) {
    const name = exploration.names[ran.able.findIndex((is, at) => is !== states.root.able[at])];
    throw new Undecided(`${name} is not deterministic: it sends a statement only in some runs`);
  }
  let state = states.root;
  for (const [at, turn] of ran.turns.entries()) {
    const edge = states.foresee(state, turn.who) ?? states.add(state, turn, ran.turns);
    state = edge.state;
    if (edge.event.turn !== turn) await confirm(exploration, edge, ran.turns.slice(0, at + 1));
  }
  // The rule may have failed only because a part of a value varies that no other order has.
  const isDoubtful = state.end === undefined && isBroken(ran.end) && comparer.hasParts();
  const end = isDoubtful ? await repeat(exploration, ran.turns) : ran.end;
  recordEnd(exploration, state, { ...ran, end });
  // The second run shows whether the code is deterministic.
  if (exploration.isBroken && exploration.runs > 1)
    exploration.onBroken(() => graphOf(states.root));
  return states;
}

/** Returns a chooser that follows an order while it can, and otherwise avoids preemptions. */
function following(order: readonly number[]): Parameters<Run>[0] {
  const chosen: number[] = [];
  return (at, able) => {
    const wanted = [order[at], chosen[at - 1]].find(
      (who) => who !== undefined && able.includes(who),
    );
    chosen[at] = wanted ?? able[0] ?? -1;
    return chosen[at];
  };
}

function eventsAlong(root: State | undefined, order: readonly number[]): readonly Event[] {
  const events: Event[] = [];
  let state = root;
  for (const who of order) {
    const edge = state?.next[who];
    if (edge !== undefined) events.push(edge.event);
    state = edge?.state;
  }
  return events;
}

/** Throws `Restart` when a turn reads transaction ids or its start time unexpectedly. */
function restartIfStricter(strictness: Strictness, { turns, doesRuleReadIds }: Ran): void {
  const areIdsRead =
    strictness.areIdsRead || doesRuleReadIds || turns.some(({ seen }) => seen?.hazards.has("ids"));
  const areStartsRead =
    strictness.areStartsRead || turns.some(({ seen }) => seen?.hazards.has("start time"));
  if (areIdsRead !== strictness.areIdsRead || areStartsRead !== strictness.areStartsRead) {
    throw new Restart({ areIdsRead, areStartsRead });
  }
}

/**
 * Checks the last of some turns against the event that predicted it. A difference in the same order means that
 * the code is not deterministic; in another order, that the reduction has missed a dependence.
 */
async function confirm(
  exploration: Exploration,
  { event, state }: { readonly event: Event; readonly state: State },
  turns: readonly TakenTurn[],
): Promise<void> {
  const { comparer } = exploration;
  const turn = turns.at(-1) ?? event.turn;
  if (turns.every(({ who }, at) => event.origin[at]?.who === who)) {
    learnFrom(exploration, event.turn, turn);
    return;
  }
  // A value may differ because it is random, or because of the order. Repeating the other order tells which.
  if (comparer.check(event.turn, turn) === "values") await repeat(exploration, event.origin);
  if (comparer.check(event.turn, turn) === "nothing" && turn.able.join() === state.able.join())
    return;
  const name = exploration.names[turn.who];
  throw new Surprise(
    `${name} behaved differently in an equivalent interleaving, at: ${turn.statement.text}`,
  );
}

/** Runs an order again to see which of its values vary, and returns its end. */
async function repeat(exploration: Exploration, turns: readonly TakenTurn[]): Promise<RaceEnd> {
  exploration.runs += 1;
  const again = await exploration.run(following(turns.map(({ who }) => who)), []);
  for (const [at, turn] of turns.entries()) learnFrom(exploration, turn, again.turns[at] ?? turn);
  return again.end;
}

function learnFrom({ comparer, names }: Exploration, before: TakenTurn, now: TakenTurn): void {
  const why = comparer.learn(before, now);
  if (why !== undefined) throw new Undecided(why);
  const side = before.able.findIndex((is, at) => is !== now.able[at]);
  if (side < 0) return;
  throw new Undecided(
    `${names[side]} is not deterministic: it sends another statement only in some runs, after: ${now.statement.text}`,
  );
}

function recordEnd(exploration: Exploration, state: State, ran: Ran): void {
  const order = ran.turns.map(({ who }) => who).join();
  const isRepeated = exploration.done.has(order);
  exploration.done.add(order);
  if (state.end !== undefined && !isRepeated && verdictOf(state.end) !== verdictOf(ran.end)) {
    throw new Surprise("two equivalent interleavings ended differently");
  }
  if (state.end === undefined || !isBroken(state.end)) state.end = ran.end;
  exploration.isBroken ||= isBroken(ran.end);
}

/** Leaves out the messages of rules and exceptions, which may contain random values. */
function verdictOf(end: RaceEnd): string {
  const ends = end.ends.map((each) => (/^(?:ok|waits|[0-9A-Z]{5})$/.test(each) ? each : "threw"));
  return `${isBroken(end)} ${ends.join()} ${end.statuses}`;
}
