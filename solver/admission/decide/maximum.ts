import { add, type Int, multiply } from "../../bosatsu/evaluate/int.ts";
import { countThings, largestSubset, tabulate, thingsOf } from "../../orders/subset-table.ts";
import { ascending } from "./ascending.ts";
import { type Contest, contestOf, groupsOf, isContested, type Searching } from "./contest.ts";
import { fits, hold, noReservations, type Reservations } from "./escrow.ts";
import type { Effect, Question, Side } from "./question.ts";
import { sideOf, sizeOf } from "./question.ts";
import { isAdmissible } from "./search.ts";

/** How a size was shown to be the maximum; `bound` means that it is only an upper bound. */
export type Proof = "table" | "sorted prefix" | "bound";

export type Maximum = {
  /** Positions of operations, ascending: as many as `atMost` unless the proof is a bound. */
  readonly chosen: readonly number[];
  readonly atMost: number;
  readonly proof: Proof;
};

/** Up to this many operations a table over their subsets is made. */
export const tabledMax = 16;

/**
 * Finds a largest set whose bounds hold in every order and whose components each have a safe order. Each
 * group of conflicting operations is solved separately. A small group searches all of its subsets. A
 * group that competes for one key takes the smallest amounts first, which is optimal. Any other group also
 * takes the smallest first, but gets only an upper bound.
 */
export function maximumOf(question: Question, searching: Searching): Maximum {
  const contest = contestOf(question, searching);
  const settled = groupsOf(contest).map((group) => settleGroup(contest, group));
  const proofs = new Set(settled.map(({ proof }) => proof));
  const weakest = (["bound", "sorted prefix"] as const).find((proof) => proofs.has(proof));
  return {
    chosen: chosenIn(question, settled),
    atMost: settled.reduce((sum, { atMost }) => sum + atMost, 0),
    proof: weakest ?? "table",
  };
}

function chosenIn({ operations }: Question, settled: readonly Maximum[]): readonly number[] {
  const isChosen = new Uint8Array(operations.length);
  for (const { chosen } of settled) for (const at of chosen) isChosen[at] = 1;
  return Array.from(operations.keys()).filter((at) => isChosen[at] === 1);
}

function settleGroup(contest: Contest, group: readonly number[]): Maximum {
  const { wants, searching } = contest;
  const want = (count: number): boolean =>
    group.every((at) => wants.count[at] === count && !searching.componentOf.has(at));
  // Nothing stands in its way, whatever else is admitted.
  if (group.length === 1 && want(0)) return { chosen: group, atMost: 1, proof: "table" };
  const isSingleKey = want(1);
  if (group.length <= tabledMax) {
    const chosen = isSingleKey ? singleKeyLargest(contest, group) : largestByTable(contest, group);
    return { chosen, atMost: chosen.length, proof: "table" };
  }
  if (isSingleKey) {
    const chosen = singleKeySmallest(contest, group);
    return { chosen, atMost: chosen.length, proof: "sorted prefix" };
  }
  const chosen = smallestFirst(contest, group);
  return { chosen, atMost: upperBound(contest, group), proof: "bound" };
}

/** Returns the requested amounts and the available room, for a group that competes for one key. */
function singleKeyDemand(
  { question, room, contested, wants }: Contest,
  group: readonly number[],
): { readonly sizes: readonly Int[]; readonly left: Int } {
  const effects = question.operations[group[0] ?? -1]?.effects ?? [];
  const wanted = effects.find((effect) => isContested(contested, effect));
  if (wanted === undefined) throw new Error("nothing is contested");
  const left = room[sideOf(wanted.delta)][wanted.key] ?? 0;
  return { left, sizes: group.map((at) => wants.most[at] ?? 0) };
}

/** Takes the smallest amounts that fit, for a group that competes for one key; ties go to the earliest. */
function singleKeySmallest(contest: Contest, group: readonly number[]): readonly number[] {
  const { sizes, left } = singleKeyDemand(contest, group);
  let held: Int = 0;
  const chosen: number[] = [];
  for (const member of ascending(sizes)) {
    held = add(held, sizes[member] ?? 0);
    if (held > left) break;
    chosen.push(group[member] ?? -1);
  }
  return chosen;
}

/**
 * Returns what `largestByTable` would, for a group that competes for one key. It walks the subsets, earliest
 * members first, and skips branches that overflow or cannot beat the best so far.
 */
function singleKeyLargest(contest: Contest, group: readonly number[]): readonly number[] {
  const { sizes, left } = singleKeyDemand(contest, group);
  let best = { subset: 0, count: 0 };
  const extend = (subset: number, count: number, held: Int, from: number): void => {
    if (held > left) return;
    if (count > best.count) best = { subset, count };
    for (let next = from; count + sizes.length - next > best.count; next += 1) {
      extend(subset | (1 << next), count + 1, add(held, sizes[next] ?? 0), next + 1);
    }
  };
  extend(0, 0, 0, 0);
  return thingsOf(best.subset).map((member) => group[member] ?? -1);
}

