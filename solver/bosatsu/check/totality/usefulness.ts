import type { ConstructorDeclaration } from "../../tree/core.ts";
import type { Type } from "../../tree/type.ts";
import { charType, stringType } from "../../tree/type.ts";
import type { DeclaredTypes } from "../declared-types.ts";
import { asDataType, getConstructors, getFieldTypes, typeKey } from "../declared-types.ts";
import { checkInhabited } from "./inhabited.ts";
import type { ConstructorSplit } from "./sequences.ts";
import {
  destructuresAnyString,
  getSequenceCases,
  isSequenceCase,
  prependColumns,
  splitByConstructor,
} from "./sequences.ts";
import type { CaseKey, PatternRow, PatternSpace, SpaceFactory } from "./space.ts";
import { constructorKey } from "./space.ts";

export type UsefulnessQuery = {
  readonly spaces: SpaceFactory;
  readonly declared: DeclaredTypes;
  /** The type of the values, if it is known. */
  readonly type: Type | undefined;
  /** The patterns of earlier branches. */
  readonly earlierPatterns: readonly PatternSpace[];
  /** The values among which to search. */
  readonly within: PatternSpace;
  /** Whether to ignore cases whose types have no values. */
  readonly inhabitedOnly: boolean;
};

export type UsefulnessResult =
  | { readonly tag: "covered" }
  /** An uncovered part of `within`, reached by the fewest choices. */
  | { readonly tag: "uncovered"; readonly space: PatternSpace }
  /** The search gave up after `statesMax` states. */
  | { readonly tag: "undecided" };

/** A match whose totality check needs more states is rejected as too complex. */
const statesMax = 50_000;

/**
 * Looks for a value in `within` that none of `earlierPatterns` matches. This is Maranget's usefulness algorithm
 * ("Warnings for pattern matching", JFP 2007) as a graph search. A state is a matrix of pattern rows. A step picks a
 * constructor for the first column and keeps the rows that match it. A state without rows represents uncovered values.
 * No state is visited twice, which bounds the search even where globs lead a matrix back to itself. Breadth-first
 * order finds short results first.
 */
export function findUncovered(query: UsefulnessQuery): UsefulnessResult {
  const search = createSearch(query);
  if (!search.mayBeInhabited(query.type)) return { tag: "covered" };
  const queue: State[] = [];
  const visited = new Set<string>();
  let uncovered = enqueueState(search, { queue, seen: visited }, search.root);
  for (let index = 0; uncovered === undefined && index < queue.length; index += 1) {
    if (queue.length > statesMax) return { tag: "undecided" };
    const state = queue[index];
    if (state === undefined) break;
    for (const next of getSuccessors(search, state)) {
      uncovered ??= enqueueState(search, { queue, seen: visited }, next);
      if (uncovered !== undefined) break;
    }
  }
  return uncovered === undefined ? { tag: "covered" } : { tag: "uncovered", space: uncovered };
}

type Column = { readonly id: number; readonly type: Type | undefined };

/** A linked list of the columns' types. Lists are interned, so equal lists are the same object. */
type Columns = {
  readonly id: number;
  readonly first: { column: Column; rest: Columns } | undefined;
};

type State = {
  readonly columns: Columns;
  readonly rows: readonly PatternRow[];
  readonly query: PatternRow;
  /** How the state was reached: the choice made for the first column. */
  readonly parent: { readonly state: State; readonly choice: Choice } | undefined;
};

/** Either a case whose fields become columns of the next state, or a finished space that is not split further. */
type Choice =
  | { readonly tag: "case"; readonly key: CaseKey; readonly arity: number }
  | { readonly tag: "finished"; readonly space: PatternSpace };

type Search = UsefulnessQuery & {
  readonly root: State;
  readonly push: (types: readonly (Type | undefined)[], rest: Columns) => Columns;
  readonly mayBeInhabited: (type: Type | undefined) => boolean;
};

