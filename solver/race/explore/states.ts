import type { RaceEnd } from "@receipts/formats/solver/race.ts";
import type { Part } from "../run/footprint.ts";
import type { TakenTurn } from "../run/run-order.ts";
import type { Graph } from "./graph.ts";

/**
 * A turn, identified by its side and by the earlier turns that it depends on. It behaves the same in every
 * order with these causes.
 */
export type Event = {
  readonly id: number;
  readonly causes: ReadonlySet<Event>;
  readonly turn: TakenTurn;
  readonly parts: readonly Part[];
  /** The turns of the order in which it was observed. */
  readonly origin: readonly TakenTurn[];
};

/** A set of events that have happened. All orders of these events that respect their causes lead to it. */
export type State = {
  /** The last event of one such order, and the state before it. */
  readonly last: Edge | undefined;
  /** By side: the id of its last event, or -1. This identifies the state. */
  readonly frontier: readonly number[];
  /** By side: whether it can take the next turn. */
  readonly able: readonly boolean[];
  /** By side: its next event, once that is known. */
  readonly next: (Edge | undefined)[];
  end: RaceEnd | undefined;
};

export type Edge = { readonly event: Event; readonly state: State };

/** The states that an exploration has reached. */
export type States = {
  readonly root: State;
  /** Returns a side's next event without running it, if a known event has exactly these causes. */
  readonly foresee: (state: State, who: number) => Edge | undefined;
  /** Records a turn that no known event predicts. */
  readonly add: (state: State, turn: TakenTurn, origin: readonly TakenTurn[]) => Edge;
};

export function makeStates(
  able: readonly boolean[],
  isDependent: (one: readonly Part[], other: readonly Part[]) => boolean,
): States {
  const root: State = {
    last: undefined,
    frontier: able.map(() => -1),
    able,
    next: [],
    end: undefined,
  };
  const states = new Map<string, State>();
  /** The events that may be a side's next one, by the side and its last event. */
  const candidates = new Map<string, Event[]>();
  const keyOf = (state: State, who: number) => `${who} ${state.frontier[who]}`;
  /** By event id: the ids of other events, and whether it depends on them. */
  const dependence: Map<number, boolean>[] = [];
  const dependsOn = (event: Event, other: Event) => {
    const known = dependence[event.id];
    const answer = known?.get(other.id) ?? isDependent(event.parts, other.parts);
    known?.set(other.id, answer);
    return answer;
  };
  const link = (before: State, event: Event): Edge => {
    const ran = (side: number) => event.parts.some((part) => part.side === side);
    const frontier = before.frontier.map((id, side) => (ran(side) ? event.id : id));
    const state = states.get(frontier.join()) ?? {
      last: { event, state: before },
      frontier,
      able: before.able.map((was, side) => (ran(side) ? event.turn.able[side] === true : was)),
      next: [],
      end: undefined,
    };
    states.set(frontier.join(), state);
    const edge = { event, state };
    before.next[event.turn.who] = edge;
    return edge;
  };
  const isNext = (event: Event, happened: readonly Event[]) => {
    const causes = happened.filter((other) => dependsOn(event, other));
    return causes.length === event.causes.size && causes.every((cause) => event.causes.has(cause));
  };
  return {
    root,
    foresee: (state, who) => {
      const known = state.next[who];
      if (known !== undefined) return known;
      const happened = eventsOf(state);
      const event = candidates.get(keyOf(state, who))?.find((each) => isNext(each, happened));
      return event === undefined ? undefined : link(state, event);
    },
    add: (state, turn, origin) => {
      const parts = turn.seen?.parts;
      if (parts === undefined) throw new Error(`the turn of ${turn.who} was not observed`);
      const causes = new Set(eventsOf(state).filter((other) => isDependent(other.parts, parts)));
      const event = { id: dependence.push(new Map()) - 1, causes, turn, parts, origin };
      const key = keyOf(state, turn.who);
      candidates.set(key, [...(candidates.get(key) ?? []), event]);
      return link(state, event);
    },
  };
}

/** Returns the sides that can take a turn in a state. */
export function ableIn({ able }: State): readonly number[] {
  return [...able.keys()].filter((side) => able[side]);
}

function eventsOf(state: State): readonly Event[] {
  const events: Event[] = [];
  for (let edge = state.last; edge !== undefined; edge = edge.state.last) events.push(edge.event);
  return events;
}

/** Returns the graph of the known orders that reach an end. */
export function graphOf(root: State): Graph {
  const made = new Map<State, Graph>();
  const from = (state: State): Graph => {
    const known = made.get(state);
    if (known !== undefined) return known;
    const turns = state.next
      .flatMap((edge) =>
        edge === undefined ? [] : { turn: edge.event.turn, next: from(edge.state) },
      )
      .filter(({ next }) => next.turns.length > 0 || next.end !== undefined);
    const graph = { turns, end: state.end };
    made.set(state, graph);
    return graph;
  };
  return from(root);
}
