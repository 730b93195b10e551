import { ableIn, type Edge, type State } from "./states.ts";

/** An order so far, as a list linked from its end. */
type Path = { readonly state: State; readonly who: number; readonly before: Path | undefined };

/** An order so far, and the side that goes next. */
type Move = readonly [Path, number];

/** By state: the sides of the last turn with which it was reached. */
type Reached = Map<State, Set<number>>;

/** What the search needs from an exploration. */
export type Searched = {
  readonly root: State;
  readonly foresee: (state: State, who: number) => Edge | undefined;
  /** Runs an order that begins with these turns, and records its events and its end. */
  readonly learn: (order: readonly number[]) => Promise<void>;
  /** Called when every order with at most this many preemptions is known. */
  readonly onBound: (preemptions: number) => void;
};

/**
 * Visits every state, those that need the fewest preemptions first. A preemption is a switch away from a side
 * that could have continued; most races need only one or two.
 */
export async function search(searched: Searched): Promise<void> {
  const start: Path = { state: searched.root, who: -1, before: undefined };
  const reached: Reached = new Map();
  let moves = ableIn(start.state).map((who): Move => [start, who]);
  for (let preemptions = 0; moves.length > 0; preemptions += 1) {
    moves = await visitAll(searched, moves.toReversed(), reached);
    searched.onBound(preemptions);
  }
}

/** Takes the moves on a stack and all that follow without a preemption. Returns the preemptions that it met. */
async function visitAll(searched: Searched, stack: Move[], reached: Reached): Promise<Move[]> {
  const later: Move[] = [];
  for (let move = stack.pop(); move !== undefined; move = stack.pop()) {
    const path = await take(searched, move);
    const { state, who } = path;
    const lasts = reached.get(state) ?? new Set();
    if (lasts.has(who)) continue;
    reached.set(state, lasts.add(who));
    const able = ableIn(state);
    for (const next of able.toReversed()) {
      (next !== who && able.includes(who) ? later : stack).push([path, next]);
    }
  }
  return later;
}

/** Extends an order by one turn, and runs it if that turn or the end after it is not known. */
async function take({ foresee, learn }: Searched, [before, who]: Move): Promise<Path> {
  if (foresee(before.state, who) === undefined) await learn([...orderOf(before), who]);
  const state = before.state.next[who]?.state;
  if (state === undefined) throw new Error(`lost the turn of ${who} after ${orderOf(before)}`);
  const path = { state, who, before };
  if (!state.able.includes(true) && state.end === undefined) await learn(orderOf(path));
  return path;
}

function orderOf(path: Path): readonly number[] {
  const order: number[] = [];
  for (let at = path; at.before !== undefined; at = at.before) order.push(at.who);
  return order.reverse();
}
