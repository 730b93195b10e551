import { add, type Int } from "../../bosatsu/evaluate/int.ts";
import type { SourceLocation } from "../../bosatsu/tree/source.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import type { Effect, Question } from "../decide/question.ts";
import { type Ran, runAction, type World } from "../program/actions.ts";
import type { Request, Start } from "../program/ask.ts";
import type { BalanceChange } from "../program/balances.ts";
import type { Program } from "../program/program.ts";

/** Everything that a replay needs, and nothing that changes while it runs. */
export type Replaying = {
  readonly program: Program;
  readonly question: Question;
  readonly requests: readonly Request[];
  /** The place of each key. */
  readonly places: ReadonlyMap<string, number>;
  /** What was given in place of the state that the specification starts with; it may have more keys. */
  readonly start?: Start | undefined;
};

/** A key whose balance is not what the declaration says. `undefined`: there is no such key. */
export type Difference = {
  readonly key: string;
  readonly expected: Int | undefined;
  readonly got: Int | undefined;
};

export type Stepped = Ran & { readonly difference: Difference | undefined };

/** Balances by key position: an array for speed, or a function that computes them on demand. */
export type BalancesBefore = readonly Int[] | ((key: number) => Int);

/** Returns the real state before anything has run. */
export function startOf({ program, start }: Replaying): World {
  return { state: start?.state ?? program.cell.cell.initial, others: noOthers };
}

const noOthers: World["others"] = new Map();

/**
 * Runs one operation through its handler and compares every key with the balances before it and the
 * declared effects. What the step did not change is known to be equal and is not looked at.
 */
export function step(
  replaying: Replaying,
  at: number,
  before: World,
  balances: BalancesBefore,
): Stepped {
  const { program, question, requests } = replaying;
  const request = requests[at];
  const handler = request === undefined ? undefined : program.handlers.get(request.handler);
  if (request === undefined || handler === undefined) throw new RangeError(`no request ${at}`);
  const action = program.evaluation.call(handler.run, request.input);
  const ran = runAction(action, program.cell.cell, before, program.evaluation.call);
  const effects = effectsOnKeys(replaying, question.operations[at]?.effects ?? []);
  const changed = program.balances.changed(before.state, ran.world.state);
  const difference = firstDifference(replaying, effects, changed, balances);
  return { world: ran.world, writes: ran.writes, difference };
}

/** Drops the effects on sums, which come after the keys and are unknown to handlers. */
function effectsOnKeys(
  { question, places }: Replaying,
  effects: readonly Effect[],
): readonly Effect[] {
  if (places.size === question.keys.length) return effects;
  return effects.filter(({ key }) => key < places.size);
}

/** Returns how the state that the cell really starts with differs from the specification's. */
export function differenceAtStart(replaying: Replaying): Difference | undefined {
  const { program, question, start } = replaying;
  if (start !== undefined) return undefined;
  const real: Value = program.cell.cell.initial;
  const changed = program.balances.changed(program.specification.initial, real);
  return firstDifference(replaying, [], changed, (key) => question.keys[key]?.initial ?? 0);
}

/** Returns the first key, in view order, whose balance is not as declared. Unknown keys come last. */
function firstDifference(
  { question, places, start }: Replaying,
  effects: readonly Effect[],
  changes: readonly BalanceChange[],
  balances: BalancesBefore,
): Difference | undefined {
  if (isAsDeclared(question, effects, changes, balances)) return undefined;
  const changed = new Map(changes.map(({ key, balance }) => [key, balance]));
  const affected = new Set(effects.map(({ key }) => key));
  let first: { readonly rank: number; readonly difference: Difference } | undefined;
  const compare = (key: string, place: number | undefined, delta: Int): void => {
    const was = place === undefined ? start?.balanceOf(key) : balanceBefore(balances, place);
    const expected = was === undefined ? undefined : add(was, delta);
    const got = changed.has(key) ? changed.get(key) : was;
    const rank = place ?? question.keys.length;
    if (got === expected || (first !== undefined && first.rank <= rank)) return;
    first = { rank, difference: { key, expected, got } };
  };
  for (const { key, delta } of effects) compare(question.keys[key]?.key ?? "", key, delta);
  for (const key of changed.keys()) {
    const place = places.get(key);
    if (place === undefined || !affected.has(place)) compare(key, place, 0);
  }
  return first?.difference;
}

function balanceBefore(balances: BalancesBefore, key: number): Int {
  return typeof balances === "function" ? balances(key) : (balances[key] ?? 0);
}

/** Above this many effects, a map is faster than a scan. */
const fewEffects = 8;

/** Checks the common case quickly: exactly the declared keys changed, by the declared amounts. */
function isAsDeclared(
  { keys }: Question,
  effects: readonly Effect[],
  changes: readonly BalanceChange[],
  balances: BalancesBefore,
): boolean {
  if (changes.length !== effects.length || effects.length > fewEffects) return false;
  for (const { key, delta } of effects) {
    const name = keys[key]?.key;
    if (balanceIn(changes, name) !== add(balanceBefore(balances, key), delta)) return false;
  }
  return true;
}

function balanceIn(changes: readonly BalanceChange[], key: string | undefined): Int | undefined {
  for (const change of changes) if (change.key === key) return change.balance;
  return undefined;
}

/** Returns where to look for the cause: the step's last write, or the handler when it wrote nothing. */
export function placeToBlame(
  { program, requests }: Replaying,
  at: number,
  ran: Ran,
): SourceLocation {
  const last = ran.writes.findLast(({ cell }) => cell === program.cell.cell) ?? ran.writes.at(-1);
  if (last !== undefined) return last.place;
  const handler = program.handlers.get(requests[at]?.handler ?? "");
  if (handler === undefined) throw new RangeError(`no handler of request ${at}`);
  return handler.exported.place;
}
