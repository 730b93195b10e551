import type { Race, RaceEnd, RaceLevel } from "@receipts/formats/solver/race.ts";
import { getOutgoingSteps, type ResolvedStep } from "@receipts/formats/solver/race-graph.ts";
import { listPermutations } from "../../common/permutations.ts";

/** A complete interleaving that a result contains. */
export type Execution = { readonly steps: readonly ResolvedStep[]; readonly end: RaceEnd };

/** A part of a schedule: a call takes `length` steps, or runs until it ends or waits. */
export type Segment = { readonly call: number; readonly length?: number };

export type SerialExecution = Execution & { readonly order: readonly number[] };

/** With more calls than this, only some of the serial orders are compared. The diagnosis then has no `Result` line. */
const permutedCallsMax = 5;

/** Returns the execution in which the calls run one after another, if the result contains it. */
export function findSerialExecution(
  race: Race,
  pass: RaceLevel,
  order: readonly number[],
): SerialExecution | undefined {
  const schedule = order.map((call) => ({ call }));
  const execution = followSchedule(race, pass, schedule);
  if (execution === undefined) return undefined;
  const calls = toSegments(execution.steps).map(({ call }) => call);
  const isSerial = calls.join() === order.filter((call) => calls.includes(call)).join();
  return isSerial ? { ...execution, order } : undefined;
}

/** Returns the serial executions that a result contains, and whether those are all of them. */
export function listSerialExecutions(
  race: Race,
  pass: RaceLevel,
): { readonly executions: readonly SerialExecution[]; readonly isComplete: boolean } {
  const calls = [...race.transactions.keys()];
  const isPermuted = calls.length <= permutedCallsMax;
  const orders = isPermuted ? listPermutations(calls) : [calls, calls.toReversed()];
  const executions = orders.flatMap((order) => findSerialExecution(race, pass, order) ?? []);
  return { executions, isComplete: isPermuted && executions.length === orders.length };
}

/**
 * Returns the execution that follows a schedule and then lets the remaining calls finish. Returns undefined if the
 * search stopped before it reached that execution.
 */
export function followSchedule(
  race: Race,
  pass: RaceLevel,
  schedule: readonly Segment[],
): Execution | undefined {
  const steps: ResolvedStep[] = [];
  const waiting = new Set<number>();
  // In an incomplete graph, a call without a next step either has ended or was not explored any further.
  const presumedEnded = new Set<number>();
  let node = pass.start;
  const run = ({ call, length = Number.POSITIVE_INFINITY }: Segment) => {
    for (let count = 0; count < length; count += 1) {
      const step = getCachedSteps(race, node).find((next) => next.participantIndex === call);
      if (step === undefined && !waiting.has(call) && pass.orders === null) presumedEnded.add(call);
      if (step === undefined) return true;
      if (presumedEnded.has(call)) return false;
      waiting.add(call);
      for (const { participantIndex } of step.responses) waiting.delete(participantIndex);
      steps.push(step);
      node = step.nextNode;
    }
    return true;
  };
  if (!schedule.every(run)) return undefined;
  for (;;) {
    const end = race.nodes[node];
    if (!Array.isArray(end)) return end && { steps, end };
    const call = end[0]?.[0];
    if (call === undefined || !run({ call })) return undefined;
  }
}

/** Groups the consecutive steps of each call. */
export function toSegments(steps: readonly ResolvedStep[]): readonly Required<Segment>[] {
  const segments: { call: number; length: number }[] = [];
  for (const { participantIndex } of steps) {
    const last = segments.at(-1);
    if (last?.call === participantIndex) last.length += 1;
    else segments.push({ call: participantIndex, length: 1 });
  }
  return segments;
}

const stepCaches = new WeakMap<Race, Map<number, readonly ResolvedStep[]>>();

/** Returns the steps that are possible at a node. The search for a window passes most nodes many times. */
function getCachedSteps(race: Race, node: number): readonly ResolvedStep[] {
  const cache = stepCaches.get(race) ?? new Map<number, readonly ResolvedStep[]>();
  const steps = cache.get(node) ?? getOutgoingSteps(race, node);
  stepCaches.set(race, cache.set(node, steps));
  return steps;
}
