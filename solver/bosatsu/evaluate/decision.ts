import type { Value } from "../tree/value.ts";
import type { Code, Operand } from "./code.ts";
import {
  type ComparisonBranches,
  type ConstructorCase,
  createBooleanNode,
  createConstructorNode,
  createFirstResultNode,
  createLeafNode,
  createLiteralNode,
  createSearchNode,
  createTestNode,
  type FieldLoad,
  type MatchSubject,
  type SearchPattern,
  type SlotMove,
} from "./decision-node.ts";
import { createSlotOperand } from "./operand.ts";
import { createMatcher, isIrrefutable, type SlotPattern } from "./pattern.ts";

/**
 * Compiles matches to decision trees. Each part of the value is tested once, from left to right, and
 * each result keeps only the branches that it allows. Parts that are needed again are stored in slots.
 */

/** A match branch, with the tests that it has yet to pass. */
export type DecisionRow = {
  /** The remaining tests, in order. Patterns that match everything are omitted. */
  readonly columns: readonly DecisionColumn[];
  readonly moves: readonly SlotMove[];
  /** Present when the pattern can match in several ways and the guard must try each. `columns` is then unused. */
  readonly search: SearchPattern | undefined;
  readonly guard: Code | undefined;
  readonly body: Code;
};

export type DecisionColumn = { readonly slot: number; readonly pattern: SlotPattern };

/**
 * The state shared while a tree is built. `allocateSlot` returns a slot that nothing else uses until a branch has been
 * chosen, and `nodeCount` counts the nodes built so far.
 */
export type DecisionBuildState = { readonly allocateSlot: () => number; nodeCount: number };

/** Longer chains of sequential tests are split into chunks and run by a loop. */
const chainMax = 32;

/**
 * A tree may duplicate branches. Once it has this many nodes, each remaining pattern is tested by a single matcher
 * instead of being split into further nodes.
 */
const nodesMax = 500;

/** Builds the tree that takes the first matching row, or `fail` if none matches. */
export function buildDecisionTree(
  rows: readonly DecisionRow[],
  fail: Operand,
  buildState: DecisionBuildState,
): Operand {
  buildState.nodeCount += 1;
  const [row] = rows;
  if (row === undefined) return fail;
  const [column] = row.columns;
  if (row.search === undefined && column !== undefined && buildState.nodeCount < nodesMax) {
    const keyed = getKeyedAlternatives(column.pattern);
    const subject = { operand: createSlotOperand(column.slot) };
    if (keyed !== undefined)
      return buildSwitchNode(rows, subject, { column, fail, plan: buildState });
  }
  if (rows.length > chainMax) return buildChunkedTree(rows, fail, buildState);
  const rest = rows.slice(1);
  const otherwise = alwaysMatches(row) ? fail : buildDecisionTree(rest, fail, buildState);
  if (row.search !== undefined) return createSearchNode(row.search, row, otherwise);
  if (column === undefined) return createLeafNode(row, otherwise);
  const columns = row.columns.slice(1);
  const then = buildDecisionTree([{ ...row, columns }], otherwise, buildState);
  return createTestNode(column.slot, createMatcher(column.pattern), { then, otherwise });
}

function alwaysMatches({ columns, guard, search }: DecisionRow): boolean {
  return columns.length === 0 && guard === undefined && search === undefined;
}

function buildChunkedTree(
  rows: readonly DecisionRow[],
  fail: Operand,
  buildState: DecisionBuildState,
): Operand {
  return createFirstResultNode((pending) => {
    const chunks: Operand[] = [];
    for (let index = 0; index < rows.length; index += chainMax) {
      chunks.push(buildDecisionTree(rows.slice(index, index + chainMax), pending, buildState));
    }
    return chunks;
  }, fail);
}

type CaseKey = number | bigint | string | boolean;
type KeyedPattern = Extract<SlotPattern, { readonly tag: "tagged" | "boolean" | "literal" }>;

