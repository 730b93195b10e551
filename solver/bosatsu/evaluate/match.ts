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
  buildComparisonBranches,
  buildDecisionTree,
  buildSwitchNode,
  type DecisionBuildState,
  type DecisionColumn,
  type DecisionRow,
  getKeyedAlternatives,
  isSubjectReused,
  prependColumns,
} from "./decision.ts";
import { type ComparisonBranches, createComparisonNode, createFillNode } from "./decision-node.ts";
import { expandUnions } from "./expand-unions.ts";
import {
  createRunOperand,
  getConstant,
  getLeaf,
  getStaticFacts,
  toCodePart,
  toOperand,
} from "./operand.ts";
import { createItemMatchers, createMatcher, type SlotPattern } from "./pattern.ts";
import { canMatchRepeatedly, createListSearch } from "./pattern-list.ts";
import { createTextSearch } from "./pattern-text.ts";

/** A translated branch whose pattern has not yet been compiled to tests. */
export type SourceBranch = {
  readonly pattern: SlotPattern;
  readonly guard: Code | undefined;
  readonly body: Code;
};

/**
 * Returns the code of a match: a decision tree for direct execution, and a list of branches for the explicit-stack
 * interpreter (machine.ts). `allocateSlot` returns a slot that neither the patterns nor the guards use.
 */
export function createMatchCode(
  scrutinee: Code,
  branches: readonly SourceBranch[],
  allocateSlot: () => number,
): Code {
  const expandedBranches = branches.flatMap(expandBranch);
  const { operand, test } = buildTree(scrutinee, expandedBranches, { allocateSlot, nodeCount: 0 });
  const { run } = operand;
  const staticFacts: StaticFacts = test === undefined ? {} : { test: { ...test, run } };
  const evaluatedCode = [scrutinee, ...branches.flatMap(({ guard }) => guard ?? [])];
  const bodies = branches.map(({ body }) => body);
  const depth = getSimpleDepth([...evaluatedCode, ...bodies]);
  if (depth !== undefined) return { tag: "simple", run, depth, ...staticFacts };
  return {
    tag: "match",
    scrutinee: toCodePart(scrutinee),
    branches: expandedBranches.map(toBranch),
    loopBody: getLoopBody(evaluatedCode, bodies),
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
    guard: guard && toCodePart(guard),
    body,
  };
}

/**
 * Returns a function that enumerates the matches of a pattern, if lengthening its first glob (such as `*xs`) can give
 * another match.
 */
function createSearch(pattern: SlotPattern): MatchSearch | undefined {
  if (pattern.tag === "list" && canMatchRepeatedly(pattern.parts)) {
    return createListSearch(createItemMatchers(pattern.parts));
  }
  return pattern.tag === "text" && canMatchRepeatedly(pattern.parts)
    ? createTextSearch(pattern.parts)
    : undefined;
}

/** `test` is present when the match only turns a comparison of two Ints into a Bool. */
type MatchTree = { readonly operand: Operand; readonly test?: Omit<Condition, "run"> | undefined };

const noBranch: Operand = createRunOperand(() => {
  // Unreachable: type checking ensures that a match is exhaustive.
  throw new Error("no branch of a match takes its value");
});

function buildTree(
  scrutinee: Code,
  branches: readonly SourceBranch[],
  buildState: DecisionBuildState,
): MatchTree {
  const fields = getUnboxedFields(scrutinee, branches);
  if (fields !== undefined) return { operand: buildFieldsTree(fields, branches, buildState) };
  const leaf = getLeaf(scrutinee);
  const isInSlot = leaf?.from === "slot";
  const slot = isInSlot ? leaf.index : buildState.allocateSlot();
  const rows = branches.map((branch) => toRow(branch, slot));
  const scrutineeOperand = toOperand(scrutinee);
  const column = findFirstKeyedColumn(rows);
  if (column === undefined) {
    const operand = buildDecisionTree(rows, noBranch, buildState);
    return {
      operand: isInSlot ? operand : createFillNode([{ slot, operand: scrutineeOperand }], operand),
    };
  }
  const storeSlot = isInSlot || !isSubjectReused(rows, slot) ? undefined : slot;
  const { comparison, test } = getStaticFacts(scrutinee);
  if (storeSlot === undefined && comparison !== undefined && !isSubjectReused(rows, slot)) {
    const comparisonBranches = buildComparisonBranches(rows, {
      column,
      fail: noBranch,
      plan: buildState,
    });
    return {
      operand: createComparisonNode(comparison, comparisonBranches),
      test: toComparisonCondition(comparison, comparisonBranches),
    };
  }
  const condition = storeSlot === undefined ? test : undefined;
  return {
    operand: buildSwitchNode(
      rows,
      { operand: scrutineeOperand, storeSlot, condition },
      { column, fail: noBranch, plan: buildState },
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

function toComparisonCondition(
  comparison: Comparison,
  comparisonBranches: ComparisonBranches,
): MatchTree["test"] {
  const onLess = getConstant(comparisonBranches.onLess);
  const onEqual = getConstant(comparisonBranches.onEqual);
  const onGreater = getConstant(comparisonBranches.onGreater);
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
  buildState: DecisionBuildState,
): Operand {
  const fieldSlots = fields.map((field) => {
    const leaf = getLeaf(field);
    return leaf?.from === "slot"
      ? { slot: leaf.index, operand: undefined }
      : { slot: buildState.allocateSlot(), operand: toOperand(field) };
  });
  const rows = branches.map(({ pattern, guard, body }) => {
    const row: DecisionRow = { columns: [], moves: [], search: undefined, guard, body };
    if (pattern.tag !== "tagged") return row;
    const columns = pattern.fields.flatMap((inner, index) => {
      const slot = fieldSlots[index]?.slot;
      return slot === undefined ? [] : [{ slot, pattern: inner }];
    });
    return prependColumns(row, columns);
  });
  const fills = fieldSlots.flatMap(({ slot, operand }) => (operand ? [{ slot, operand }] : []));
  return createFillNode(fills, buildDecisionTree(rows, noBranch, buildState));
}