function createSearch(query: UsefulnessQuery): Search {
  const { spaces, declared, inhabitedOnly } = query;
  const internedColumns = new Map<string, Columns>();
  const columnsByType = new Map<string, Column>();
  const emptyColumns: Columns = { id: 0, first: undefined };
  const internColumn = (type: Type | undefined): Column => {
    const key = type === undefined ? "" : typeKey(type);
    const cached = columnsByType.get(key) ?? { id: columnsByType.size, type };
    columnsByType.set(key, cached);
    return cached;
  };
  const pushOne = (type: Type | undefined, rest: Columns): Columns => {
    const first = internColumn(type);
    const key = `${first.id} ${rest.id}`;
    const cached = internedColumns.get(key) ?? {
      id: internedColumns.size + 1,
      first: { column: first, rest },
    };
    internedColumns.set(key, cached);
    return cached;
  };
  const inhabitedByColumn = new Map<Column, boolean>();
  const mayBeInhabited = (type: Type | undefined): boolean => {
    if (!inhabitedOnly || type === undefined) return true;
    const key = internColumn(type);
    const cached = inhabitedByColumn.get(key) ?? checkInhabited(declared, type) !== "uninhabited";
    inhabitedByColumn.set(key, cached);
    return cached;
  };
  const { create, emptyRow } = spaces;
  const root: State = {
    columns: pushOne(query.type, emptyColumns),
    rows: dedupeRows(query.earlierPatterns.map((space) => create.row(space, emptyRow))),
    query: create.row(query.within, emptyRow),
    parent: undefined,
  };
  const push: Search["push"] = (types, rest) =>
    types.reduceRight((columns: Columns, type) => pushOne(type, columns), rest);
  return { ...query, root, push, mayBeInhabited };
}

/**
 * Queues a state, unless one of its rows matches everything or it was already visited. If the state has no rows,
 * returns the uncovered values that it represents.
 */
function enqueueState(
  { spaces }: Search,
  { queue, seen: visited }: { readonly queue: State[]; readonly seen: Set<string> },
  state: State,
): PatternSpace | undefined {
  if (state.rows.some(({ matchesAll }) => matchesAll)) return undefined;
  if (state.rows.length === 0) return reconstructSpace(spaces, state);
  const rows = state.rows.map(({ id }) => id).join(" ");
  const key = `${state.columns.id} ${state.query.id} ${rows}`;
  if (!visited.has(key)) {
    visited.add(key);
    queue.push(state);
  }
  return undefined;
}

function dedupeRows(rows: readonly PatternRow[]): readonly PatternRow[] {
  return [...new Set(rows)].sort((left, right) => left.id - right.id);
}

function* getSuccessors(search: Search, state: State): Iterable<State> {
  const column = state.columns.first;
  const query = state.query.first;
  if (column === undefined || query === undefined) return;
  const { spaces } = search;
  const firstColumnSpaces = state.rows.map((row) => row.first?.space ?? spaces.any);
  const splitStrings = destructuresAnyString([...firstColumnSpaces, query.space]);
  const split = splitRows(search, state, splitStrings);
  const queryCases = splitByConstructor(spaces, query.space, splitStrings);
  const rest = column.rest;
  for (const plan of planCases(search, column.column.type, { split, queryCases })) {
    if (plan.types.some((type) => !search.mayBeInhabited(type))) continue;
    const rows = split.getRows(plan.key, plan.types.length);
    for (const parts of plan.queries) {
      yield {
        columns: search.push(plan.types, rest),
        rows,
        query: prependColumns(spaces, parts, query.rest),
        parent: { state, choice: { tag: "case", key: plan.key, arity: plan.types.length } },
      };
    }
  }
  const other = queryCases.matchesOthers
    ? findUnmentionedCase(search, column.column.type, split)
    : undefined;
  if (other === undefined) return;
  const choice: Choice = { tag: "finished", space: other };
  yield { columns: rest, rows: split.others, query: query.rest, parent: { state, choice } };
}

type Split = {
  readonly mentioned: ReadonlyMap<string, CaseKey>;
  /** The rows that do not constrain the first column, with that column removed. */
  readonly others: readonly PatternRow[];
  readonly getRows: (key: CaseKey, arity: number) => readonly PatternRow[];
};

function splitRows({ spaces }: Search, state: State, splitStrings: boolean): Split {
  const mentioned = new Map<string, CaseKey>();
  const byCase = new Map<string, PatternRow[]>();
  const others: PatternRow[] = [];
  for (const { first } of state.rows) {
    if (first === undefined) continue;
    const cases = splitByConstructor(spaces, first.space, splitStrings);
    if (cases.matchesOthers) others.push(first.rest);
    for (const [text, { key, fieldVectors }] of cases.byKey) {
      mentioned.set(text, key);
      const rows = byCase.get(text) ?? [];
      for (const part of fieldVectors) rows.push(prependColumns(spaces, part, first.rest));
      byCase.set(text, rows);
    }
  }
  const getRows = (key: CaseKey, arity: number): readonly PatternRow[] => {
    const wildcards = Array.from({ length: arity }, () => spaces.any);
    const wildcardRows = others.map((rest) => prependColumns(spaces, wildcards, rest));
    return dedupeRows([...(byCase.get(key.text) ?? []), ...wildcardRows]);
  };
  return { mentioned, others: dedupeRows(others), getRows };
}

