import type { RaceStatement, RaceValue } from "@receipts/formats/solver/race.ts";
import { diffRows, subtractRows } from "../common/row-diff.ts";
import { toColumnKey } from "../database/object-ids.ts";
import type { SchemaTable } from "../database/schema.ts";
import { formatParameter } from "../database/session.ts";
import type { TableSnapshot } from "../scheduler/database-state.ts";
import type { ExecutedStep, SentStatement } from "../scheduler/executed-step.ts";
import {
  maskStatementText,
  maskValue,
  toPositionKey,
  toRaceResponse,
  type VaryingValues,
} from "../scheduler/varying.ts";
import type { StepGraph } from "../search/graph.ts";
import type { CommittedState, RaceNode } from "./tree.ts";

/** The tables of a race, and the values to mask because they vary. */
export type MaskingContext = {
  readonly tables: readonly SchemaTable[];
  readonly varying: VaryingValues;
};

const varyingPlaceholder: RaceValue = { varies: true };

/** Returns the tables with their rows sorted and varying values masked. */
export function toCommittedState(
  tables: TableSnapshot,
  { tables: schemaTables, varying }: MaskingContext,
): CommittedState {
  return schemaTables.map((table, index) => maskRows(table, tables[index] ?? [], varying));
}

function maskRows(
  { oid, numbers }: SchemaTable,
  rows: TableSnapshot[number],
  { columns }: VaryingValues,
) {
  const keys = numbers.map((number) => toColumnKey(oid, number));
  return rows
    .map((row) => row.map((value, column) => maskValue(value, columns, keys[column] ?? "")))
    .sort(compareRows);
}

/**
 * Adds the committed table contents to every step of a graph. Each step was observed in only one interleaving, so its
 * row changes are applied to the state of every other interleaving that contains it.
 */
export function buildRaceTree(
  graph: StepGraph,
  initial: CommittedState,
  masking: MaskingContext,
): RaceNode {
  const cache = new Map<StepGraph, RaceNode>();
  const visit = (node: StepGraph, state: CommittedState): RaceNode => {
    const cached = cache.get(node);
    if (cached !== undefined) return cached;
    const steps = node.steps.map(({ step, next }) => {
      const committed = applyStep(state, step, masking);
      const { participantIndex, statement, responses } = step;
      const { text } = statement;
      return {
        step: {
          participantIndex,
          statement: toRaceStatement(statement, masking),
          responses: responses.map(
            ([responderIndex, response]) =>
              [responderIndex, toRaceResponse(text, response, masking.varying)] as const,
          ),
          committed,
        },
        next: visit(next, committed),
      };
    });
    const raceNode = { steps, end: node.end };
    cache.set(node, raceNode);
    return raceNode;
  };
  return visit(graph, initial);
}

function applyStep(
  state: CommittedState,
  { observation }: ExecutedStep,
  masking: MaskingContext,
): CommittedState {
  if (observation?.committed === undefined) return state;
  const { before, after } = observation.committed;
  return state.map((rows, index) => {
    const table = masking.tables[index];
    if (table === undefined || before[index] === after[index]) return rows;
    const { removed, added } = diffRows(
      maskRows(table, before[index] ?? [], masking.varying),
      maskRows(table, after[index] ?? [], masking.varying),
    );
    return [...subtractRows(rows, removed), ...added].sort(compareRows);
  });
}

/** Compares rows by the first value that differs. Numbers sort numerically, and before other values. */
function compareRows(one: readonly RaceValue[], other: readonly RaceValue[]): number {
  for (const [index, value] of one.entries()) {
    const [first, second] = [toSortKey(value), toSortKey(other[index] ?? null)];
    if (first.number !== second.number) return first.number < second.number ? -1 : 1;
    if (first.text !== second.text) return first.text < second.text ? -1 : 1;
  }
  return 0;
}

function toSortKey(value: RaceValue): { readonly number: number; readonly text: string } {
  const text = typeof value === "string" ? value : JSON.stringify(value);
  const isNumber = typeof value === "string" && /^-?\d+(\.\d+)?$/.test(value);
  return { number: isNumber ? Number(value) : Number.POSITIVE_INFINITY, text };
}

function toRaceStatement(
  { begin, text, parameters }: SentStatement,
  { varying }: MaskingContext,
): RaceStatement {
  const values = parameters.map((value, index) =>
    varying.positions.has(toPositionKey(text, "parameter", index))
      ? varyingPlaceholder
      : formatParameter(value),
  );
  return {
    ...(begin === undefined ? {} : { begin }),
    text: maskStatementText(text, varying),
    ...(values.length === 0 ? {} : { parameters: values }),
  };
}