function largestByTable(contest: Contest, group: readonly number[]): readonly number[] {
  const inside = membership(contest);
  const table = tabulate(group.length, {
    add: (member) => inside.change(group[member] ?? -1, 1),
    remove: (member) => inside.change(group[member] ?? -1, -1),
    allowed: inside.isAdmissible,
  });
  const best = largestSubset(2 ** group.length - 1, table) ?? 0;
  return thingsOf(best).map((member) => group[member] ?? -1);
}

/** Admits by size, the earliest first among equals, whatever still fits. */
function smallestFirst(contest: Contest, group: readonly number[]): readonly number[] {
  const { question, searching, room, wants } = contest;
  const held = noReservations(question.keys.length);
  const subsets = new Map<number, number>();
  const chosen: number[] = [];
  for (const member of ascending(group.map((at) => wants.most[at] ?? 0))) {
    const at = group[member] ?? -1;
    const operation = question.operations[at];
    if (operation === undefined || !fits(room, held, operation)) continue;
    const component = searching.componentOf.get(at);
    if (component !== undefined) {
      const { operations = [], searched } = searching.components[component] ?? {};
      const subset = (subsets.get(component) ?? 0) | (1 << operations.indexOf(at));
      if (searched !== undefined && !isAdmissible(searched, subset)) continue;
      subsets.set(component, subset);
    }
    hold(held, operation);
    chosen.push(at);
  }
  return chosen;
}

type Membership = {
  readonly change: (at: number, times: 1 | -1) => void;
  /** Whether the operations that are in keep all bounds in every order, and have an order. */
  readonly isAdmissible: () => boolean;
};

function membership({ question, searching, room }: Contest): Membership {
  const held = noReservations(question.keys.length);
  const subsets = new Map<number, number>();
  let broken = 0;
  let disordered = 0;
  const isOver = ({ key, delta }: Effect): number => {
    const side = sideOf(delta);
    const left = room[side][key];
    return left !== undefined && (held[side][key] ?? 0) > left ? 1 : 0;
  };
  const hasNoOrder = (component: number): number => {
    const searched = searching.components[component]?.searched;
    return searched !== undefined && searched.admissible[subsets.get(component) ?? 0] !== 1 ? 1 : 0;
  };
  return {
    change: (at, times) => {
      for (const effect of question.operations[at]?.effects ?? []) {
        broken -= isOver(effect);
        changeBy(held, effect, times);
        broken += isOver(effect);
      }
      const component = searching.componentOf.get(at);
      if (component === undefined) return;
      const thing = searching.components[component]?.operations.indexOf(at) ?? -1;
      disordered -= hasNoOrder(component);
      subsets.set(component, (subsets.get(component) ?? 0) ^ (1 << thing));
      disordered += hasNoOrder(component);
    },
    isAdmissible: () => broken === 0 && disordered === 0,
  };
}

function changeBy(held: Reservations, { key, delta }: Effect, times: 1 | -1): void {
  const side = sideOf(delta);
  held[side][key] = add(held[side][key] ?? 0, multiply(times, sizeOf(delta)));
}

/**
 * Returns an upper bound for the group: the tightest of three. On each key, no more debits fit than the
 * smallest ones, counting each operation at one key only. The same holds for credits. A component admits
 * no more than its largest admissible subset.
 */
function upperBound(contest: Contest, group: readonly number[]): number {
  const { componentOf, components } = contest.searching;
  const touched = new Set(group.flatMap((at) => components[componentOf.get(at) ?? -1] ?? []));
  const excluded = [
    excludedOn(contest, group, "debits"),
    excludedOn(contest, group, "credits"),
    excludedBySearch([...touched]),
  ];
  return group.length - Math.max(...excluded);
}

function excludedOn({ question, room }: Contest, group: readonly number[], side: Side): number {
  const counted = group.flatMap((at) => {
    const effects = question.operations[at]?.effects ?? [];
    return effects.find(({ delta }) => sideOf(delta) === side) ?? [];
  });
  let excluded = 0;
  for (const [key, effects] of Map.groupBy(counted, (effect) => effect.key)) {
    const left = room[side][key];
    const sizes = effects.map(({ delta }) => sizeOf(delta));
    if (left !== undefined) excluded += sizes.length - countSmallest(sizes, left);
  }
  return excluded;
}

/** Returns how many of the amounts, the smallest first, fit into the room. */
export function countSmallest(amounts: readonly Int[], room: Int): number {
  let all: Int = 0;
  for (const amount of amounts) all = add(all, amount);
  if (all <= room) return amounts.length;
  let sum: Int = 0;
  let count = 0;
  for (const at of ascending(amounts)) {
    sum = add(sum, amounts[at] ?? 0);
    if (sum > room) break;
    count += 1;
  }
  return count;
}

/** Counts the operations that the largest admissible subsets of these components leave out. */
export function excludedBySearch(components: Searching["components"]): number {
  let excluded = 0;
  for (const { operations, searched } of components) {
    if (searched === undefined) continue;
    const all = 2 ** operations.length - 1;
    excluded += operations.length - countThings(largestSubset(all, searched.admissible) ?? 0);
  }
  return excluded;
}