type CasePlan = {
  readonly key: CaseKey;
  readonly types: readonly (Type | undefined)[];
  /** The field vectors that the query matches for this case. */
  readonly queries: readonly (readonly PatternSpace[])[];
};

/** Yields the cases that must be looked at one by one: those that the query or a row mentions. */
function* planCases(
  search: Search,
  type: Type | undefined,
  { split, queryCases }: { readonly split: Split; readonly queryCases: ConstructorSplit },
): Iterable<CasePlan> {
  for (const { key, fieldVectors } of queryCases.byKey.values()) {
    const [firstParts] = fieldVectors;
    if (firstParts === undefined) continue;
    yield {
      key,
      types: getFieldTypesForCase(search, type, key) ?? firstParts.map(() => undefined),
      queries: fieldVectors,
    };
  }
  if (!queryCases.matchesOthers) return;
  const keys = [...split.mentioned.values()].flatMap((key) => getSequenceCases(key) ?? [key]);
  for (const key of new Map(keys.map((it) => [it.text, it])).values()) {
    const types = getFieldTypesForCase(search, type, key);
    if (types === undefined) continue;
    yield { key, types, queries: [types.map(() => search.spaces.any)] };
  }
}

function getFieldTypesForCase(
  { declared }: Search,
  type: Type | undefined,
  key: CaseKey,
): readonly (Type | undefined)[] | undefined {
  switch (key.head.tag) {
    case "literal":
    case "empty-string":
      return [];
    case "character":
      return [charType, stringType];
    case "constructor": {
      const declaration = declared.constructor(key.head.ref);
      if (declaration === undefined) return undefined;
      const data = type === undefined ? undefined : asDataType(declared, type);
      if (data?.declaration !== declaration.type)
        return declaration.variant.fields.map(() => undefined);
      return getFieldTypes(data, declaration.variant);
    }
  }
}

/**
 * Returns a case that no row mentions, if there is one, to represent all such cases. Lists and strings are skipped,
 * because `planCases` yields both of their cases once either is mentioned.
 */
function findUnmentionedCase(
  search: Search,
  type: Type | undefined,
  split: Split,
): PatternSpace | undefined {
  const { any, create } = search.spaces;
  const [first] = split.mentioned.values();
  if (first === undefined) return any;
  if (first.head.tag === "literal") return any;
  if (first.head.tag !== "constructor") return undefined;
  const declaration = search.declared.constructor(first.head.ref)?.type;
  const constructors = getConstructors(declaration);
  if (declaration === undefined || constructors === undefined) return any;
  for (const variant of constructors) {
    const key = constructorKey({ package: declaration.package, name: variant.name });
    if (split.mentioned.has(key.text) || isSequenceCase(key)) continue;
    const types = getFieldTypesForCase(search, type, key) ?? [];
    if (types.some((it) => !search.mayBeInhabited(it))) continue;
    return create.case(key, createWildcardFields(search.spaces, variant));
  }
  return undefined;
}

function createWildcardFields(
  spaces: SpaceFactory,
  variant: ConstructorDeclaration,
): readonly PatternSpace[] {
  return variant.fields.map(() => spaces.any);
}

/** Returns the space that the choices up to this state describe. */
function reconstructSpace(spaces: SpaceFactory, state: State): PatternSpace {
  const stack: PatternSpace[] = [];
  for (let row: PatternRow = state.query; row.first !== undefined; row = row.first.rest) {
    stack.push(row.first.space);
  }
  stack.reverse();
  for (let parent = state.parent; parent !== undefined; parent = parent.state.parent) {
    const { choice } = parent;
    if (choice.tag === "finished") stack.push(choice.space);
    else stack.push(spaces.create.case(choice.key, popSpaces(stack, choice.arity)));
  }
  const [space] = stack;
  if (space === undefined || stack.length !== 1) {
    throw new Error(`the choices leave ${stack.length} spaces instead of one`);
  }
  return space;
}

/** Pops `count` spaces, last first. */
function popSpaces(stack: PatternSpace[], count: number): readonly PatternSpace[] {
  return stack.splice(stack.length - count, count).reverse();
}
