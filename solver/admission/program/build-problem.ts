import type { ExactJson } from "@receipts/formats/json/exact-json.ts";
import { add, type Int } from "../../bosatsu/evaluate/int.ts";
import type { Value } from "../../bosatsu/tree/value.ts";
import { createSourceError } from "../../program/input-error.ts";
import { expectInt, toList } from "../../program/values.ts";
import type {
  AdmissionProblem,
  BalanceProperty,
  BlockingReason,
  KeyEffect,
  KeyLimit,
  KeyState,
  ProblemOperation,
} from "../decide/question.ts";
import { findFailedRequirement } from "../rules/legs.ts";
import { listLegs } from "./legs.ts";
import type { AdmissionProgram } from "./program.ts";
import type { DeclaredOperation, DeclaredProperty } from "./specification.ts";

/** An operation of the batch with its input as a value of the handler's type. */
export type OperationRequest = {
  readonly id: string;
  readonly handler: string;
  readonly input: Value;
  /** The input as it was given, if it may have notes that are not strings. */
  readonly submitted?: ExactJson;
};

/**
 * Builds the admission problem for a batch, by evaluating which keys each operation changes and by how much, according
 * to the specification.
 */
export type ProblemBuilder = (
  requests: readonly OperationRequest[],
  searchBound: number,
) => AdmissionProblem;

/**
 * Creates a `ProblemBuilder`. It evaluates the parts shared by all batches once: initial balances, limits and
 * properties.
 */
export function createProblemBuilder(program: AdmissionProgram): ProblemBuilder {
  return createProblemBuilderFromBalances(program, getInitialBalances(program));
}

/** A user-supplied state that replaces the specification's initial state. */
export type StartState = {
  readonly state: Value;
  /** The number of keys in the state. */
  readonly size: number;
  /** Returns a key's balance, or undefined if the state lacks the key. */
  readonly getBalance: (key: string) => Int | undefined;
  /** Returns the state's keys that are spelled almost like this one. */
  readonly findSimilarKeys: (key: string) => readonly string[];
};

/** A `ProblemBuilder` and the state that it starts from, if one was supplied. */
export type ProblemSource = {
  readonly buildProblem: ProblemBuilder;
  readonly startState: StartState | undefined;
};

/**
 * Returns a `ProblemBuilder` that starts from these balances. `isPartial` means that they may be only some of the
 * state's keys.
 */
export function createProblemBuilderFromBalances(
  program: AdmissionProgram,
  initial: ReadonlyMap<string, Int>,
  isPartial = false,
): ProblemBuilder {
  const keyIndices = new Map([...initial.keys()].map((key, index) => [key, index]));
  const keys = [
    ...buildKeyStates(program, initial, isPartial),
    ...buildSumStates(program, initial, keyIndices),
  ];
  const sums = indexSumsByKey(keys);
  const properties = program.specification.properties.map((property) =>
    buildProperty(program, property, keyIndices),
  );
  const declarations = getHandlerDeclarations(program);
  return (requests, searchBound) => ({
    keys,
    properties,
    operations: requests.map((request) =>
      withSumEffects(buildOperation(program, request, keyIndices, declarations), sums),
    ),
    searchBound,
  });
}

export function getInitialBalances({
  specification,
  balances,
  evaluation,
}: AdmissionProgram): ReadonlyMap<string, Int> {
  const { view, initial, location } = specification;
  const listing = balances.listAll(initial);
  if (listing.duplicateKey !== undefined) {
    throw createSourceError(location, `The view lists the key "${listing.duplicateKey}" twice.`);
  }
  if (view.tag === "balances") {
    for (const [key, balance] of listing.balances) {
      if (expectInt(evaluation.call(view.balance, initial, key)) === balance) continue;
      throw createSourceError(
        location,
        `The view's listing and its lookup return different balances for "${key}".`,
      );
    }
  }
  return listing.balances;
}

