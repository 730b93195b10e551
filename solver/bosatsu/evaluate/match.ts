import { expandUnions } from "./alternatives.ts";
import {
  type Branch,
  type Code,
  type Comparison,
  type Condition,
  getLoopBody,
  type MatchSearch,
  type Operand,
  type StaticFacts,
  simpleDepth,
} from "./code.ts";
import {
  buildDecisionTree,
  buildOrderBranches,
  buildSwitchNode,
  type DecisionColumn,
  type DecisionPlan,
  type DecisionRow,
  getKeyedAlternatives,
  isSubjectReused,
  prependColumns,
} from "./decision.ts";
import { fillNode, type OrderBranches, orderNode } from "./decision-node.ts";
import { getConstant, getLeaf, getStaticFacts, runOperand, toOperand, toPart } from "./operand.ts";
import { createMatcher, mapItems, type SlotPattern } from "./pattern.ts";
import { createListSearch, isSearch } from "./pattern-list.ts";
import { createTextSearch } from "./pattern-text.ts";

/** A branch as translated, its pattern still to be turned into tests. */
export type SourceBranch = {
  readonly pattern: SlotPattern;
  readonly guard: Code | undefined;
  readonly body: Code;
};

/**
 * Returns the code of a match: a decision tree to run, and the branches one by one for the machine.
 * `fresh` gives a slot that neither the patterns nor the guards use.
 */
export function matchCode(
  scrutinee: Code,
  branches: readonly SourceBranch[],
  fresh: () => number,
): Code {
  const spread = branches.flatMap(alternatives);
  const { operand, test } = buildTree(scrutinee, spread, { fresh, nodes: 0 });
  const { run } = operand;
  const known: StaticFacts = test === undefined ? {} : { test: { ...test, run } };
  const evaluatedCode = [scrutinee, ...branches.flatMap(({ guard }) => guard ?? [])];
  const bodies = branches.map(({ body }) => body);
  const depth = simpleDepth([...evaluatedCode, ...bodies]);
  if (depth !== undefined) return { tag: "simple", run, depth, ...known };
  return {
    tag: "match",
    scrutinee: toPart(scrutinee),
    branches: spread.map(toBranch),
    turn: getLoopBody(evaluatedCode, bodies),
    run,
    ...known,
  };
}

function alternatives(branch: SourceBranch): readonly SourceBranch[] {
  if (branch.guard === undefined) return [branch];
  return expandUnions(branch.pattern).map((pattern) => ({ ...branch, pattern }));
}

function toBranch({ pattern, guard, body }: SourceBranch): Branch {
  return {
    match: createMatcher(pattern),
    search: guard && createSearch(pattern),
    guard: guard && toPart(guard),
    body,
  };
}

/** Returns a search if lengthening the pattern's first glob can give another match. */
function createSearch(pattern: SlotPattern): MatchSearch | undefined {
  if (pattern.tag === "list" && isSearch(pattern.parts)) {
    return createListSearch(mapItems(pattern.parts));
  }
  return pattern.tag === "text" && isSearch(pattern.parts)
    ? createTextSearch(pattern.parts)
    : undefined;
}

/** `test` is present when the match only turns a comparison of two Ints into a Bool. */
type Tree = { readonly operand: Operand; readonly test?: Omit<Condition, "run"> | undefined };

const noBranch: Operand = runOperand(() => {
  // Cannot happen: a checked match is total.
  throw new Error("no branch of a match takes its value");
});

function buildTree(scrutinee: Code, branches: readonly SourceBranch[], plan: DecisionPlan): Tree {
  const fields = getUnboxedFields(scrutinee, branches);
  if (fields !== undefined) return { operand: fieldsTree(fields, branches, plan) };
  const leaf = getLeaf(scrutinee);
  const isThere = leaf?.from === "slot";
  const slot = isThere ? leaf.index : plan.fresh();
  const rows = branches.map((branch) => toRow(branch, slot));
  const on = toOperand(scrutinee);
  const column = findFirstKeyedColumn(rows);
  if (column === undefined) {
    const operand = buildDecisionTree(rows, noBranch, plan);
    return { operand: isThere ? operand : fillNode([{ slot, operand: on }], operand) };
  }
  const keep = isThere || !isSubjectReused(rows, slot) ? undefined : slot;
  const { comparison, test } = getStaticFacts(scrutinee);
  if (keep === undefined && comparison !== undefined && !isSubjectReused(rows, slot)) {
    const orders = buildOrderBranches(rows, { column, fail: noBranch, plan });
    return { operand: orderNode(comparison, orders), test: orderTest(comparison, orders) };
  }
  const condition = keep === undefined ? test : undefined;
  return {
    operand: buildSwitchNode(rows, { on, keep, condition }, { column, fail: noBranch, plan }),
  };
}

function findFirstKeyedColumn([row]: readonly DecisionRow[]): DecisionColumn | undefined {
  const column = row?.search === undefined ? row?.columns[0] : undefined;
  return column && getKeyedAlternatives(column.pattern) && column;
}

function toRow({ pattern, guard, body }: SourceBranch, slot: number): DecisionRow {
  const next = guard && createSearch(pattern);
  const search = next && { slot, next };
  return prependColumns({ columns: [], moves: [], search, guard, body }, [{ slot, pattern }]);
}

function orderTest(comparison: Comparison, orders: OrderBranches): Tree["test"] {
  const onLess = getConstant(orders.onLess);
  const onEqual = getConstant(orders.onEqual);
  const onGreater = getConstant(orders.onGreater);
  const areTruths =
    typeof onLess === "boolean" && typeof onEqual === "boolean" && typeof onGreater === "boolean";
  return areTruths ? { comparison, onLess, onEqual, onGreater } : undefined;
}

/** Returns the fields of a value that is made only to be taken apart again. */
function getUnboxedFields(
  scrutinee: Code,
  branches: readonly SourceBranch[],
): readonly Code[] | undefined {
  const isOpened = ({ pattern }: SourceBranch) => pattern.tag === "any" || pattern.tag === "tagged";
  return branches.every(isOpened) ? getStaticFacts(scrutinee).fields : undefined;
}

/** Matches the fields directly, without allocating the value. */
function fieldsTree(
  fields: readonly Code[],
  branches: readonly SourceBranch[],
  plan: DecisionPlan,
): Operand {
  const fieldSlots = fields.map((field) => {
    const leaf = getLeaf(field);
    return leaf?.from === "slot"
      ? { slot: leaf.index, operand: undefined }
      : { slot: plan.fresh(), operand: toOperand(field) };
  });
  const rows = branches.map(({ pattern, guard, body }) => {
    const row: DecisionRow = { columns: [], moves: [], search: undefined, guard, body };
    if (pattern.tag !== "tagged") return row;
    const columns = pattern.fields.flatMap((inner, at) => {
      const slot = fieldSlots[at]?.slot;
      return slot === undefined ? [] : [{ slot, pattern: inner }];
    });
    return prependColumns(row, columns);
  });
  const fills = fieldSlots.flatMap(({ slot, operand }) => (operand ? [{ slot, operand }] : []));
  return fillNode(fills, buildDecisionTree(rows, noBranch, plan));
}
