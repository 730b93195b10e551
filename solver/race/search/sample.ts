import { type ExplorationState, getEnabledParticipants } from "./states.ts";

/** Chooses the next participant from the enabled ones, given the participant of the last step or -1. */
type SchedulingPolicy = (enabled: readonly number[], lastParticipant: number) => number | undefined;

/**
 * The policies whose schedules are least like those that the search has already run. They are tried before random
 * ones: round-robin, reverse round-robin, and always the last enabled participant.
 */
const extremePolicies: readonly SchedulingPolicy[] = [
  (enabled, lastParticipant) =>
    enabled.find((participantIndex) => participantIndex > lastParticipant) ?? enabled[0],
  (enabled, lastParticipant) =>
    enabled.findLast((participantIndex) => participantIndex < lastParticipant) ?? enabled.at(-1),
  (enabled) => enabled.at(-1),
];

/** The maximum number of attempts per requested sample. An attempt may yield an interleaving that has already been run. */
const drawsPerSample = 8;

/**
 * Picks up to `count` interleavings that have not been run yet from a state graph that contains all those with at
 * most `preemptionsMax` preemptions. The choice is deterministic.
 */
export function sampleInterleavings(
  root: ExplorationState,
  count: number,
  wasRun: (interleaving: readonly number[]) => boolean,
  preemptionsMax: number,
): readonly (readonly number[])[] {
  let seed = 1;
  const random: SchedulingPolicy = (enabled) => {
    // The "minimal standard" generator of Park and Miller.
    seed = (seed * 48_271) % 2_147_483_647;
    return enabled[Math.floor((seed / 2_147_483_647) * enabled.length)];
  };
  const interleavings = new Map<string, readonly number[]>();
  for (let index = 0; index < count * drawsPerSample && interleavings.size < count; index += 1) {
    const interleaving = buildInterleaving(root, extremePolicies[index] ?? random, preemptionsMax);
    if (!wasRun(interleaving)) interleavings.set(interleaving.join(), interleaving);
  }
  return [...interleavings.values()];
}

function buildInterleaving(
  root: ExplorationState,
  policy: SchedulingPolicy,
  preemptionsMax: number,
): readonly number[] {
  const interleaving: number[] = [];
  let preemptions = 0;
  for (let state: ExplorationState | undefined = root; state !== undefined; ) {
    const enabled = getEnabledParticipants(state);
    const last: number = interleaving.at(-1) ?? -1;
    const canContinue: boolean = enabled.includes(last);
    const participantIndex: number | undefined =
      canContinue && preemptions >= preemptionsMax ? last : policy(enabled, last);
    if (participantIndex === undefined) break;
    if (canContinue && participantIndex !== last) preemptions += 1;
    interleaving.push(participantIndex);
    state = state.next[participantIndex]?.state;
  }
  return interleaving;
}
