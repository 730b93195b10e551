import type { Value } from "../tree/value.ts";
import type { Code, Operand } from "./code.ts";
import {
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
  truthNode,
} from "./decision-node.ts";
import { slotOperand } from "./operand.ts";
import { createMatcher, isIrrefutable, type SlotPattern } from "./pattern.ts";

/**
 * Compiles matches to decision trees. Each part of the value is tested once, from left to right, and
 * each result keeps only the branches that it allows. Parts that are needed again are stored in slots.
 */

/** A branch as far as it has been decided. */
export type DecisionRow = {
  /** The remaining tests, in order. Patterns that match everything are omitted. */
  readonly columns: readonly DecisionColumn[];
  readonly moves: readonly Move[];
  /** Present when a guard takes part in a search; the columns are then not used. */
  readonly search: SearchPattern | undefined;
  readonly guard: Code | undefined;
  readonly body: Code;
};

export type DecisionColumn = { readonly slot: number; readonly pattern: SlotPattern };

/** `fresh` gives a slot that nothing else uses until a branch has been chosen. */
export type DecisionPlan = { readonly fresh: () => number; nodes: number };

/** Longer chains of sequential tests are split into chunks and run by a loop. */
const chainMax = 32;

/** A tree may repeat branches. When it has this many nodes, patterns are tested as wholes. */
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
type Keyed = Extract<SlotPattern, { readonly tag: "tagged" | "boolean" | "literal" }>;

/** Returns a pattern's alternatives if each is a constructor or a literal. */
export function getKeyedAlternatives(pattern: SlotPattern): readonly Keyed[] | undefined {
  if (pattern.tag === "tagged" || pattern.tag === "boolean" || pattern.tag === "literal") {
    return [pattern];
  }
  if (pattern.tag !== "union") return undefined;
  const keys: Keyed[] = [];
  for (const alternative of pattern.alternatives) {
    const inner = getKeyedAlternatives(alternative);
    if (inner === undefined) return undefined;
    keys.push(...inner);
  }
  return keys;
}

/** What to decide on, and what to do when no row fits. */
type Choice = {
  readonly column: DecisionColumn;
  readonly fail: Operand;
  readonly plan: DecisionPlan;
};

/** Builds a node that switches on the subject's constructor or literal value. */
export function buildSwitchNode(
  rows: readonly DecisionRow[],
  subject: MatchSubject,
  choice: Choice,
): Operand {
  const { groups, caseOf, other } = buildCases(rows, choice);
  const [kind] = getKeyedAlternatives(choice.column.pattern) ?? [];
  if (kind?.tag === "boolean") {
    return truthNode(subject, caseOf(true).next, caseOf(false).next);
  }
  if (kind?.tag === "tagged") {
    return tagNode(
      subject,
      Array.from({ length: kind.siblings }, (_, at) => caseOf(at)),
    );
  }
  const table = new Map([...groups.keys()].map((key): [Value, Operand] => [key, caseOf(key).next]));
  return literalNode(subject, table, other().next);
}

/** Builds the subtrees for `LT`, `EQ` and `GT`. */
export function buildOrderBranches(rows: readonly DecisionRow[], choice: Choice): OrderBranches {
  const { caseOf } = buildCases(rows, choice);
  return { onLess: caseOf(0).next, onEqual: caseOf(1).next, onGreater: caseOf(2).next };
}

function buildCases(rows: readonly DecisionRow[], { column, fail, plan }: Choice) {
  const { groups, open } = groupRows(rows, column.slot);
  let rest: Case | undefined;
  const other = () => {
    rest ??= { loads: [], next: buildDecisionTree(open, fail, plan) };
    return rest;
  };
  const caseOf = (key: Key): Case => {
    const group = groups.get(key);
    if (group === undefined) return other();
    const { rows: inside, loads } = expandFields(group, plan);
    return { loads, next: buildDecisionTree(inside, fail, plan) };
  };
  return { groups, caseOf, other };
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

type Group = { readonly row: DecisionRow; readonly pattern: Keyed | undefined }[];

/** Groups rows by constructor or literal. `open` holds those that apply to any. */
function groupRows(
  rows: readonly DecisionRow[],
  slot: number,
): { readonly groups: ReadonlyMap<Key, Group>; readonly open: readonly DecisionRow[] } {
  const groups = new Map<Key, Group>();
  const open: DecisionRow[] = [];
  for (const row of rows) {
    const column = row.columns.find((each) => each.slot === slot);
    const keys =
      row.search === undefined && column ? getKeyedAlternatives(column.pattern) : undefined;
    if (keys === undefined) {
      open.push(row);
      for (const group of groups.values()) addTo(group, { row, pattern: undefined });
    }
    for (const pattern of keys ?? []) {
      const columns = row.columns.filter((each) => each !== column);
      addTo(getOrCreateGroup(groups, pattern, open), { row: { ...row, columns }, pattern });
    }
  }
  return { groups, open };
}

/** A new group begins with the rows before it that any key allows. */
function getOrCreateGroup(
  groups: Map<Key, Group>,
  pattern: Keyed,
  open: readonly DecisionRow[],
): Group {
  const key = pattern.tag === "tagged" ? pattern.index : pattern.value;
  const known = groups.get(key);
  if (known !== undefined) return known;
  const group = open.map((row) => ({ row, pattern: undefined }));
  groups.set(key, group);
  return group;
}

/** Adds a row, unless the previous one always matches. */
function addTo(group: Group, member: Group[number]): void {
  const last = group.at(-1);
  const isLast =
    last !== undefined && alwaysMatches(last.row) && getFieldPatterns(last).every(isIrrefutable);
  if (!isLast) group.push(member);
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
