import { add, type Int, subtract } from "../../bosatsu/evaluate/int.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import { sourceFault } from "../../program/fault.ts";
import { integerOf, toList } from "../../program/values.ts";
import type {
  Effect,
  KeyState,
  Limit,
  Operation,
  Property,
  Question,
  Reason,
} from "../decide/question.ts";
import type { Program } from "./program.ts";
import type { DeclaredOperation, DeclaredProperty, Rule } from "./specification.ts";

/** An operation of the batch with its input as a value of the handler's type. */
export type Request = { readonly id: string; readonly handler: string; readonly input: Value };

/** Puts a batch to the specification: evaluates footprints and effects into numbers. */
export type Ask = (requests: readonly Request[], searchBound: number) => Question;

/** Evaluates what is the same for all batches: initial balances, limits and properties. */
export function asking(program: Program): Ask {
  return askingAbout(program, initialBalances(program));
}

/** A state that was given in place of the one that the specification starts with. */
export type Start = {
  readonly state: Value;
  /** How many keys it has. */
  readonly size: number;
  /** The balance that it has for a key. */
  readonly balanceOf: (key: string) => Int | undefined;
  /** Returns the state's keys that are spelled almost like this one. */
  readonly near: (key: string) => readonly string[];
};

/** An `Ask` and the state that it starts from, if one was given. */
export type AskFrom = { readonly ask: Ask; readonly start: Start | undefined };

/** Returns an `Ask` over these balances. `isPart` means that the state may have more keys. */
export function askingAbout(
  program: Program,
  initial: ReadonlyMap<string, Int>,
  isPart = false,
): Ask {
  const places = new Map([...initial.keys()].map((key, place) => [key, place]));
  const keys = [...keyStates(program, initial, isPart), ...sumStates(program, initial, places)];
  const sums = sumsByKey(keys);
  const properties = program.specification.properties.map((property) =>
    propertyOf(program, property, places),
  );
  const declared = declaredBy(program);
  return (requests, searchBound) => ({
    keys,
    properties,
    operations: requests.map((request) =>
      withSums(operationOf(program, request, places, declared), sums),
    ),
    searchBound,
  });
}

export function initialBalances({
  specification,
  balances,
  evaluation,
}: Program): ReadonlyMap<string, Int> {
  const { view, initial, place } = specification;
  const listed = balances.all(initial);
  if (listed.repeated !== undefined) {
    throw sourceFault(place, `The view lists the key "${listed.repeated}" twice.`);
  }
  if (view.tag === "balances") {
    for (const [key, balance] of listed.balances) {
      if (integerOf(evaluation.call(view.balance, initial, key)) === balance) continue;
      throw sourceFault(
        place,
        `The view's listing and its lookup return different balances for "${key}".`,
      );
    }
  }
  return listed.balances;
}

function keyStates(
  program: Program,
  initial: ReadonlyMap<string, Int>,
  isPart: boolean,
): readonly KeyState[] {
  const { bounds, place } = program.specification;
  for (const { name, key, sum = [] } of bounds) {
    const needed = key === undefined || isPart ? sum : [key, ...sum];
    const unknown = needed.find((it) => !initial.has(it));
    if (unknown === undefined) continue;
    throw sourceFault(
      place,
      `The bound "${name}" refers to the key "${unknown}", which is not in the state.`,
    );
  }
  const ofAll = bounds.filter(({ sum, key }) => sum === undefined && key === undefined);
  const named = new Set(bounds.flatMap(({ sum, key }) => (sum === undefined ? (key ?? []) : [])));
  let last: readonly Limit[] = [];
  return Array.from(initial, ([key, balance]) => {
    const own = named.has(key)
      ? bounds.filter((bound) => bound.sum === undefined && (bound.key ?? key) === key)
      : ofAll;
    const limits = own.map(({ name, kind, limit }) => ({
      name,
      kind,
      limit: integerOf(program.evaluation.call(limit, key)),
    }));
    // Neighbouring keys usually have equal limits; sharing the list saves memory.
    if (!isSameLimits(last, limits)) last = limits;
    return { key, initial: balance, limits: last };
  });
}

function isSameLimits(left: readonly Limit[], right: readonly Limit[]): boolean {
  return (
    left.length === right.length &&
    left.every(({ name, kind, limit }, at) => {
      const other = right[at];
      return name === other?.name && kind === other.kind && limit === other.limit;
    })
  );
}

/** Returns a pseudo-key for each bounded sum, named after its bound. */
function sumStates(
  { specification, evaluation }: Program,
  initial: ReadonlyMap<string, Int>,
  places: ReadonlyMap<string, number>,
): readonly KeyState[] {
  return specification.bounds.flatMap(({ name, kind, sum, limit }) => {
    if (sum === undefined) return [];
    if (initial.has(name)) {
      throw sourceFault(
        specification.place,
        `The sum bound "${name}" has the same name as a key.`,
        "Rename the bound: results list sums and keys together.",
      );
    }
    const keys = [...new Set(sum)];
    return {
      key: name,
      initial: keys.reduce<Int>((total, key) => add(total, initial.get(key) ?? 0), 0),
      limits: [{ name, kind, limit: integerOf(evaluation.call(limit, name)) }],
      sumOf: keys.flatMap((key) => places.get(key) ?? []),
    };
  });
}

