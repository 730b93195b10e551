import type { Value } from "../tree/value.ts";
import type { Code, Operand } from "./code.ts";
import {
  booleanNode,
  type Case,
  firstResultNode,
  type Load,
  leafNode,
  literalNode,
  type MatchSubject,
  type Move,
  type OrderBranches,
  type SearchPattern,
  searchNode,
  tagNode,
  testNode,
} from "./decision-node.ts";
import { slotOperand } from "./operand.ts";
import { createMatcher, isIrrefutable, type SlotPattern } from "./pattern.ts";

/**
 * Compiles matches to decision trees. Each part of the value is tested once, from left to right, and
 * each result keeps only the branches that it allows. Parts that are needed again are stored in slots.
 */

/** A match branch, with the tests that it has yet to pass. */
export type DecisionRow = {
  /** The remaining tests, in order. Patterns that match everything are omitted. */
  readonly columns: readonly DecisionColumn[];
  readonly moves: readonly Move[];
  /** Present when the pattern can match in several ways and the guard must try each. `columns` is then unused. */
  readonly search: SearchPattern | undefined;
  readonly guard: Code | undefined;
  readonly body: Code;
};

export type DecisionColumn = { readonly slot: number; readonly pattern: SlotPattern };

/**
 * The state shared while a tree is built. `fresh` allocates a slot that nothing else uses until a branch has been
 * chosen, and `nodes` counts the nodes so far.
 */
export type DecisionPlan = { readonly fresh: () => number; nodes: number };

/** Longer chains of sequential tests are split into chunks and run by a loop. */
const chainMax = 32;

/**
 * A tree may duplicate branches. Once it has this many nodes, the remaining patterns are tested whole instead of part
 * by part.
 */
const nodesMax = 500;

/** Builds the tree that takes the first matching row, or `fail` if none matches. */
export function buildDecisionTree(
  rows: readonly DecisionRow[],
  fail: Operand,
  plan: DecisionPlan,
): Operand {
  plan.nodes += 1;
  const [row] = rows;
  if (row === undefined) return fail;
  const [column] = row.columns;
  if (row.search === undefined && column !== undefined && plan.nodes < nodesMax) {
    const keyed = getKeyedAlternatives(column.pattern);
    const subject = { on: slotOperand(column.slot) };
    if (keyed !== undefined) return buildSwitchNode(rows, subject, { column, fail, plan });
  }
  if (rows.length > chainMax) return buildChunkedTree(rows, fail, plan);
  const rest = rows.slice(1);
  const otherwise = alwaysMatches(row) ? fail : buildDecisionTree(rest, fail, plan);
  if (row.search !== undefined) return searchNode(row.search, row, otherwise);
  if (column === undefined) return leafNode(row, otherwise);
  const columns = row.columns.slice(1);
  const then = buildDecisionTree([{ ...row, columns }], otherwise, plan);
  return testNode(column.slot, createMatcher(column.pattern), { then, otherwise });
}

function alwaysMatches({ columns, guard, search }: DecisionRow): boolean {
  return columns.length === 0 && guard === undefined && search === undefined;
}

function buildChunkedTree(
  rows: readonly DecisionRow[],
  fail: Operand,
  plan: DecisionPlan,
): Operand {
  return firstResultNode((pending) => {
    const chunks: Operand[] = [];
    for (let at = 0; at < rows.length; at += chainMax) {
      chunks.push(buildDecisionTree(rows.slice(at, at + chainMax), pending, plan));
    }
    return chunks;
  }, fail);
}

type Key = number | bigint | string | boolean;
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

/** The column to switch on, and the fallback for when no row matches. */
type SwitchOptions = {
  readonly column: DecisionColumn;
  readonly fail: Operand;
  readonly plan: DecisionPlan;
};

/** Builds a node that switches on the subject's constructor or literal value. */
export function buildSwitchNode(
  rows: readonly DecisionRow[],
  subject: MatchSubject,
  options: SwitchOptions,
): Operand {
  const { groups, caseOf: getCase, other: getDefaultCase } = buildCases(rows, options);
  const [kind] = getKeyedAlternatives(options.column.pattern) ?? [];
  if (kind?.tag === "boolean") {
    return booleanNode(subject, getCase(true).next, getCase(false).next);
  }
  if (kind?.tag === "tagged") {
    return tagNode(
      subject,
      Array.from({ length: kind.siblings }, (_, at) => getCase(at)),
    );
  }
  const table = new Map(
    [...groups.keys()].map((key): [Value, Operand] => [key, getCase(key).next]),
  );
  return literalNode(subject, table, getDefaultCase().next);
}