function buildKeyStates(
  program: AdmissionProgram,
  initial: ReadonlyMap<string, Int>,
  isPartial: boolean,
): readonly KeyState[] {
  const { bounds, location } = program.specification;
  for (const { name, key, sum = [] } of bounds) {
    const requiredKeys = key === undefined || isPartial ? sum : [key, ...sum];
    const unknownKey = requiredKeys.find((candidate) => !initial.has(candidate));
    if (unknownKey === undefined) continue;
    throw createSourceError(
      location,
      `The bound "${name}" refers to the key "${unknownKey}", which is not in the state.`,
    );
  }
  const globalBounds = bounds.filter(({ sum, key }) => sum === undefined && key === undefined);
  const boundedKeys = new Set(
    bounds.flatMap(({ sum, key }) => (sum === undefined ? (key ?? []) : [])),
  );
  const exemptions = indexExemptions(program);
  let previousLimits: readonly KeyLimit[] = [];
  return Array.from(initial, ([key, balance]) => {
    const keyBounds = boundedKeys.has(key)
      ? bounds.filter((bound) => bound.sum === undefined && (bound.key ?? key) === key)
      : globalBounds;
    const exempted = exemptions?.get(key);
    const applicable = exempted ? keyBounds.filter(({ name }) => !exempted.has(name)) : keyBounds;
    const limits = applicable.map(({ name, kind, limit }) => ({
      name,
      kind,
      limit: expectInt(program.evaluation.call(limit, key)),
    }));
    // Neighbouring keys usually have equal limits; sharing the list saves memory.
    if (!isSameLimits(previousLimits, limits)) previousLimits = limits;
    return { key, initial: balance, limits: previousLimits };
  });
}

/** Maps each key that JSON rules exempt from a bound to the names of those bounds. */
function indexExemptions({
  rules,
}: AdmissionProgram): ReadonlyMap<string, ReadonlySet<string>> | undefined {
  if (rules === undefined) return undefined;
  const exemptions = new Map<string, Set<string>>();
  for (const { name, except } of rules.bounds) {
    for (const key of Array.isArray(except) ? except : [])
      exemptions.set(key, (exemptions.get(key) ?? new Set<string>()).add(name));
  }
  return exemptions;
}

function isSameLimits(left: readonly KeyLimit[], right: readonly KeyLimit[]): boolean {
  return (
    left.length === right.length &&
    left.every(({ name, kind, limit }, index) => {
      const other = right[index];
      return name === other?.name && kind === other.kind && limit === other.limit;
    })
  );
}

/** Returns a pseudo-key for each sum of keys that has a bound. The pseudo-key has the name of that bound. */
function buildSumStates(
  { specification, evaluation }: AdmissionProgram,
  initial: ReadonlyMap<string, Int>,
  keyIndices: ReadonlyMap<string, number>,
): readonly KeyState[] {
  return specification.bounds.flatMap(({ name, kind, sum, limit }) => {
    if (sum === undefined) return [];
    if (initial.has(name)) {
      throw createSourceError(
        specification.location,
        `The sum bound "${name}" has the same name as a key.`,
        "Rename the bound: results list sums and keys together.",
      );
    }
    const keys = [...new Set(sum)];
    return {
      key: name,
      initial: keys.reduce<Int>((total, key) => add(total, initial.get(key) ?? 0), 0),
      limits: [{ name, kind, limit: expectInt(evaluation.call(limit, name)) }],
      sumOf: keys.flatMap((key) => keyIndices.get(key) ?? []),
    };
  });
}

/** Maps each key to the positions of the sums that include it. */
function indexSumsByKey(keys: readonly KeyState[]): ReadonlyMap<number, readonly number[]> {
  const sums = new Map<number, number[]>();
  for (const [sum, { sumOf = [] }] of keys.entries()) {
    for (const key of sumOf) sums.set(key, [...(sums.get(key) ?? []), sum]);
  }
  return sums;
}

/** Adds the operation's net effects on bounded sums. */
function withSumEffects(
  operation: ProblemOperation,
  sums: ReadonlyMap<number, readonly number[]>,
): ProblemOperation {
  if (sums.size === 0) return operation;
  const netChanges = new Map<number, Int>();
  const touched = new Set<number>();
  for (const key of operation.touches) for (const sum of sums.get(key) ?? []) touched.add(sum);
  for (const { key, delta } of operation.effects) {
    for (const sum of sums.get(key) ?? [])
      netChanges.set(sum, add(netChanges.get(sum) ?? 0, delta));
  }
  const effects = [...touched].flatMap((key): KeyEffect[] => {
    const delta = netChanges.get(key) ?? 0;
    return delta === 0 ? [] : [{ key, delta }];
  });
  return {
    ...operation,
    sums: [...touched],
    effects: [...operation.effects, ...effects],
  };
}

