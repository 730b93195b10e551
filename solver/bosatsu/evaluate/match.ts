import { expandUnions } from "./alternatives.ts";
import {
  type Branch,
  type Code,
  type Comparison,
  type Condition,
  getLoopBody,
  getSimpleDepth,
  type MatchSearch,
  type Operand,
  type StaticFacts,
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
import { createItemMatchers, createMatcher, type SlotPattern } from "./pattern.ts";
import { createListSearch, isSearch } from "./pattern-list.ts";
import { createTextSearch } from "./pattern-text.ts";

/** A translated branch whose pattern has not yet been compiled to tests. */
export type SourceBranch = {
  readonly pattern: SlotPattern;
  readonly guard: Code | undefined;
  readonly body: Code;
};

/**
 * Returns the code of a match: a decision tree for direct execution, and a list of branches for the fallback
 * interpreter. `fresh` allocates a slot that neither the patterns nor the guards use.
 */
export function matchCode(
  scrutinee: Code,
  branches: readonly SourceBranch[],
  fresh: () => number,
): Code {
  const expandedBranches = branches.flatMap(expandBranch);
  const { operand, test } = buildTree(scrutinee, expandedBranches, { fresh, nodes: 0 });
  const { run } = operand;
  const staticFacts: StaticFacts = test === undefined ? {} : { test: { ...test, run } };
  const evaluatedCode = [scrutinee, ...branches.flatMap(({ guard }) => guard ?? [])];
  const bodies = branches.map(({ body }) => body);
  const depth = getSimpleDepth([...evaluatedCode, ...bodies]);
  if (depth !== undefined) return { tag: "simple", run, depth, ...staticFacts };
  return {
    tag: "match",
    scrutinee: toPart(scrutinee),
    branches: expandedBranches.map(toBranch),
    turn: getLoopBody(evaluatedCode, bodies),
    run,
    ...staticFacts,
  };
}

function expandBranch(branch: SourceBranch): readonly SourceBranch[] {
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
    return createListSearch(createItemMatchers(pattern.parts));
  }
  return pattern.tag === "text" && isSearch(pattern.parts)
    ? createTextSearch(pattern.parts)
    : undefined;
}

/** `test` is present when the match only turns a comparison of two Ints into a Bool. */
type Tree = { readonly operand: Operand; readonly test?: Omit<Condition, "run"> | undefined };

const noBranch: Operand = runOperand(() => {
  // Unreachable: type checking ensures that a match is exhaustive.
  throw new Error("no branch of a match takes its value");
});

function buildTree(scrutinee: Code, branches: readonly SourceBranch[], plan: DecisionPlan): Tree {
  const fields = getUnboxedFields(scrutinee, branches);
  if (fields !== undefined) return { operand: buildFieldsTree(fields, branches, plan) };
  const leaf = getLeaf(scrutinee);
  const isInSlot = leaf?.from === "slot";
  const slot = isInSlot ? leaf.index : plan.fresh();
  const rows = branches.map((branch) => toRow(branch, slot));
  const scrutineeOperand = toOperand(scrutinee);
  const column = findFirstKeyedColumn(rows);
  if (column === undefined) {
    const operand = buildDecisionTree(rows, noBranch, plan);
    return {
      operand: isInSlot ? operand : fillNode([{ slot, operand: scrutineeOperand }], operand),
    };
  }
  const keep = isInSlot || !isSubjectReused(rows, slot) ? undefined : slot;
  const { comparison, test } = getStaticFacts(scrutinee);
  if (keep === undefined && comparison !== undefined && !isSubjectReused(rows, slot)) {
    const orderBranches = buildOrderBranches(rows, { column, fail: noBranch, plan });
    return {
      operand: orderNode(comparison, orderBranches),
      test: toOrderCondition(comparison, orderBranches),
    };
  }
  const condition = keep === undefined ? test : undefined;
  return {
    operand: buildSwitchNode(
      rows,
      { on: scrutineeOperand, keep, condition },
      { column, fail: noBranch, plan },
    ),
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

function toOrderCondition(comparison: Comparison, orderBranches: OrderBranches): Tree["test"] {
  const onLess = getConstant(orderBranches.onLess);
  const onEqual = getConstant(orderBranches.onEqual);
  const onGreater = getConstant(orderBranches.onGreater);
  const areBooleans =
    typeof onLess === "boolean" && typeof onEqual === "boolean" && typeof onGreater === "boolean";
  return areBooleans ? { comparison, onLess, onEqual, onGreater } : undefined;
}

/** Returns the scrutinee's fields if it is constructed only to be destructured by the branches. */
function getUnboxedFields(
  scrutinee: Code,
  branches: readonly SourceBranch[],
): readonly Code[] | undefined {
  const destructuresValue = ({ pattern }: SourceBranch) =>
    pattern.tag === "any" || pattern.tag === "tagged";
  return branches.every(destructuresValue) ? getStaticFacts(scrutinee).fields : undefined;
}

/** Matches the fields directly, without allocating the value. */
function buildFieldsTree(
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
