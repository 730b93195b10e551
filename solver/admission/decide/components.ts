import { findConnectedGroups } from "../../orders/groups.ts";
import type { AdmissionProblem, BalanceProperty, ProblemOperation } from "./question.ts";

/** Operations that must be searched together, because a property reads keys that they change. */
export type SearchComponent = {
  /** The indices of the operations, in arrival order. */
  readonly operations: readonly number[];
  /** The indices of the properties that read a key which one of the operations changes, in declaration order. */
  readonly properties: readonly number[];
  /** The keys that those properties read, ascending. */
  readonly keys: readonly number[];
};

/** Returns, for each key, the indices of the properties that read it. The result is empty if there are no properties. */
export function indexPropertiesByKey(problem: AdmissionProblem): readonly (readonly number[])[] {
  if (problem.properties.length === 0) return [];
  const propertiesByKey: number[][] = problem.keys.map(() => []);
  for (const [property, { keys }] of problem.properties.entries()) {
    for (const key of new Set(keys)) propertiesByKey[key]?.push(property);
  }
  return propertiesByKey;
}

/** Returns the properties whose value the operation can change, in declaration order. */
export function getAffectedProperties(
  operation: ProblemOperation,
  propertiesByKey: readonly (readonly number[])[],
): readonly number[] {
  const affectedProperties = new Set(
    operation.effects.flatMap(({ key }) => propertiesByKey[key] ?? []),
  );
  return [...affectedProperties].sort((a, b) => a - b);
}

/** Groups the decidable operations into components, ordered by the arrival of each component's first operation. */
export function findComponents(
  problem: AdmissionProblem,
  isDecidable: (index: number) => boolean,
): readonly SearchComponent[] {
  if (problem.properties.length === 0) return [];
  const propertiesByKey = indexPropertiesByKey(problem);
  const propertiesByOperation = new Map<number, readonly number[]>();
  for (const [index, operation] of problem.operations.entries()) {
    if (!isDecidable(index)) continue;
    const affectedProperties = getAffectedProperties(operation, propertiesByKey);
    if (affectedProperties.length > 0) propertiesByOperation.set(index, affectedProperties);
  }
  const members = [...propertiesByOperation.keys()];
  const links: number[][] = problem.properties.map(() => []);
  for (const [member, index] of members.entries()) {
    for (const property of propertiesByOperation.get(index) ?? []) links[property]?.push(member);
  }
  return findConnectedGroups(members.length, links).map((group) => {
    const operations = group.map((member) => members[member] ?? -1);
    const properties = sortUnique(
      operations.flatMap((index) => propertiesByOperation.get(index) ?? []),
    );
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
