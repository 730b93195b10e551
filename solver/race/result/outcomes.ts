import type { Race, RaceEnd, RaceLevel } from "@receipts/formats/solver/race.ts";
import { isBroken, ordersLeft, passesOf } from "@receipts/formats/solver/race-walk.ts";

/** Orders that end alike. */
type Outcome = RaceEnd & { readonly orders: bigint; readonly clearest: number[] };

export type Outcomes = {
  readonly orders: bigint;
  readonly broken: bigint;
  /** The broken ones first, then by their numbers of orders. */
  readonly outcomes: readonly Outcome[];
};

/** Counts how the orders from a node end, and finds the clearest order to each of these ends. */
export function outcomesOf(race: Pick<Race, "nodes" | "answers">, start: number): Outcomes {
  const counts = countEnds(race, start);
  const clearest = clearestFrom(race, start);
  const outcomes = [...counts].map(([text, orders]): Outcome => {
    const end: RaceEnd = JSON.parse(text);
    return { ...end, orders, clearest: clearest(text) };
  });
  const total = ordersLeft(race)[start];
  if (total === undefined) throw new Error(`no node ${start}`);
  return { orders: total.all, broken: total.broken, outcomes: outcomes.sort(compareOutcomes) };
}

/** Returns whether every order of a level was decided and none is broken. */
export function holdsAt(level: RaceLevel): boolean {
  return passesOf(level).every(
    ({ undecided, outcomes }) => undecided === null && !outcomes.some(isBroken),
  );
}

function compareOutcomes(one: Outcome, other: Outcome): number {
  if (isBroken(one) !== isBroken(other)) return isBroken(one) ? -1 : 1;
  if (one.orders !== other.orders) return one.orders > other.orders ? -1 : 1;
  const [first, second] = [endsText(one), endsText(other)];
  if (first === second) return JSON.stringify(one.broken) < JSON.stringify(other.broken) ? -1 : 1;
  return first < second ? -1 : 1;
}

function endsText({ ends, statuses }: RaceEnd): string {
  return `${JSON.stringify(ends)}${statuses ?? ""}`;
}

type Counts = ReadonlyMap<string, bigint>;

/** Counts orders by the JSON of their end. It relies on each node following its successors in the list. */
function countEnds({ nodes }: Pick<Race, "nodes">, start: number): Counts {
  const counted: Counts[] = [];
  for (const node of nodes.slice(0, start + 1)) {
    const counts = new Map<string, bigint>();
    if (!Array.isArray(node)) counts.set(JSON.stringify(node), 1n);
    else {
      for (const [, , , , next] of node) {
        for (const [end, orders] of counted[next] ?? []) {
          counts.set(end, (counts.get(end) ?? 0n) + orders);
        }
      }
    }
    counted.push(counts);
  }
  return counted[start] ?? new Map();
}

/** The rest of an order, with its numbers of switches and waits. */
type Path = {
  readonly changes: number;
  readonly waits: number;
  readonly who: number | undefined;
  readonly rest: Path | undefined;
};

/** Returns a lookup of the clearest order to an end: the fewest switches between sides, then the fewest waits. */
function clearestFrom(
  race: Pick<Race, "nodes" | "answers">,
  start: number,
): (end: string) => number[] {
  const found = new Map<string, ReadonlyMap<string, Path>>();
  const from = (place: number, last: number | undefined): ReadonlyMap<string, Path> => {
    const key = `${place} ${last}`;
    const paths = found.get(key) ?? pathsAt(race, place, last, from);
    found.set(key, paths);
    return paths;
  };
  const all = from(start, undefined);
  return (end) => {
    const order: number[] = [];
    for (let path = all.get(end); path?.who !== undefined; path = path.rest) order.push(path.who);
    return order;
  };
}

/** Returns the clearest path from a node to each end, given that side `last` took the turn before. */
function pathsAt(
  { nodes, answers }: Pick<Race, "nodes" | "answers">,
  place: number,
  last: number | undefined,
  from: (place: number, last: number) => ReadonlyMap<string, Path>,
): ReadonlyMap<string, Path> {
  const node = nodes[place];
  if (!Array.isArray(node)) {
    const over = { changes: 0, waits: 0, who: undefined, rest: undefined };
    return new Map([[JSON.stringify(node), over]]);
  }
  const paths = new Map<string, Path>();
  for (const [who, , told, , next] of node) {
    const change = last === undefined || last === who ? 0 : 1;
    const wait = answers[told]?.some(([whose]) => whose === who) ? 0 : 1;
    for (const [end, rest] of from(next, who)) {
      const path = { changes: rest.changes + change, waits: rest.waits + wait, who, rest };
      if (isClearer(path, paths.get(end))) paths.set(end, path);
    }
  }
  return paths;
}

function isClearer(one: Path, other: Path | undefined): boolean {
  if (other === undefined || one.changes < other.changes) return true;
  return one.changes === other.changes && one.waits < other.waits;
}
