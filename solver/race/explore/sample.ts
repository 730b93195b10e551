import { type ExplorationState, getEnabledParticipants } from "./states.ts";

/** Chooses the next participant from the enabled ones, given the participant of the last step or -1. */
type SchedulingPolicy = (enabled: readonly number[], last: number) => number | undefined;

/** The policies that differ most from the interleavings run first: all participants in lockstep, and in reverse order. */
const extremePolicies: readonly SchedulingPolicy[] = [
  (enabled, last) => enabled.find((participantIndex) => participantIndex > last) ?? enabled[0],
  (enabled, last) =>
    enabled.findLast((participantIndex) => participantIndex < last) ?? enabled.at(-1),
  (enabled) => enabled.at(-1),
];

/** How many random interleavings are drawn for each one that is wanted, since some have been run already. */
const drawsPerSample = 8;

/** Returns up to `count` interleavings of a complete graph that were not run. The choice is the same every time. */
export function sampleInterleavings(
  root: ExplorationState,
  count: number,
  wasRun: (interleaving: readonly number[]) => boolean,
): readonly (readonly number[])[] {
  let seed = 1;
  const random: SchedulingPolicy = (enabled) => {
    // The "minimal standard" generator of Park and Miller.
    seed = (seed * 48_271) % 2_147_483_647;
    return enabled[Math.floor((seed / 2_147_483_647) * enabled.length)];
  };
  const interleavings = new Map<string, readonly number[]>();
  for (let index = 0; index < count * drawsPerSample && interleavings.size < count; index += 1) {
    const interleaving = walk(root, extremePolicies[index] ?? random);
    if (!wasRun(interleaving)) interleavings.set(interleaving.join(), interleaving);
  }
  return [...interleavings.values()];
}

function walk(root: ExplorationState, policy: SchedulingPolicy): readonly number[] {
  const interleaving: number[] = [];
  for (let state: ExplorationState | undefined = root; state !== undefined; ) {
    const participantIndex = policy(getEnabledParticipants(state), interleaving.at(-1) ?? -1);
    if (participantIndex === undefined) break;
    interleaving.push(participantIndex);
    state = state.next[participantIndex]?.state;
  }
  return interleaving;
}
