import type { Race, RaceEnd } from "@receipts/formats/solver/race.ts";
import { isBroken, type ResolvedStep } from "@receipts/formats/solver/race-graph.ts";
import { hasError, type RaceFailure } from "../verdict.ts";
import { type Execution, followSchedule, toSegments } from "./executions.ts";

/** A preemption window, with indexes for the calls and the steps. */
export type StepWindow = {
  readonly call: number;
  readonly others: readonly number[];
  /** The step after which a preemption first causes the failure. */
  readonly first: number;
  /** The step after which a preemption no longer causes it, or is not known to. */
  readonly last: number;
  /** Whether the search has shown that a preemption before `first` does not cause the failure. */
  readonly isStartKnown: boolean;
  readonly isEndKnown: boolean;
  /** The interleaving in which the other calls run just before `first`, if the result contains it. */
  readonly earlierExecution: Execution | undefined;
};

/**
 * Moves the only preemption of a failing interleaving to earlier and later steps, for as long as the failure remains.
 * Returns undefined unless the interleaving has exactly one preemption.
 */
export function findWindow(
  race: Race,
  { pass, outcome }: RaceFailure,
  steps: readonly ResolvedStep[],
): StepWindow | undefined {
  const getCall = ({ participantIndex }: ResolvedStep) => participantIndex;
  const segments = toSegments(steps);
  const calls = segments.map(({ call }) => call);
  const start = calls.findIndex((call, index) => calls.lastIndexOf(call) > index);
  const preempted = segments[start];
  if (preempted === undefined) return undefined;
  const { call } = preempted;
  const ownSteps = [...steps.keys()].filter((index) => steps[index]?.participantIndex === call);
  const order = [...new Set(calls)];
  const others = calls.slice(start + 1, calls.indexOf(call, start + 1));
  const runWithPreemption = (length: number) =>
    followSchedule(race, pass, [
      ...order.slice(0, start).map((earlier) => ({ call: earlier })),
      { call, length },
      ...[...others, call, ...order].map((later) => ({ call: later })),
    ]);
  const rerunCalls = runWithPreemption(preempted.length)?.steps.map(getCall);
  if (rerunCalls?.join() !== steps.map(getCall).join()) return undefined;
  const failsAt = (length: number) => {
    const execution = runWithPreemption(length);
    // The steps of the failing interleaving identify the position only while the call sends the same statements.
    const sent = execution?.steps.filter((step) => getCall(step) === call).slice(0, length) ?? [];
    const isSamePath = sent.every(
      ({ statement }, index) => statement.text === steps[ownSteps[index] ?? -1]?.statement.text,
    );
    if (execution === undefined || !isSamePath) return false;
    // The default rule also fails where only a status differs, which is not the failure being explained.
    return (
      isSameFailure(outcome, execution.end) && toStatuses(outcome) === toStatuses(execution.end)
    );
  };
  let [low, high] = [preempted.length, preempted.length];
  while (low > 1 && failsAt(low - 1)) low -= 1;
  while (high + 1 < ownSteps.length && failsAt(high + 1)) high += 1;
  const earlierExecution = runWithPreemption(low - 1);
  return {
    call,
    others,
    first: ownSteps[low - 1] ?? 0,
    last: ownSteps[high] ?? 0,
    isStartKnown: low === 1 || earlierExecution !== undefined,
    isEndKnown: high + 1 === ownSteps.length || runWithPreemption(high + 1) !== undefined,
    earlierExecution,
  };
}

function toStatuses({ statuses }: RaceEnd): string | undefined {
  return statuses?.toSorted().join();
}

/** Returns whether an interleaving fails in the same way as `failure`, although possibly in another call. */
export function isSameFailure(failure: RaceEnd, end: RaceEnd): boolean {
  if (failure.broken.length > 0) return end.broken.some((rule) => failure.broken.includes(rule));
  return isBroken(failure) ? end.ends.includes("waits") : hasError(end);
}
