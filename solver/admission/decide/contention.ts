import type { Int } from "../../bosatsu/evaluate/int.ts";
import { findConnectedGroups } from "../../orders/groups.ts";
import {
  createReservations,
  getHeadroom,
  type Headroom,
  type Reservations,
  reserveEffect,
} from "./escrow.ts";
import type { AdmissionProblem, BalanceSide, BlockingReason, KeyEffect } from "./question.ts";
import { getMagnitude, getSide } from "./question.ts";
import type { SearchTables } from "./search.ts";

/**
 * The parts of the search for safe orders that `findMaximumSet` needs. A component is a group of operations that
 * affect the same properties and are searched together.
 */
export type SearchResults = {
  /** For each operation, why it is rejected or inconclusive, or `undefined` if it can be decided. */
  readonly reasons: readonly (BlockingReason | undefined)[];
  readonly componentByOperation: ReadonlyMap<number, number>;
  readonly components: readonly {
    readonly operations: readonly number[];
    readonly searchTables: SearchTables | undefined;
  }[];
};

/**
 * The conflicts in a batch. A key's debit or credit side is contested when the batch requests more than the key's
 * bounds allow.
 */
export type Contention = {
  readonly problem: AdmissionProblem;
  readonly search: SearchResults;
  readonly headroom: Headroom;
  /** For each side (debits or credits) and key index, 1 if it is contested. */
  readonly contested: ContestedKeys;
  readonly demand: ContestedDemand;
};

type ContestedKeys = { readonly [side in BalanceSide]: Uint8Array };

/** For each operation, the number of its effects that are contested, and the magnitude of the largest of them. */
type ContestedDemand = { readonly count: Uint8Array; readonly largest: readonly Int[] };

export function analyzeContention(problem: AdmissionProblem, search: SearchResults): Contention {
  const headroom = getHeadroom(problem.keys);
  const requested = sumDemand(problem, search);
  const markContestedKeys = (side: BalanceSide): Uint8Array =>
    Uint8Array.from(requested[side], (total, key) => {
      const available = headroom[side][key];
      return available !== undefined && total > available ? 1 : 0;
    });
  const contested = { debits: markContestedKeys("debits"), credits: markContestedKeys("credits") };
  return {
    problem,
    search,
    headroom,
    contested,
    demand: summarizeContestedDemand(problem, contested),
  };
}

export function isContested(contested: ContestedKeys, { key, delta }: KeyEffect): boolean {
  return contested[getSide(delta)][key] === 1;
}

/**
 * Summarizes the contested effects of all operations in one pass. That is faster than doing so per conflict group,
 * whose members are scattered across the batch.
 */
function summarizeContestedDemand(
  { operations }: AdmissionProblem,
  contested: ContestedKeys,
): ContestedDemand {
  const count = new Uint8Array(operations.length);
  const largestAmounts = operations.map(({ effects }, index) => {
    let largest: Int = 0;
    for (const effect of effects) {
      if (!isContested(contested, effect)) continue;
      count[index] = (count[index] ?? 0) + 1;
      const size = getMagnitude(effect.delta);
      if (size > largest) largest = size;
    }
    return largest;
  });
  return { count, largest: largestAmounts };
}

/** Adds up the debits and credits of all decidable operations, admitted or not. */
export function sumDemand(problem: AdmissionProblem, { reasons }: SearchResults): Reservations {
  const requested = createReservations(problem.keys.length);
  for (const [index, { effects }] of problem.operations.entries()) {
    if (reasons[index] === undefined)
      for (const effect of effects) reserveEffect(requested, effect);
  }
  return requested;
}

/** Splits the decidable operations into groups that cannot conflict with each other. */
export function findConflictGroups({
  problem,
  search,
  contested,
}: Contention): readonly (readonly number[])[] {
  const decidable: number[] = [];
  const memberByOperation = new Int32Array(problem.operations.length);
  const contenders = { debits: new Map<number, number[]>(), credits: new Map<number, number[]>() };
  for (const [index, { effects }] of problem.operations.entries()) {
    if (search.reasons[index] !== undefined) continue;
    const member = decidable.push(index) - 1;
    memberByOperation[index] = member;
    for (const effect of effects) {
      if (isContested(contested, effect)) {
        getOrCreateList(contenders[getSide(effect.delta)], effect.key).push(member);
      }
    }
  }
  const components = search.components.map(({ operations }) =>
    operations.flatMap((index) =>
      search.reasons[index] === undefined ? (memberByOperation[index] ?? []) : [],
    ),
  );
  const links = [...contenders.debits.values(), ...contenders.credits.values(), ...components];
  return findConnectedGroups(decidable.length, links).map((group) =>
    group.map((member) => decidable[member] ?? -1),
  );
}

function getOrCreateList<Item>(lists: Map<number, Item[]>, key: number): Item[] {
  const existing = lists.get(key);
  if (existing !== undefined) return existing;
  const list: Item[] = [];
  lists.set(key, list);
  return list;
}