/** Builds the subtrees for `LT`, `EQ` and `GT`. */
export function buildOrderBranches(
  rows: readonly DecisionRow[],
  options: SwitchOptions,
): OrderBranches {
  const { caseOf: getCase } = buildCases(rows, options);
  return { onLess: getCase(0).next, onEqual: getCase(1).next, onGreater: getCase(2).next };
}

function buildCases(rows: readonly DecisionRow[], { column, fail, plan }: SwitchOptions) {
  const { groups, open: defaultRows } = groupRows(rows, column.slot);
  let rest: Case | undefined;
  const getDefaultCase = () => {
    rest ??= { loads: [], next: buildDecisionTree(defaultRows, fail, plan) };
    return rest;
  };
  const getCase = (key: Key): Case => {
    const group = groups.get(key);
    if (group === undefined) return getDefaultCase();
    const { rows: caseRows, loads } = expandFields(group, plan);
    return { loads, next: buildDecisionTree(caseRows, fail, plan) };
  };
  return { groups, caseOf: getCase, other: getDefaultCase };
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

type Group = { readonly row: DecisionRow; readonly pattern: KeyedPattern | undefined }[];

/** Groups rows by constructor or literal, and also returns the rows that apply whatever the key is. */
function groupRows(
  rows: readonly DecisionRow[],
  slot: number,
): { readonly groups: ReadonlyMap<Key, Group>; readonly open: readonly DecisionRow[] } {
  const groups = new Map<Key, Group>();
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
  return { groups, open: defaultRows };
}

/** Returns the group for the pattern's key. A new group starts with the earlier rows that apply to any key. */
function getOrCreateGroup(
  groups: Map<Key, Group>,
  pattern: KeyedPattern,
  defaultRows: readonly DecisionRow[],
): Group {
  const key = pattern.tag === "tagged" ? pattern.index : pattern.value;
  const existingGroup = groups.get(key);
  if (existingGroup !== undefined) return existingGroup;
  const group = defaultRows.map((row) => ({ row, pattern: undefined }));
  groups.set(key, group);
  return group;
}

/** Adds a row, unless the previous one always matches. */
function addToGroup(group: Group, member: Group[number]): void {
  const last = group.at(-1);
  const isUnreachable =
    last !== undefined && alwaysMatches(last.row) && getFieldPatterns(last).every(isIrrefutable);
  if (!isUnreachable) group.push(member);
}

function getFieldPatterns({ pattern }: Group[number]): readonly SlotPattern[] {
  return pattern?.tag === "tagged" ? pattern.fields : [];
}

/** Turns the fields of a group's constructor into columns. */
function expandFields(
  group: Group,
  plan: DecisionPlan,
): { readonly rows: readonly DecisionRow[]; readonly loads: readonly Load[] } {
  const size = Math.max(...group.map((member) => getFieldPatterns(member).length));
  const slots = Array.from({ length: size }, (_, at) => {
    const testedFields = group
      .map((member) => getFieldPatterns(member)[at])
      .filter((each) => needsTest(each));
    const [first] = testedFields;
    if (first === undefined) return undefined;
    return first.tag === "bind" && canBindEarly(group) ? first.slot : plan.fresh();
  });
  const loads = slots.flatMap((slot, at) => (slot === undefined ? [] : [{ at: at + 1, slot }]));
  const rows = group.map((member) => {
    const columns = getFieldPatterns(member).flatMap((pattern, at) => {
      const slot = slots[at];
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
function canBindEarly(group: Group): boolean {
  return group
    .slice(1)
    .every(
      ({ row, pattern }) =>
        row.columns.length === 0 && row.moves.length === 0 && pattern?.tag !== "tagged",
    );
}

/** Prepends columns to a row. Names become moves, and wildcards disappear. */
export function prependColumns(row: DecisionRow, columns: readonly DecisionColumn[]): DecisionRow {
  const tested: DecisionColumn[] = [];
  const moves: Move[] = [];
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
