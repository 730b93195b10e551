import type { Race, RaceLevel } from "@receipts/formats/solver/race.ts";
import { isBroken } from "@receipts/formats/solver/race-graph.ts";
import { isBoundedMessage } from "../common/undecided.ts";

/** Returns whether a pass has found no violation within a bound on preemptions, and has left out other interleavings. */
export function isBoundedPass({
  undecided,
  outcomes,
}: Pick<RaceLevel, "undecided" | "outcomes">): boolean {
  return isBoundedMessage(undecided) && !outcomes.some(isBroken);
}

/** Counts the interleavings of a pass that have at most `pass.preemptions` preemptions. */
export function countBoundedInterleavings({ nodes }: Pick<Race, "nodes">, pass: RaceLevel): bigint {
  const counts = new Map<string, bigint>();
  const count = (nodeIndex: number, last: number, budget: number): bigint => {
    const steps = nodes[nodeIndex];
    if (budget < 0) return 0n;
    if (!Array.isArray(steps)) return 1n;
    const key = `${nodeIndex} ${last} ${budget}`;
    // A step that preempts nothing is always explored, so its absence means that the participant could not continue.
    const cost = steps.some(([participantIndex]) => participantIndex === last) ? 1 : 0;
    const total =
      counts.get(key) ??
      steps.reduce(
        (sum, [participantIndex, , , , next]) =>
          sum + count(next, participantIndex, participantIndex === last ? budget : budget - cost),
        0n,
      );
    counts.set(key, total);
    return total;
  };
  return count(pass.start, -1, pass.preemptions ?? 0);
}
