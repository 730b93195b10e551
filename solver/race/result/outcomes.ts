import type { Race, RaceEnd, RaceLevel } from "@receipts/formats/solver/race.ts";
import { countInterleavings, isBroken } from "@receipts/formats/solver/race-graph.ts";

/** The interleavings that have the same outcome. `orders` is their number, and `clearest` is the simplest of them. */
type Outcome = RaceEnd & { readonly orders: bigint; readonly clearest: number[] };

export type OutcomeSummary = {
  /** The total number of interleavings. */
  readonly orders: bigint;
  /** The number of interleavings that violate a rule or block forever. */
  readonly broken: bigint;
  /** The failing outcomes come first. Within each group, those with the most interleavings come first. */
  readonly outcomes: readonly Outcome[];
};

/** Counts the interleavings from a node by outcome, and finds the simplest interleaving for each outcome. */
export function summarizeOutcomes(
  race: Pick<Race, "nodes" | "answers">,
  start: number,
): OutcomeSummary {
  const counts = countEnds(race, start);
  const findSimplest = createSimplestLookup(race, start);
  const outcomes = [...counts].map(([text, orders]): Outcome => {
    const end: RaceEnd = JSON.parse(text);
    return { ...end, orders, clearest: findSimplest(text) };
  });
  const total = countInterleavings(race)[start];
  if (total === undefined) throw new Error(`no node ${start}`);
  return { orders: total.total, broken: total.broken, outcomes: outcomes.sort(compareOutcomes) };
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

function compareOutcomes(one: Outcome, other: Outcome): number {
  if (isBroken(one) !== isBroken(other)) return isBroken(one) ? -1 : 1;
  if (one.orders !== other.orders) return one.orders > other.orders ? -1 : 1;
  const [first, second] = [toSortKey(one), toSortKey(other)];
  if (first === second) return JSON.stringify(one.broken) < JSON.stringify(other.broken) ? -1 : 1;
  return first < second ? -1 : 1;
}

function toSortKey({ ends, statuses }: RaceEnd): string {
  return `${JSON.stringify(ends)}${statuses ?? ""}`;
}

type Counts = ReadonlyMap<string, bigint>;

/**
 * Counts the interleavings for each outcome, keyed by the outcome's JSON. It relies on each node being listed after
 * its successors.
 */
function countEnds({ nodes }: Pick<Race, "nodes">, start: number): Counts {
  const countsByNode: Counts[] = [];
  for (const node of nodes.slice(0, start + 1)) {
    const counts = new Map<string, bigint>();
    if (!Array.isArray(node)) counts.set(JSON.stringify(node), 1n);
    else {
      for (const [, , , , next] of node) {
        for (const [end, orders] of countsByNode[next] ?? []) {
          counts.set(end, (counts.get(end) ?? 0n) + orders);
        }
      }
    }
    countsByNode.push(counts);
  }
  return countsByNode[start] ?? new Map();
}

/**
 * The remaining steps of an interleaving, as a linked list, with the numbers of participant switches and lock waits in
 * them.
 */
type Path = {
  readonly switches: number;
  readonly waits: number;
  readonly participantIndex: number | undefined;
  readonly rest: Path | undefined;
};

/**
 * Returns a function that finds the simplest interleaving with a given outcome: the one with the fewest switches
 * between participants, and then the fewest lock waits.
 */
function createSimplestLookup(
  race: Pick<Race, "nodes" | "answers">,
  start: number,
): (end: string) => number[] {
  const cache = new Map<string, ReadonlyMap<string, Path>>();
  const getPaths = (
    nodeIndex: number,
    lastParticipant: number | undefined,
  ): ReadonlyMap<string, Path> => {
    const key = `${nodeIndex} ${lastParticipant}`;
    const paths = cache.get(key) ?? findSimplestPaths(race, nodeIndex, lastParticipant, getPaths);
    cache.set(key, paths);
    return paths;
  };
  const pathsByOutcome = getPaths(start, undefined);
  return (end) => {
    const interleaving: number[] = [];
    for (let path = pathsByOutcome.get(end); path?.participantIndex !== undefined; path = path.rest)
      interleaving.push(path.participantIndex);
    return interleaving;
  };
}

/** Returns the simplest path from a node to each outcome, given that `lastParticipant` took the previous step. */
function findSimplestPaths(
  { nodes, answers }: Pick<Race, "nodes" | "answers">,
  nodeIndex: number,
  lastParticipant: number | undefined,
  getPaths: (nodeIndex: number, lastParticipant: number) => ReadonlyMap<string, Path>,
): ReadonlyMap<string, Path> {
  const node = nodes[nodeIndex];
  if (!Array.isArray(node)) {
    const emptyPath = { switches: 0, waits: 0, participantIndex: undefined, rest: undefined };
    return new Map([[JSON.stringify(node), emptyPath]]);
  }
  const paths = new Map<string, Path>();
  for (const [participantIndex, , answersIndex, , next] of node) {
    const switchCount =
      lastParticipant === undefined || lastParticipant === participantIndex ? 0 : 1;
    const waitCount = answers[answersIndex]?.some(
      ([responderIndex]) => responderIndex === participantIndex,
    )
      ? 0
      : 1;
    for (const [end, rest] of getPaths(next, participantIndex)) {
      const path = {
        switches: rest.switches + switchCount,
        waits: rest.waits + waitCount,
        participantIndex,
        rest,
      };
      if (isSimpler(path, paths.get(end))) paths.set(end, path);
    }
  }
  return paths;
}

function isSimpler(one: Path, other: Path | undefined): boolean {
  if (other === undefined || one.switches < other.switches) return true;
  return one.switches === other.switches && one.waits < other.waits;
}
