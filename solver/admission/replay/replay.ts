import { add, type Int } from "../../bosatsu/evaluate/int.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import type { Decision } from "../decide/decide.ts";
import type { Drift } from "./drift.ts";
import { type NamedOrder, type ReplayOption, replayOrders } from "./orders.ts";
import { type Promises, promisesOf } from "./promises.ts";
import { differenceAtStart, placeToBlame, type Replaying, startOf, step } from "./step.ts";
import { replaySubsets, type SubsetsReplayed } from "./subsets.ts";

export type Replay = {
  /** Whole orders that were begun, and the steps taken in them. */
  readonly orders: number;
  readonly steps: number;
  readonly subsets: SubsetsReplayed;
  readonly drift: Drift | undefined;
  /** The state after the write, or the initial state if nothing is written. */
  readonly final: Value;
};

/** Thrown when replay shows an admitted set to be unsafe, which is a bug in the solver. */
export class Contradiction extends Error {}

const noSubsets: SubsetsReplayed = { groups: 0, of: 0, steps: 0 };

/**
 * Runs the admitted operations through the real handlers: in the order of the write, in adversarial
 * orders, and from every subset of small groups that share keys. Stops at the first drift.
 */
export function replay(
  replaying: Replaying,
  decision: Decision,
  wanted: ReplayOption = "all",
): Replay {
  const none = { orders: 0, steps: 0, subsets: noSubsets, final: startOf(replaying).state };
  const atStart = differenceAtStart(replaying);
  if (atStart !== undefined) {
    const { place } = replaying.program.cell.exported;
    const drift = { ...atStart, order: "start", after: [], operation: undefined, place } as const;
    return { ...none, drift };
  }
  const done = driftOfRefused(replaying, decision);
  if (done !== undefined) return { ...none, steps: 1, drift: done };
  if (!decision.admitted.includes(true)) return { ...none, drift: undefined };
  const promises = promisesOf(replaying.question);
  let orders = 0;
  let steps = 0;
  let { final } = none;
  for (const { name, order } of replayOrders(replaying.question, decision, wanted)) {
    const replayed = replayOrder(replaying, promises, { name, order });
    orders += 1;
    steps += replayed.steps;
    if (replayed.drift !== undefined) {
      return { ...none, orders, steps, drift: replayed.drift };
    }
    if (name === "witness") final = replayed.state;
  }
  if (wanted === "witness") return { ...none, orders, steps, final, drift: undefined };
  const replayed = replaySubsets(replaying, decision);
  return { orders, steps, ...replayed, final: replayed.drift === undefined ? final : none.final };
}

/** Returns a drift if an operation that the specification refuses changes a balance when run. */
function driftOfRefused(replaying: Replaying, decision: Decision): Drift | undefined {
  const world = startOf(replaying);
  const balances = (key: number): Int => replaying.question.keys[key]?.initial ?? 0;
  for (const [at, reason] of decision.reasons.entries()) {
    if (reason?.reason !== "refused") continue;
    const stepped = step(replaying, at, world, balances);
    if (stepped.difference === undefined) continue;
    const place = placeToBlame(replaying, at, stepped);
    return { ...stepped.difference, order: "refused", after: [], operation: at, place };
  }
  return undefined;
}

function replayOrder(
  replaying: Replaying,
  promises: Promises,
  { name, order }: NamedOrder,
): { readonly steps: number; readonly drift: Drift | undefined; readonly state: Value } {
  const { question } = replaying;
  const balances = question.keys.map(({ initial }) => initial);
  let world = startOf(replaying);
  let done = 0;
  for (const at of order) {
    const stepped = step(replaying, at, world, balances);
    if (stepped.difference !== undefined) {
      const after = order.slice(0, done);
      const place = placeToBlame(replaying, at, stepped);
      const drift = { ...stepped.difference, order: name, after, operation: at, place };
      return { steps: done + 1, drift, state: world.state };
    }
    const effects = question.operations[at]?.effects ?? [];
    for (const { key, delta } of effects) balances[key] = add(balances[key] ?? 0, delta);
    const broken = promises.brokenBy(effects, balances);
    if (broken !== undefined) throw contradiction(broken, `${name}, step ${done + 1}`);
    world = stepped.world;
    done += 1;
  }
  const broken = promises.brokenAtEnd(order, balances);
  if (broken !== undefined) throw contradiction(broken, `${name}, at the end`);
  return { steps: order.length, drift: undefined, state: world.state };
}

function contradiction(broken: string, where: string): Contradiction {
  return new Contradiction(`"${broken}" does not hold: ${where}`);
}
