import { ableIn, type State } from "./states.ts";

/** Chooses the next side from those that are able, given the side of the last turn or -1. */
type Policy = (able: readonly number[], last: number) => number | undefined;

/** The orders that are least like those run first: all sides in lockstep, and the sides in reverse. */
const extremes: readonly Policy[] = [
  (able, last) => able.find((who) => who > last) ?? able[0],
  (able, last) => able.findLast((who) => who < last) ?? able.at(-1),
  (able) => able.at(-1),
];

/** How many random orders are drawn for each one that is wanted, since some have been run already. */
const draws = 8;

/** Returns up to `count` orders of a complete graph that were not run. The choice is the same every time. */
export function sampleOrders(
  root: State,
  count: number,
  wasRun: (order: readonly number[]) => boolean,
): readonly (readonly number[])[] {
  let seed = 1;
  const random: Policy = (able) => {
    // The "minimal standard" generator of Park and Miller.
    seed = (seed * 48_271) % 2_147_483_647;
    return able[Math.floor((seed / 2_147_483_647) * able.length)];
  };
  const orders = new Map<string, readonly number[]>();
  for (let at = 0; at < count * draws && orders.size < count; at += 1) {
    const order = walk(root, extremes[at] ?? random);
    if (!wasRun(order)) orders.set(order.join(), order);
  }
  return [...orders.values()];
}

function walk(root: State, policy: Policy): readonly number[] {
  const order: number[] = [];
  for (let state: State | undefined = root; state !== undefined; ) {
    const who = policy(ableIn(state), order.at(-1) ?? -1);
    if (who === undefined) break;
    order.push(who);
    state = state.next[who]?.state;
  }
  return order;
}
