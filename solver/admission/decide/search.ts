import {
  countOrders,
  factorial,
  findFirstOrder,
  findLargestSubset,
  listElements,
  type SubsetTable,
  tabulateReachable,
} from "../../orders/subset-table.ts";
import { buildBalanceTable } from "./balance-table.ts";
import type { AdmissionProblem, BalanceProperty } from "./question.ts";

/**
 * Tables over all subsets of a component, which is a group of operations that affect the same properties. A subset is
 * a bit mask in which bit i stands for the component's i-th operation in arrival order. The tables are computed once,
 * and later decisions only look up subsets in them.
 */
export type SearchTables = {
  readonly operations: readonly number[];
  /** Marks the subsets whose resulting balances satisfy every property that must hold after each step. */
  readonly allowed: SubsetTable;
  /**
   * Marks the subsets that have an order in which every prefix is `allowed`, and whose final balances satisfy the
   * properties that must hold at commit.
   */
  readonly admissible: SubsetTable;
};

/** A safe order of the admitted operations, and how many of all their orders are safe. */
export type OrderWitness = {
  /** The operation indices of the first order, by arrival, in which every step property holds. */
  readonly order: readonly number[];
  readonly safeOrders: bigint;
  readonly allOrders: bigint;
};

/** Builds the search tables for `operations`, checking only the listed properties. */
export function searchOrders(
  problem: AdmissionProblem,
  operations: readonly number[],
  properties: readonly number[],
): SearchTables {
  const checkedProperties = properties.map((index) => getProperty(problem, index));
  const buildTable = (scope: BalanceProperty["scope"]): SubsetTable =>
    buildBalanceTable(
      problem,
      operations,
      checkedProperties.filter((property) => property.scope === scope),
    );
  const allowed = buildTable("step");
  const admissible = tabulateReachable(operations.length, allowed);
  if (checkedProperties.some((property) => property.scope === "commit")) {
    const validAtCommit = buildTable("commit");
    for (let subset = 0; subset < admissible.length; subset += 1) {
      if (validAtCommit[subset] !== 1) admissible[subset] = 0;
    }
  }
  return { operations, allowed, admissible };
}

/** Returns the largest admissible subset of `candidates`; ties go to the earliest arrivals. */
export function findLargestAdmissible(tables: SearchTables, candidates: number): number {
  const best = findLargestSubset(candidates, tables.admissible);
  if (best === undefined) throw new Error("a component whose initial state breaks its properties");
  return best;
}

export function isAdmissible(tables: SearchTables, subset: number): boolean {
  return tables.admissible[subset] === 1;
}

export function getWitness(tables: SearchTables, subset: number): OrderWitness {
  const order = findFirstOrder(subset, tables.allowed);
  if (order === undefined) throw new Error(`subset ${subset} was admitted without an order`);
  return {
    order: order.map((element) => getOperationIndex(tables, element)),
    safeOrders: countOrders(subset, tables.allowed),
    allOrders: factorial(order.length),
  };
}

export function getSubsetOperations(tables: SearchTables, subset: number): readonly number[] {
  return listElements(subset).map((element) => getOperationIndex(tables, element));
}

function getOperationIndex(tables: SearchTables, element: number): number {
  const index = tables.operations[element];
  if (index === undefined) throw new RangeError(`no operation ${element} in this component`);
  return index;
}

function getProperty(problem: AdmissionProblem, index: number): BalanceProperty {
  const property = problem.properties[index];
  if (property === undefined) throw new RangeError(`no property ${index}`);
  return property;
}
