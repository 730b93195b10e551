import { type ExecutedStep, listEnabled } from "../scheduler/executed-step.ts";
import type { ExplorationState, StateSpace } from "./states.ts";

/** A prefix of an interleaving, as a linked list from its last step back to its first. */
type Path = {
  readonly state: ExplorationState;
  readonly participantIndex: number;
  readonly previous: Path | undefined;
};

/** A prefix of an interleaving, and the participant that goes next. */
type Move = readonly [Path, number];

/** Maps each visited state to the participants that took the last step on some path to it. */
type VisitedStates = Map<ExplorationState, Set<number>>;

/** Which preemptions an interleaving may have. */
export type PreemptionBound = {
  readonly max: number;
  /** Returns whether a participant may be preempted after a step. */
  readonly allowsAfter: (step: ExecutedStep) => boolean;
};

/** What the search needs from an exploration. */
export type SearchContext = Pick<StateSpace, "root" | "predict"> & {
  /** Runs an interleaving that begins with these steps, and records its events and its end. */
  readonly runPrefix: (interleaving: readonly number[]) => Promise<unknown>;
  /** Called when every interleaving with at most this many preemptions is known. */
  readonly onBound: (preemptions: number) => void;
};

/**
 * Visits every state, those that need the fewest preemptions first. A preemption is a switch away from a participant
 * that could have continued; most races need only one or two. Returns false if it has left out interleavings with
 * more than the bound's `max`.
 */
export async function searchByPreemptions(
  context: SearchContext,
  { max, allowsAfter }: PreemptionBound,
): Promise<boolean> {
  const start: Path = { state: context.root, participantIndex: -1, previous: undefined };
  const visitedStates: VisitedStates = new Map();
  let moves = listEnabled(start.state.enabled).map((first): Move => [start, first]);
  for (let preemptions = 0; moves.length > 0 && preemptions <= max; preemptions += 1) {
    const preempting = await visitAll(context, moves.toReversed(), visitedStates);
    moves = preempting.filter(([{ previous, participantIndex }]) => {
      const step = previous?.state.next[participantIndex]?.event.step;
      return step !== undefined && allowsAfter(step);
    });
    context.onBound(preemptions);
  }
  return moves.length === 0;
}

/**
 * Applies the moves on the stack, and all moves that follow from them without a preemption. Returns the moves that
 * would need a preemption.
 */
async function visitAll(
  context: SearchContext,
  stack: Move[],
  visitedStates: VisitedStates,
): Promise<Move[]> {
  const preemptingMoves: Move[] = [];
  for (let move = stack.pop(); move !== undefined; move = stack.pop()) {
    const path = await applyMove(context, move);
    const { state, participantIndex } = path;
    const lastParticipants = visitedStates.get(state) ?? new Set();
    if (lastParticipants.has(participantIndex)) continue;
    visitedStates.set(state, lastParticipants.add(participantIndex));
    const enabled = listEnabled(state.enabled);
    for (const next of enabled.toReversed()) {
      const isPreemption = next !== participantIndex && enabled.includes(participantIndex);
      (isPreemption ? preemptingMoves : stack).push([path, next]);
    }
  }
  return preemptingMoves;
}

/**
 * Extends an interleaving by one step. Runs the interleaving if that step cannot be predicted, or if it reaches a
 * final state whose outcome is unknown.
 */
async function applyMove(
  { predict, runPrefix }: SearchContext,
  [previous, participantIndex]: Move,
): Promise<Path> {
  if (predict(previous.state, participantIndex) === undefined)
    await runPrefix([...toInterleaving(previous), participantIndex]);
  const state = previous.state.next[participantIndex]?.state;
  if (state === undefined)
    throw new Error(`lost the turn of ${participantIndex} after ${toInterleaving(previous)}`);
  const path = { state, participantIndex, previous };
  if (!state.enabled.includes(true) && state.end === undefined)
    await runPrefix(toInterleaving(path));
  return path;
}

function toInterleaving(path: Path): readonly number[] {
  const interleaving: number[] = [];
  for (let node = path; node.previous !== undefined; node = node.previous)
    interleaving.push(node.participantIndex);
  return interleaving.reverse();
}