/** Maps each key to the positions of the sums that include it. */
function sumsByKey(keys: readonly KeyState[]): ReadonlyMap<number, readonly number[]> {
  const sums = new Map<number, number[]>();
  for (const [sum, { sumOf = [] }] of keys.entries()) {
    for (const key of sumOf) sums.set(key, [...(sums.get(key) ?? []), sum]);
  }
  return sums;
}

/** Adds the operation's net effects on bounded sums. */
function withSums(operation: Operation, sums: ReadonlyMap<number, readonly number[]>): Operation {
  if (sums.size === 0) return operation;
  const net = new Map<number, Int>();
  const touched = new Set<number>();
  for (const key of operation.touches) for (const sum of sums.get(key) ?? []) touched.add(sum);
  for (const { key, delta } of operation.effects) {
    for (const sum of sums.get(key) ?? []) net.set(sum, add(net.get(sum) ?? 0, delta));
  }
  const effects = [...touched].flatMap((key): Effect[] => {
    const delta = net.get(key) ?? 0;
    return delta === 0 ? [] : [{ key, delta }];
  });
  return {
    ...operation,
    sums: [...touched],
    effects: [...operation.effects, ...effects],
  };
}

function propertyOf(
  { specification, evaluation }: Program,
  { name, scope, keys, predicate }: DeclaredProperty,
  places: ReadonlyMap<string, number>,
): Property {
  // A search asks about the same balances again and again.
  const known = new Map<string, boolean>();
  return {
    name,
    scope,
    keys: keys.map((key) => {
      const place = places.get(key);
      if (place !== undefined) return place;
      throw sourceFault(
        specification.place,
        `The property "${name}" reads the key "${key}", which is not in the state.`,
      );
    }),
    holds: (balances) => {
      const asked = balances.join();
      const before = known.get(asked);
      if (before !== undefined) return before;
      const holds = evaluation.call(predicate, toList(balances)) === true;
      known.set(asked, holds);
      return holds;
    },
  };
}

/** What is declared of a handler's operations, whatever their input. */
type Declared = DeclaredOperation & { readonly barred: Reason | undefined };

function declaredBy({ specification, handlers, writers }: Program): ReadonlyMap<string, Declared> {
  const names = [...handlers.keys()];
  const declared = (name: string) => specification.operations.get(name) ?? undeclared;
  const hasRows = (name: string) => declared(name).rows.length > 0;
  const unclassified = names.find((name) => writers.has(name) && !hasRows(name));
  const barred = (name: string): Reason | undefined => {
    if (unclassified !== undefined)
      return { reason: "unclassified write", operation: unclassified };
    if (!hasRows(name) || writers.has(name)) return undefined;
    return { reason: "no implementing write", operation: name };
  };
  return new Map(names.map((name) => [name, { ...declared(name), barred: barred(name) }]));
}

const undeclared: Declared = { rules: [], rows: [], barred: undefined };

function operationOf(
  { evaluation }: Program,
  { id, handler, input }: Request,
  places: ReadonlyMap<string, number>,
  declared: ReadonlyMap<string, Declared>,
): Operation {
  const { rules, rows, barred } = declared.get(handler) ?? undeclared;
  const rule = rules.find(({ holds }) => evaluation.call(holds, input) !== true);
  const footprint: string[] = [];
  const net: Int[] = [];
  for (const { sign, key, amount } of rows) {
    const name = textOf(evaluation.call(key, input));
    const change = integerOf(evaluation.call(amount, input));
    const at = placeIn(footprint, name);
    net[at] = sign === "increase" ? add(net[at] ?? 0, change) : subtract(net[at] ?? 0, change);
    footprint[at] = name;
  }
  const touches: number[] = [];
  const effects: Effect[] = [];
  for (let at = 0; at < footprint.length; at += 1) {
    const key = places.get(footprint[at] ?? "");
    if (key === undefined) continue;
    touches.push(key);
    const delta = net[at] ?? 0;
    if (delta !== 0) effects.push({ key, delta });
  }
  // Copying drops the spare capacity of grown arrays, which adds up in a large batch.
  const operation = {
    id,
    footprint: footprint.slice(),
    touches: touches.slice(),
    effects: effects.slice(),
    barred,
  };
  return rule === undefined ? operation : refusedBy(rule, operation);
}

/** Marks the operation as refused and removes its effects. */
function refusedBy({ name }: Rule, operation: Operation): Operation {
  const { barred = { reason: "refused", rule: name } } = operation;
  return { ...operation, effects: [], barred };
}

export function textOf(key: Value): string {
  if (typeof key !== "string") throw new TypeError(`a key is ${typeof key}`);
  return key;
}

/** Returns the name's index, or the length if it is new. For few rows a scan beats a hash map. */
function placeIn(names: readonly string[], name: string): number {
  const at = names.indexOf(name);
  return at === -1 ? names.length : at;
}