function buildProperty(
  { specification, evaluation }: AdmissionProgram,
  { name, scope, keys, predicate }: DeclaredProperty,
  keyIndices: ReadonlyMap<string, number>,
): BalanceProperty {
  // A search evaluates the same balances many times, so results are cached.
  const cache = new Map<string, boolean>();
  return {
    name,
    scope,
    keys: keys.map((key) => {
      const index = keyIndices.get(key);
      if (index !== undefined) return index;
      throw createSourceError(
        specification.location,
        `The property "${name}" reads the key "${key}", which is not in the state.`,
      );
    }),
    holds: (balances) => {
      const cacheKey = balances.join();
      const cached = cache.get(cacheKey);
      if (cached !== undefined) return cached;
      const holds = evaluation.call(predicate, toList(balances)) === true;
      cache.set(cacheKey, holds);
      return holds;
    },
  };
}

/** The part of a handler's declaration that does not depend on the input. */
type HandlerDeclaration = DeclaredOperation & { readonly blockedBy: BlockingReason | undefined };

function getHandlerDeclarations({
  specification,
  handlers,
  writers,
  rules,
}: AdmissionProgram): ReadonlyMap<string, HandlerDeclaration> {
  const names = [...handlers.keys()];
  const getDeclaration = (name: string) => specification.operations.get(name) ?? emptyDeclaration;
  const hasEffects = (name: string) =>
    rules?.operations.has(name) === true || getDeclaration(name).declaredEffects.length > 0;
  const writerWithoutEffects = names.find((name) => writers.has(name) && !hasEffects(name));
  const getBlockingReason = (name: string): BlockingReason | undefined => {
    if (writerWithoutEffects !== undefined)
      return { reason: "unclassified write", operation: writerWithoutEffects };
    if (!hasEffects(name) || writers.has(name)) return undefined;
    return { reason: "no implementing write", operation: name };
  };
  return new Map(
    names.map((name) => [name, { ...getDeclaration(name), blockedBy: getBlockingReason(name) }]),
  );
}

const emptyDeclaration: HandlerDeclaration = {
  rules: [],
  declaredEffects: [],
  blockedBy: undefined,
};

function buildOperation(
  program: AdmissionProgram,
  request: OperationRequest,
  keyIndices: ReadonlyMap<string, number>,
  declarations: ReadonlyMap<string, HandlerDeclaration>,
): ProblemOperation {
  const { id, handler, input } = request;
  const { rules, blockedBy } = declarations.get(handler) ?? emptyDeclaration;
  const ruleOperation = program.rules?.operations.get(handler);
  const rule =
    ruleOperation === undefined
      ? rules.find(({ holds }) => program.evaluation.call(holds, input) !== true)?.name
      : findFailedRequirement(ruleOperation, input);
  const footprint: string[] = [];
  const netChanges: Int[] = [];
  for (const { key, delta } of listLegs(program, request)) {
    const index = findIndexOrLength(footprint, key);
    netChanges[index] = add(netChanges[index] ?? 0, delta);
    footprint[index] = key;
  }
  const touches: number[] = [];
  const effects: KeyEffect[] = [];
  for (let index = 0; index < footprint.length; index += 1) {
    const key = keyIndices.get(footprint[index] ?? "");
    if (key === undefined) continue;
    touches.push(key);
    const delta = netChanges[index] ?? 0;
    if (delta !== 0) effects.push({ key, delta });
  }
  // Copying releases the spare capacity that an array allocates as it grows. That memory adds up in a large batch.
  const operation = {
    id,
    footprint: footprint.slice(),
    touches: touches.slice(),
    effects: effects.slice(),
    blockedBy,
  };
  return rule === undefined ? operation : rejectByRule(rule, operation);
}

/** Marks the operation as rejected by the rule, and removes its effects. */
function rejectByRule(name: string, operation: ProblemOperation): ProblemOperation {
  const { blockedBy = { reason: "refused", rule: name } } = operation;
  return { ...operation, effects: [], blockedBy };
}

/**
 * Returns the index of `name`, or the list's length if it is absent. For a few names, a linear scan is faster than a
 * hash map.
 */
function findIndexOrLength(names: readonly string[], name: string): number {
  const index = names.indexOf(name);
  return index === -1 ? names.length : index;
}