/** Returns a pattern's alternatives if each is a constructor or a literal. */
export function getKeyedAlternatives(pattern: SlotPattern): readonly KeyedPattern[] | undefined {
  if (pattern.tag === "tagged" || pattern.tag === "boolean" || pattern.tag === "literal") {
    return [pattern];
  }
  if (pattern.tag !== "union") return undefined;
  const keys: KeyedPattern[] = [];
  for (const alternative of pattern.alternatives) {
    const inner = getKeyedAlternatives(alternative);
    if (inner === undefined) return undefined;
    keys.push(...inner);
  }
  return keys;
}

/** The column to switch on, and the node to run when no row matches (`fail`). */
type SwitchOptions = {
  readonly column: DecisionColumn;
  readonly fail: Operand;
  readonly plan: DecisionBuildState;
};

/** Builds a node that switches on the subject's constructor or literal value. */
export function buildSwitchNode(
  rows: readonly DecisionRow[],
  subject: MatchSubject,
  options: SwitchOptions,
): Operand {
  const { groups, getCase, getDefaultCase } = buildCases(rows, options);
  const [firstAlternative] = getKeyedAlternatives(options.column.pattern) ?? [];
  if (firstAlternative?.tag === "boolean") {
    return createBooleanNode(subject, getCase(true).next, getCase(false).next);
  }
  if (firstAlternative?.tag === "tagged") {
    return createConstructorNode(
      subject,
      Array.from({ length: firstAlternative.constructorCount }, (_, index) => getCase(index)),
    );
  }
  const table = new Map(
    [...groups.keys()].map((key): [Value, Operand] => [key, getCase(key).next]),
  );
  return createLiteralNode(subject, table, getDefaultCase().next);
}

/** Builds the subtrees for `LT`, `EQ` and `GT`. */
export function buildComparisonBranches(
  rows: readonly DecisionRow[],
  options: SwitchOptions,
): ComparisonBranches {
  const { getCase } = buildCases(rows, options);
  return { onLess: getCase(0).next, onEqual: getCase(1).next, onGreater: getCase(2).next };
}

function buildCases(
  rows: readonly DecisionRow[],
  { column, fail, plan: buildState }: SwitchOptions,
) {
  const { groups, defaultRows } = groupRows(rows, column.slot);
  let defaultCase: ConstructorCase | undefined;
  const getDefaultCase = () => {
    defaultCase ??= { loads: [], next: buildDecisionTree(defaultRows, fail, buildState) };
    return defaultCase;
  };
  const getCase = (key: CaseKey): ConstructorCase => {
    const group = groups.get(key);
    if (group === undefined) return getDefaultCase();
    const { rows: caseRows, loads } = expandFields(group, buildState);
    return { loads, next: buildDecisionTree(caseRows, fail, buildState) };
  };
  return { groups, getCase, getDefaultCase };
}

/** Returns whether the value itself is used after its constructor is known. */
export function isSubjectReused(rows: readonly DecisionRow[], slot: number): boolean {
  return rows.some(
    ({ columns, moves, search }) =>
      search !== undefined ||
      moves.some(({ from }) => from === slot) ||
      columns.some(
        (each) => each.slot === slot && getKeyedAlternatives(each.pattern) === undefined,
      ),
  );
}

type RowGroup = { readonly row: DecisionRow; readonly pattern: KeyedPattern | undefined }[];

/** Groups rows by constructor or literal, and also returns the rows that apply whatever the key is. */
function groupRows(
  rows: readonly DecisionRow[],
  slot: number,
): {
  readonly groups: ReadonlyMap<CaseKey, RowGroup>;
  readonly defaultRows: readonly DecisionRow[];
} {
  const groups = new Map<CaseKey, RowGroup>();
  const defaultRows: DecisionRow[] = [];
  for (const row of rows) {
    const column = row.columns.find((each) => each.slot === slot);
    const keys =
      row.search === undefined && column ? getKeyedAlternatives(column.pattern) : undefined;
    if (keys === undefined) {
      defaultRows.push(row);
      for (const group of groups.values()) addToGroup(group, { row, pattern: undefined });
    }
    for (const pattern of keys ?? []) {
      const columns = row.columns.filter((each) => each !== column);
      addToGroup(getOrCreateGroup(groups, pattern, defaultRows), {
        row: { ...row, columns },
        pattern,
      });
    }
  }
  return { groups, defaultRows };
}

