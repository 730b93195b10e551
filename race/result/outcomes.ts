import type { Race, RaceEnd, RaceLevel } from "@receipts/formats/solver/race.ts";
import { isBroken } from "@receipts/formats/solver/race-graph.ts";
import { type CheckedEnd, rankHarm, withoutViolation } from "../common/violation.ts";
import type { StepGraph } from "../search/graph.ts";

/** The interleavings that have the same outcome. `orders` is their number, and `clearest` is the simplest of the most harmful. */
type Outcome = CheckedEnd & { readonly orders: string; readonly clearest: number[] };

/** The last steps of an interleaving, as a linked list, with the numbers of participant switches and lock waits in them. */
type Path = {
  readonly end: CheckedEnd;
  readonly switches: number;
  readonly waits: number;
  readonly first?: { readonly participantIndex: number; readonly rest: Path };
};

/** The number of paths from a node to each outcome, and the simplest of them. The key is the outcome's JSON. */
type PathsByOutcome = ReadonlyMap<string, { readonly count: bigint; readonly simplest: Path }>;

/**
 * Groups the interleavings of a graph by outcome. The failing outcomes come first, and then those with the most
 * interleavings.
 */
export function listOutcomes(graph: StepGraph): readonly Outcome[] {
  const caches = new Map<StepGraph, Map<number | undefined, PathsByOutcome>>();
  const findPaths = (node: StepGraph, lastParticipant?: number): PathsByOutcome => {
    if (node.end !== undefined) {
      const simplest = { end: node.end, switches: 0, waits: 0 };
      return new Map([[JSON.stringify(withoutViolation(node.end)), { count: 1n, simplest }]]);
    }
    const cached = caches.get(node)?.get(lastParticipant);
    if (cached !== undefined) return cached;
    const paths = new Map<string, { count: bigint; simplest: Path }>();
    for (const {
      step: { participantIndex, responses },
      next,
    } of node.steps) {
      const isSwitch = ![undefined, participantIndex].includes(lastParticipant);
      const isWait = !responses.some(([responder]) => responder === participantIndex);
      for (const [end, { count, simplest: rest }] of findPaths(next, participantIndex)) {
        const path = {
          end: rest.end,
          switches: rest.switches + Number(isSwitch),
          waits: rest.waits + Number(isWait),
          first: { participantIndex, rest },
        };
        const known = paths.get(end) ?? { count: 0n, simplest: path };
        const simplest = isSimpler(path, known.simplest) ? path : known.simplest;
        paths.set(end, { count: known.count + count, simplest });
      }
    }
    caches.set(node, (caches.get(node) ?? new Map()).set(lastParticipant, paths));
    return paths;
  };
  const outcomes = [...findPaths(graph).values()].map(({ count, simplest }): Outcome => {
    return { ...simplest.end, orders: String(count), clearest: listParticipants(simplest) };
  });
  return outcomes.sort(compareOutcomes);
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

/** Returns whether a path does more harm, or else has fewer switches between participants, or else fewer lock waits. */
function isSimpler(one: Path, other: Path): boolean {
  if (rankHarm(one.end) !== rankHarm(other.end)) return rankHarm(one.end) < rankHarm(other.end);
  return one.switches === other.switches ? one.waits < other.waits : one.switches < other.switches;
}

function listParticipants(path: Path): number[] {
  const participants: number[] = [];
  for (let step = path.first; step !== undefined; step = step.rest.first)
    participants.push(step.participantIndex);
  return participants;
}

function compareOutcomes(one: Outcome, other: Outcome): number {
  if (isBroken(one) !== isBroken(other)) return isBroken(one) ? -1 : 1;
  if (one.orders !== other.orders) return BigInt(one.orders) > BigInt(other.orders) ? -1 : 1;
  const [first, second] = [toSortKey(one), toSortKey(other)];
  if (first === second) return JSON.stringify(one.broken) < JSON.stringify(other.broken) ? -1 : 1;
  return first < second ? -1 : 1;
}

function toSortKey({ ends, statuses }: RaceEnd): string {
  return `${JSON.stringify(ends)}${statuses ?? ""}`;
}
