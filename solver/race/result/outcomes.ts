import type { Race, RaceEnd, RaceLevel } from "@receipts/formats/solver/race.ts";
import { isBroken } from "@receipts/formats/solver/race-graph.ts";

/** The interleavings that have the same outcome. `orders` is their number, and `clearest` is the simplest of them. */
type Outcome = RaceEnd & { readonly orders: string; readonly clearest: number[] };

/** The last steps of an interleaving, as a linked list, with the numbers of participant switches and lock waits in them. */
type Path = {
  readonly switches: number;
  readonly waits: number;
  readonly first?: { readonly participantIndex: number; readonly rest: Path };
};

/** The number of paths from a node to each outcome, and the simplest of them. The key is the outcome's JSON. */
type PathsByOutcome = ReadonlyMap<string, { readonly count: bigint; readonly simplest: Path }>;

/**
 * Groups the interleavings from a node by outcome. The failing outcomes come first, and then those with the most
 * interleavings.
 */
export function listOutcomes(
  { nodes, answers }: Pick<Race, "nodes" | "answers">,
  start: number,
): readonly Outcome[] {
  const cache = new Map<string, PathsByOutcome>();
  const findPaths = (nodeIndex: number, lastParticipant?: number): PathsByOutcome => {
    const node = nodes[nodeIndex];
    if (!Array.isArray(node))
      return new Map([[JSON.stringify(node), { count: 1n, simplest: { switches: 0, waits: 0 } }]]);
    const key = `${nodeIndex} ${lastParticipant}`;
    const cached = cache.get(key);
    if (cached !== undefined) return cached;
    const paths = new Map<string, { count: bigint; simplest: Path }>();
    for (const [participantIndex, , answersIndex, , next] of node) {
      const isSwitch = lastParticipant !== undefined && lastParticipant !== participantIndex;
      const isWait = !answers[answersIndex]?.some(([responder]) => responder === participantIndex);
      for (const [end, { count, simplest: rest }] of findPaths(next, participantIndex)) {
        const path = {
          switches: rest.switches + Number(isSwitch),
          waits: rest.waits + Number(isWait),
          first: { participantIndex, rest },
        };
        const known = paths.get(end) ?? { count: 0n, simplest: path };
        const simplest = isSimpler(path, known.simplest) ? path : known.simplest;
        paths.set(end, { count: known.count + count, simplest });
      }
    }
    cache.set(key, paths);
    return paths;
  };
  const outcomes = [...findPaths(start)].map(([text, { count, simplest }]): Outcome => {
    const end: RaceEnd = JSON.parse(text);
    return { ...end, orders: String(count), clearest: listParticipants(simplest) };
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

/** Returns whether a path has fewer switches between participants, or as many and fewer lock waits. */
function isSimpler(one: Path, other: Path): boolean {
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
