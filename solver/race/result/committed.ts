import type { RaceAnswer, RaceStatement, RaceValue } from "@receipts/formats/solver/race.ts";
import { changesOf, without } from "../explore/changes.ts";
import type { Graph } from "../explore/graph.ts";
import {
  columnKey,
  masked,
  maskedText,
  parameterText,
  placeKey,
  placeOfColumn,
  type Varying,
} from "../explore/varying.ts";
import type { SentStatement, TakenTurn } from "../run/run-order.ts";
import type { Table } from "../run/schema.ts";
import type { SessionAnswer } from "../run/session.ts";
import type { Tables } from "../run/world.ts";
import type { Committed, RaceNode } from "./tree.ts";

/** The tables of a race, and the values to mask because they vary. */
export type Reading = { readonly tables: readonly Table[]; readonly varying: Varying };

const varies: RaceValue = { varies: true };

/** Returns the tables with their rows sorted and varying values masked. */
export function committedOf(tables: Tables, { tables: known, varying }: Reading): Committed {
  return known.map((table, at) => maskedRows(table, tables[at] ?? [], varying));
}

function maskedRows({ oid, numbers }: Table, rows: Tables[number], { columns }: Varying) {
  const keys = numbers.map((number) => columnKey(oid, number));
  return rows
    .map((row) => row.map((value, column) => masked(value, columns, keys[column] ?? "")))
    .sort(compareRows);
}

/**
 * Adds the committed tables to every turn of a graph. A turn was observed in one order only, so its changes to
 * the rows are applied to the state of each order that contains it.
 */
export function treeOf(graph: Graph, initial: Committed, reading: Reading): RaceNode {
  const made = new Map<Graph, RaceNode>();
  const from = (node: Graph, state: Committed): RaceNode => {
    const known = made.get(node);
    if (known !== undefined) return known;
    const turns = node.turns.map(({ turn, next }) => {
      const committed = stateAfter(state, turn, reading);
      const { who, statement, answers } = turn;
      const { text } = statement;
      return {
        turn: {
          who,
          statement: statementOf(statement, reading),
          answers: answers.map(
            ([whose, answer]) => [whose, answerOf(text, answer, reading)] as const,
          ),
          committed,
        },
        next: from(next, committed),
      };
    });
    const written = { turns, end: node.end };
    made.set(node, written);
    return written;
  };
  return from(graph, initial);
}

function stateAfter(state: Committed, { seen }: TakenTurn, reading: Reading): Committed {
  if (seen?.committed === undefined) return state;
  const { before, after } = seen.committed;
  return state.map((rows, at) => {
    const table = reading.tables[at];
    if (table === undefined || before[at] === after[at]) return rows;
    const { removed, added } = changesOf(
      maskedRows(table, before[at] ?? [], reading.varying),
      maskedRows(table, after[at] ?? [], reading.varying),
    );
    return [...without(rows, removed), ...added].sort(compareRows);
  });
}

/** Compares rows by the first value that differs. Numbers sort numerically, and before other values. */
function compareRows(one: readonly RaceValue[], other: readonly RaceValue[]): number {
  for (const [at, value] of one.entries()) {
    const [first, second] = [sortKey(value), sortKey(other[at] ?? null)];
    if (first.number !== second.number) return first.number < second.number ? -1 : 1;
    if (first.text !== second.text) return first.text < second.text ? -1 : 1;
  }
  return 0;
}

function sortKey(value: RaceValue): { readonly number: number; readonly text: string } {
  const text = typeof value === "string" ? value : JSON.stringify(value);
  const isNumber = typeof value === "string" && /^-?\d+(\.\d+)?$/.test(value);
  return { number: isNumber ? Number(value) : Number.POSITIVE_INFINITY, text };
}

function statementOf(
  { begin, text, parameters }: SentStatement,
  { varying }: Reading,
): RaceStatement {
  const values = parameters.map((value, at) =>
    varying.places.has(placeKey(text, "parameter", at)) ? varies : parameterText(value),
  );
  return {
    ...(begin === undefined ? {} : { begin }),
    text: maskedText(text, varying),
    ...(values.length === 0 ? {} : { parameters: values }),
  };
}

/** Returns an answer with varying values masked and no error message, which depends on the server's version. */
export function answerOf(text: string, answer: SessionAnswer, { varying }: Reading): RaceAnswer {
  if ("refused" in answer) {
    const { refused, constraint } = answer;
    return constraint === undefined ? { refused } : { refused, constraint };
  }
  const { done, columns, rows } = answer;
  if (columns === undefined) return { done };
  const places = columns.map((_, at) => placeOfColumn(text, answer, at, varying));
  return {
    done,
    columns: columns.map(({ name }) => name),
    rows: rows.map((row) => places.map((place, at) => masked(row[at] ?? null, ...place))),
  };
}
