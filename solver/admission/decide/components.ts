import { findConnectedGroups } from "../../orders/groups.ts";
import type { AdmissionProblem, BalanceProperty, ProblemOperation } from "./question.ts";

/** Operations that must be searched together, because a property reads keys that they change. */
export type SearchComponent = {
  /** Positions of operations, in arrival order. */
  readonly operations: readonly number[];
  /** Properties that read a key which one of the operations changes, in declaration order. */
  readonly properties: readonly number[];
  /** The keys that those properties read, ascending. */
  readonly keys: readonly number[];
};

/** Returns, for each key, the properties that read it; an empty list if there are no properties. */
export function indexPropertiesByKey(problem: AdmissionProblem): readonly (readonly number[])[] {
  if (problem.properties.length === 0) return [];
  const readers: number[][] = problem.keys.map(() => []);
  for (const [property, { keys }] of problem.properties.entries()) {
    for (const key of new Set(keys)) readers[key]?.push(property);
  }
  return readers;
}

/** Returns the properties whose value the operation can change, in declaration order. */
export function getAffectedProperties(
  operation: ProblemOperation,
  readers: readonly (readonly number[])[],
): readonly number[] {
  const changed = new Set(operation.effects.flatMap(({ key }) => readers[key] ?? []));
  return [...changed].sort((a, b) => a - b);
}

/** Returns the components of the decidable operations, by the arrival of their first member. */
export function findComponents(
  problem: AdmissionProblem,
  isDecidable: (index: number) => boolean,
): readonly SearchComponent[] {
  if (problem.properties.length === 0) return [];
  const readers = indexPropertiesByKey(problem);
  const changes = new Map<number, readonly number[]>();
  for (const [index, operation] of problem.operations.entries()) {
    if (!isDecidable(index)) continue;
    const changed = getAffectedProperties(operation, readers);
    if (changed.length > 0) changes.set(index, changed);
  }
  const members = [...changes.keys()];
  const links: number[][] = problem.properties.map(() => []);
  for (const [member, index] of members.entries()) {
    for (const property of changes.get(index) ?? []) links[property]?.push(member);
  }
  return findConnectedGroups(members.length, links).map((group) => {
    const operations = group.map((member) => members[member] ?? -1);
    const properties = sortUnique(operations.flatMap((index) => changes.get(index) ?? []));
    return { operations, properties, keys: getKeysRead(properties, problem.properties) };
  });
}

function getKeysRead(
  properties: readonly number[],
  declared: readonly BalanceProperty[],
): readonly number[] {
  return sortUnique(properties.flatMap((property) => declared[property]?.keys ?? []));
}

function sortUnique(numbers: readonly number[]): readonly number[] {
  return [...new Set(numbers)].sort((a, b) => a - b);
}
