import type { RaceEnd } from "@receipts/formats/solver/race.ts";
import type { AccessSet } from "../database/footprint.ts";
import type { ExecutedStep } from "../scheduler/executed-step.ts";
import { type DependenceStrictness, isDependent } from "./dependence.ts";
import type { StepGraph } from "./graph.ts";

/**
 * A step, identified by its participant and by its causes: the earlier steps that it depends on. It behaves the same
 * in every interleaving in which it has these causes.
 */
type StepEvent = {
  readonly id: number;
  readonly causes: ReadonlySet<StepEvent>;
  readonly step: ExecutedStep;
  readonly accessSets: readonly AccessSet[];
  /** The steps of the interleaving in which it was observed. */
  readonly origin: readonly ExecutedStep[];
  /** A cache of whether it depends on other events. */
  readonly dependence: Map<StepEvent, boolean>;
};

/** A set of events that have happened. Every ordering of these events that respects their causes leads to this state. */
export type ExplorationState = {
  /** The last event of one such ordering, and the state before that event. It is `undefined` for the initial state. */
  readonly last: StateEdge | undefined;
  /** For each participant: the id of its last event, or -1. This identifies the state. */
  readonly frontier: readonly number[];
  /** For each participant: whether it can take the next step. */
  readonly enabled: readonly boolean[];
  /** For each participant: its next event, once that is known. */
  readonly next: (StateEdge | undefined)[];
  end: RaceEnd | undefined;
};

export type StateEdge = { readonly event: StepEvent; readonly state: ExplorationState };

/** The states that an exploration has reached. */
export type StateSpace = {
  readonly root: ExplorationState;
  /** Returns a participant's next event without running it, if a known event has exactly these causes. */
  readonly predict: (state: ExplorationState, participantIndex: number) => StateEdge | undefined;
  /** Records a step that no known event predicts. */
  readonly add: (
    state: ExplorationState,
    step: ExecutedStep,
    origin: StepEvent["origin"],
  ) => StateEdge;
};

export function createStateSpace(
  enabled: readonly boolean[],
  strictness: DependenceStrictness,
): StateSpace {
  const root: ExplorationState = {
    last: undefined,
    frontier: enabled.map(() => -1),
    enabled,
    next: [],
    end: undefined,
  };
  const states = new Map<string, ExplorationState>();
  /** The events that may be a participant's next event, keyed by the participant's index and the id of its last event. */
  const candidates = new Map<string, StepEvent[]>();
  const getKey = (state: ExplorationState, participantIndex: number) =>
    `${participantIndex} ${state.frontier[participantIndex]}`;
  let eventCount = 0;
  const dependsOn = ({ dependence, accessSets }: StepEvent, other: StepEvent) => {
    const result = dependence.get(other) ?? isDependent(accessSets, other.accessSets, strictness);
    dependence.set(other, result);
    return result;
  };
  const addEdge = (previousState: ExplorationState, event: StepEvent): StateEdge => {
    const didRun = (participantIndex: number) =>
      event.accessSets.some((access) => access.participantIndex === participantIndex);
    const frontier = previousState.frontier.map((id, participantIndex) =>
      didRun(participantIndex) ? event.id : id,
    );
    const state = states.get(frontier.join()) ?? {
      last: { event, state: previousState },
      frontier,
      enabled: previousState.enabled.map((wasEnabled, participantIndex) =>
        didRun(participantIndex) ? event.step.enabled[participantIndex] === true : wasEnabled,
      ),
      next: [],
      end: undefined,
    };
    states.set(frontier.join(), state);
    const edge = { event, state };
    previousState.next[event.step.participantIndex] = edge;
    return edge;
  };
  const hasMatchingCauses = (event: StepEvent, pastEvents: readonly StepEvent[]) => {
    const causes = pastEvents.filter((other) => dependsOn(event, other));
    return causes.length === event.causes.size && causes.every((cause) => event.causes.has(cause));
  };
  return {
    root,
    predict: (state, participantIndex) => {
      const cached = state.next[participantIndex];
      if (cached !== undefined) return cached;
      const pastEvents = getPastEvents(state);
      const event = candidates
        .get(getKey(state, participantIndex))
        ?.find((candidate) => hasMatchingCauses(candidate, pastEvents));
      return event === undefined ? undefined : addEdge(state, event);
    },
    add: (state, step, origin) => {
      const accessSets = step.observation?.accessSets;
      if (accessSets === undefined)
        throw new Error(`the turn of ${step.participantIndex} was not observed`);
      const causes = new Set(
        getPastEvents(state).filter((other) =>
          isDependent(other.accessSets, accessSets, strictness),
        ),
      );
      const event = { id: eventCount++, causes, step, accessSets, origin, dependence: new Map() };
      const key = getKey(state, step.participantIndex);
      candidates.set(key, [...(candidates.get(key) ?? []), event]);
      return addEdge(state, event);
    },
  };
}

function getPastEvents(state: ExplorationState): readonly StepEvent[] {
  const events: StepEvent[] = [];
  for (let edge = state.last; edge !== undefined; edge = edge.state.last) events.push(edge.event);
  return events;
}

/** Returns the graph of the known interleavings that reach an end. */
export function toStepGraph(root: ExplorationState): StepGraph {
  const graphs = new Map<ExplorationState, StepGraph>();
  const visit = (state: ExplorationState): StepGraph => {
    const cached = graphs.get(state);
    if (cached !== undefined) return cached;
    const steps = state.next
      .flatMap((edge) =>
        edge === undefined ? [] : { step: edge.event.step, next: visit(edge.state) },
      )
      .filter(({ next }) => next.steps.length > 0 || next.end !== undefined);
    const graph = { steps, end: state.end };
    graphs.set(state, graph);
    return graph;
  };
  return visit(root);
}