/** Returns the group for the pattern's key. A new group starts with the earlier rows that apply to any key. */
function getOrCreateGroup(
  groups: Map<CaseKey, RowGroup>,
  pattern: KeyedPattern,
  defaultRows: readonly DecisionRow[],
): RowGroup {
  const key = pattern.tag === "tagged" ? pattern.index : pattern.value;
  const existingGroup = groups.get(key);
  if (existingGroup !== undefined) return existingGroup;
  const group = defaultRows.map((row) => ({ row, pattern: undefined }));
  groups.set(key, group);
  return group;
}

/** Adds a row, unless the previous one always matches. */
function addToGroup(group: RowGroup, member: RowGroup[number]): void {
  const last = group.at(-1);
  const isUnreachable =
    last !== undefined && alwaysMatches(last.row) && getFieldPatterns(last).every(isIrrefutable);
  if (!isUnreachable) group.push(member);
}

function getFieldPatterns({ pattern }: RowGroup[number]): readonly SlotPattern[] {
  return pattern?.tag === "tagged" ? pattern.fields : [];
}

/** Turns the fields of a group's constructor into columns. */
function expandFields(
  group: RowGroup,
  buildState: DecisionBuildState,
): { readonly rows: readonly DecisionRow[]; readonly loads: readonly FieldLoad[] } {
  const size = Math.max(...group.map((member) => getFieldPatterns(member).length));
  const slots = Array.from({ length: size }, (_, index) => {
    const testedFields = group
      .map((member) => getFieldPatterns(member)[index])
      .filter((each) => needsTest(each));
    const [first] = testedFields;
    if (first === undefined) return undefined;
    return first.tag === "bind" && canBindEarly(group) ? first.slot : buildState.allocateSlot();
  });
  const loads = slots.flatMap((slot, index) =>
    slot === undefined ? [] : [{ fieldIndex: index + 1, slot }],
  );
  const rows = group.map((member) => {
    const columns = getFieldPatterns(member).flatMap((pattern, index) => {
      const slot = slots[index];
      return slot === undefined ? [] : [{ slot, pattern }];
    });
    return prependColumns(member.row, columns);
  });
  return { rows, loads };
}

function needsTest(pattern: SlotPattern | undefined): pattern is SlotPattern {
  return pattern !== undefined && pattern.tag !== "any";
}

/** Returns whether the first row's names may be bound early, because the other rows use no slots. */
function canBindEarly(group: RowGroup): boolean {
  return group
    .slice(1)
    .every(
      ({ row, pattern }) =>
        row.columns.length === 0 && row.moves.length === 0 && pattern?.tag !== "tagged",
    );
}

/** Prepends columns to a row. A pattern that binds a name becomes a move between slots, and a wildcard is dropped. */
export function prependColumns(row: DecisionRow, columns: readonly DecisionColumn[]): DecisionRow {
  const tested: DecisionColumn[] = [];
  const moves: SlotMove[] = [];
  for (const { slot, pattern } of columns) {
    let inner = pattern;
    while (inner.tag === "as") {
      moves.push({ from: slot, to: inner.slot });
      inner = inner.pattern;
    }
    if (inner.tag === "bind") moves.push({ from: slot, to: inner.slot });
    else if (inner.tag !== "any") tested.push({ slot, pattern: inner });
  }
  const needed = moves.filter(({ from, to }) => from !== to);
  return { ...row, columns: [...tested, ...row.columns], moves: [...row.moves, ...needed] };
}
