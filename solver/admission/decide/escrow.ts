import { add, type Int, subtract } from "../../bosatsu/evaluate/int.ts";
import {
  type BalanceSide,
  getMagnitude,
  getSide,
  type KeyEffect,
  type KeyLimit,
  type KeyState,
  type ProblemOperation,
} from "./question.ts";

/**
 * The total debits and credits reserved so far on each key. They are tracked separately because they cannot offset
 * each other: a credit may run after the debit that it would cover.
 */
export type Reservations = { readonly debits: Int[]; readonly credits: Int[] };

export function createReservations(keyCount: number): Reservations {
  return { debits: createZeros(keyCount), credits: createZeros(keyCount) };
}

function createZeros(keyCount: number): Int[] {
  return new Array<Int>(keyCount).fill(0);
}

/**
 * How far each key may be debited and credited before a bound is violated. An entry is `undefined` if that side has no
 * bound, and negative if the initial balance already violates one.
 */
export type Headroom = {
  readonly debits: readonly (Int | undefined)[];
  readonly credits: readonly (Int | undefined)[];
};

export function getHeadroom(keys: readonly KeyState[]): Headroom {
  const cached = headroomCache.get(keys);
  if (cached !== undefined) return cached;
  const headroom = {
    debits: keys.map((state) => findTightestHeadroom(state, "debits")),
    credits: keys.map((state) => findTightestHeadroom(state, "credits")),
  };
  headroomCache.set(keys, headroom);
  return headroom;
}

/** Cached because each batch needs the headroom several times, and batches often share their keys. */
const headroomCache = new WeakMap<readonly KeyState[], Headroom>();

function findTightestHeadroom(state: KeyState, side: BalanceSide): Int | undefined {
  let tightest: Int | undefined;
  for (const limit of state.limits) {
    if (getLimitedSide(limit) !== side) continue;
    const headroom = getLimitHeadroom(state.initial, limit);
    if (tightest === undefined || headroom < tightest) tightest = headroom;
  }
  return tightest;
}

/** Returns the side that a limit restricts: debits for a lower bound, and credits for an upper bound. */
export function getLimitedSide(limit: Pick<KeyLimit, "kind">): BalanceSide {
  return limit.kind === "at_least" ? "debits" : "credits";
}

/** Returns the distance between a balance and a limit. It is negative if the limit is violated. */
export function getLimitHeadroom(initial: Int, limit: KeyLimit): Int {
  return limit.kind === "at_least"
    ? subtract(initial, limit.limit)
    : subtract(limit.limit, initial);
}

/**
 * Returns whether a change has left a balance beyond a limit. A change towards the limit never does, even if the
 * balance still violates it.
 */
export function breaksLimit(limit: KeyLimit, delta: Int, balanceAfter: Int): boolean {
  return getLimitedSide(limit) === getSide(delta) && getLimitHeadroom(balanceAfter, limit) < 0;
}

/**
 * Returns whether every bound holds in every order of the reserved operations plus this one. Each lower bound is
 * checked against all debits and no credit, and each upper bound against all credits and no debit. See O'Neil, "The
 * Escrow Transactional Method", TODS 1986.
 */
export function fitsHeadroom(
  headroom: Headroom,
  reserved: Reservations,
  operation: ProblemOperation,
): boolean {
  for (const { key, delta } of operation.effects) {
    const side = getSide(delta);
    const available = headroom[side][key];
    if (
      available !== undefined &&
      add(getReserved(reserved, side, key), getMagnitude(delta)) > available
    )
      return false;
  }
  return true;
}

export function reserveOperation(reserved: Reservations, operation: ProblemOperation): void {
  for (const effect of operation.effects) reserveEffect(reserved, effect);
}

export function reserveEffect(reserved: Reservations, { key, delta }: KeyEffect): void {
  const side = getSide(delta);
  reserved[side][key] = add(getReserved(reserved, side, key), getMagnitude(delta));
}

export function getReserved(reserved: Reservations, side: BalanceSide, key: number): Int {
  return reserved[side][key] ?? 0;
}
