import type { Race, RaceLevel, RaceStep } from "@receipts/formats/solver/race.ts";
import { isBroken } from "@receipts/formats/solver/race-graph.ts";
import { getNoteText } from "../common/note.ts";
import { withoutViolation } from "../common/violation.ts";
import type { RaceSchema } from "../database/schema.ts";
import type { TableSnapshot } from "../scheduler/database-state.ts";
import { toRaceResponse, toRaceStatement, type VaryingValues } from "../scheduler/varying.ts";
import type { ExplorationResult, StepGraph } from "../search/graph.ts";
import type { ExploredLevel } from "../search/race-level.ts";
import {
  applyStep,
  type CommittedState,
  type MaskingContext,
  toCommittedState,
} from "./committed.ts";
import { listOutcomes } from "./outcomes.ts";
import type { RaceResult, ResultPurpose } from "./race-result.ts";
import { findTouchedRelations, listDeadlocks, withHexadecimalBytes } from "./report-facts.ts";
import { sumInterleavings } from "./verdict.ts";

type ResultHeader = Pick<
  RaceResult,
  "source" | "title" | "transactions" | "rules" | "ignoredTables"
> & { readonly purpose?: ResultPurpose | undefined };

/**
 * Builds the result for the explored levels. Indexes are assigned during a walk of the finished graphs, so the result
 * does not depend on the order in which the interleavings were found. In its keys, `orders` counts interleavings,
 * `broken` counts the failing ones, and `answers` are the server's responses.
 */
export function buildRaceResult(
  {
    schema,
    initial,
  }: {
    readonly schema: Pick<MaskingContext, "tables"> &
      Partial<Pick<RaceSchema, "tablesByRelationName">>;
    readonly initial: TableSnapshot;
  },
  { purpose = "document", ...header }: ResultHeader,
  exploredLevels: readonly (ExploredLevel & { readonly level: RaceLevel["level"] })[],
  varying: VaryingValues,
): RaceResult {
  const { lists, addGraph } = createGraphWriter(
    initial,
    { tables: schema.tables, varying },
    purpose,
  );
  const buildPass = ({ graph, undecided, preemptions }: ExplorationResult) => {
    const start = addGraph(graph);
    const outcomes = listOutcomes(graph);
    const toCount = (count: bigint | string) => (undecided === undefined ? String(count) : null);
    return {
      orders: toCount(sumInterleavings(outcomes)),
      broken: toCount(sumInterleavings(outcomes.filter(isBroken))),
      undecided: undecided?.message ?? null,
      undecidedCode: undecided?.code,
      ...(preemptions === undefined ? {} : { preemptions }),
      outcomes: outcomes.map((outcome) => {
        const deadlocks = listDeadlocks(graph, outcome.clearest, schema.tablesByRelationName);
        return {
          ...outcome,
          orders: toCount(outcome.orders),
          ...(deadlocks.length > 0 && { deadlocks }),
        };
      }),
      start,
    };
  };
  const levels = exploredLevels.map(({ level, overlap, notes = [], ...pass }) => ({
    level,
    ...buildPass(pass),
    ...(overlap === undefined ? {} : { overlap: buildPass(overlap) }),
    ...(notes.length === 0 ? {} : { notes: notes.map(getNoteText) }),
    codedNotes: notes.filter((note) => typeof note !== "string"),
  }));
  const graphs = exploredLevels.flatMap(({ graph, overlap }) =>
    overlap ? [graph, overlap.graph] : [graph],
  );
  const touched = purpose === "message" ? findTouchedRelations(graphs) : undefined;
  const tables = schema.tables.map(({ oid, name, columns, numbers, primaryKey }) => ({
    name,
    columns: [...columns],
    primaryKey: primaryKey.map((number) => numbers.indexOf(number)),
    ...(touched?.has(oid) === false && { isUntouched: true as const }),
  }));
  return { schema: "yichus.race/1", ...header, levels, tables, ...lists };
}

/** Creates the lists that the passes of a result share. `addGraph` extends them, and returns the first node's index. */
function createGraphWriter(
  initial: TableSnapshot,
  masking: MaskingContext,
  purpose: ResultPurpose,
) {
  const { varying } = masking;
  const statements = createInternTable<Race["statements"][number]>();
  const answers = createInternTable<Race["answers"][number]>();
  const contents = createInternTable<Race["contents"][number]>();
  const committed = createInternTable<Race["committed"][number]>();
  const nodes = createInternTable<Race["nodes"][number]>();
  // Most steps leave most tables unchanged, so their rows are the same objects.
  const addRows = memoize((rows: CommittedState[number]) =>
    contents.intern(rows.map((row) => [...row])),
  );
  const addState = memoize((state: CommittedState) =>
    committed.intern(state.map((rows) => addRows(rows))),
  );
  // Every path to a node leads to the same state.
  const addNode = memoize((node: StepGraph, state: CommittedState): number => {
    const steps = node.steps.map(({ step, next }): RaceStep => {
      const { participantIndex, statement, responses } = step;
      const nextState = applyStep(state, step, masking);
      const parameters =
        purpose === "message"
          ? statement.parameters.map(withHexadecimalBytes)
          : statement.parameters;
      return [
        participantIndex,
        statements.intern(toRaceStatement({ ...statement, parameters }, varying)),
        answers.intern(
          responses.map(([index, response, text = statement.text]) => [
            index,
            toRaceResponse(text, response, varying),
          ]),
        ),
        addState(nextState),
        addNode(next, nextState),
      ];
    });
    return nodes.intern(node.end === undefined ? steps : withoutViolation(node.end));
  });
  const initialState = toCommittedState(initial, masking);
  return {
    lists: {
      contents: contents.items,
      committed: committed.items,
      initial: addState(initialState),
      statements: statements.items,
      answers: answers.items,
      nodes: nodes.items,
    },
    addGraph: (graph: StepGraph) => addNode(graph, initialState),
  };
}

/** Creates a list that stores equal items once. `intern` returns an item's index. */
function createInternTable<Item>() {
  const items: Item[] = [];
  const addOnce = memoize((_: string, item: Item) => items.push(item) - 1);
  return { items, intern: (item: Item) => addOnce(JSON.stringify(item), item) };
}

/** Memoizes a function by the identity of its first argument. */
function memoize<Key, Rest extends unknown[]>(
  compute: (key: Key, ...rest: Rest) => number,
): (key: Key, ...rest: Rest) => number {
  const cache = new Map<Key, number>();
  return (key, ...rest) => {
    const index = cache.get(key) ?? compute(key, ...rest);
    cache.set(key, index);
    return index;
  };
}
