import type { RaceEnd } from "@receipts/formats/solver/race.ts";
import { createNondeterminismReason, type UndecidedReason } from "../../common/undecided.ts";
import { toColumnKey } from "../../database/object-ids.ts";
import type { TableSnapshot } from "../../scheduler/database-state.ts";
import type { StepObservation } from "../../scheduler/executed-step.ts";
import { toPositionKey } from "../../scheduler/varying.ts";
import type { StepGraph } from "../../search/graph.ts";
import { buildRaceResult } from "../build-result.ts";
import type { RaceResult } from "../race-result.ts";

/** Describes a synthetic race. Each call reads a wide table `steps - 1` times and then updates it, as an ORM does. */
export type RaceShape = {
  readonly names: readonly string[];
  readonly steps: number;
  /** The outcome of the interleavings in which two calls overlap. Serial orders pass. */
  readonly overlapOutcome?: RaceEnd;
  /** Text to insert into every statement and value. */
  readonly injectedText?: string;
};

export const ruleName = "one ticket is sold once";

const columns = [
  "id",
  ...Array.from({ length: 40 }, (_, index) => `customer_facing_attribute_${index}`),
  "updated_at",
  "sold",
];

const table = {
  name: "shop_ticket",
  oid: 1,
  columns,
  numbers: [...columns.keys()],
  primaryKey: [0],
};

/**
 * Returns a race result with these isolation levels. Only the graphs of interleavings are synthetic; the counts are
 * computed by the production code.
 */
function buildRace(
  { names, injectedText }: RaceShape,
  levels: Parameters<typeof buildRaceResult>[2],
): RaceResult {
  const resultHeader = {
    source: { path: injectedText ?? "shop.json", sha256: "0".repeat(64) },
    title: injectedText ?? "selling the last ticket",
    transactions: [...names],
    rules: [
      { name: injectedText ?? ruleName, sql: injectedText ?? "select sold <= 1 from shop_ticket" },
    ],
  };
  const statements = [false, true].map(
    (isLast) => buildStatementAndResponse(0, isLast, injectedText).statement,
  );
  const varying = {
    columns: new Set([toColumnKey(table.oid, columns.indexOf("updated_at"))]),
    positions: new Set(statements.map(({ text }) => toPositionKey(text, "parameter", 1))),
  };
  const database = { schema: { tables: [table] }, initial: buildState(0, injectedText) };
  return buildRaceResult(database, resultHeader, levels, varying);
}

/**
 * Returns the graph of all interleavings. If `prefix` is given, the graph contains only the interleavings whose first
 * steps are taken by those participants.
 */
function buildTree(shape: RaceShape, prefix: readonly number[] = []): StepGraph {
  const { names, steps, overlapOutcome, injectedText } = shape;
  const passingEnd: RaceEnd = { broken: [], ends: names.map(() => "ok") };
  const cache = new Map<string, StepGraph>();
  const getNode = (stepCounts: readonly number[], hasOverlap: boolean): StepGraph => {
    const key = `${stepCounts} ${hasOverlap}`;
    const node = cache.get(key) ?? buildNode(stepCounts, hasOverlap);
    cache.set(key, node);
    return node;
  };
  const buildNode = (stepCounts: readonly number[], hasOverlap: boolean): StepGraph => {
    const forcedParticipant = prefix[stepCounts.reduce((sum, count) => sum + count)];
    const edges = stepCounts.flatMap((count, participantIndex) => {
      if (count === steps || (forcedParticipant ?? participantIndex) !== participantIndex)
        return [];
      const nextStepCounts = stepCounts.with(participantIndex, count + 1);
      const getState = (counts: readonly number[]) =>
        buildState(counts.filter((stepCount) => stepCount === steps).length, injectedText);
      const committed = { before: getState(stepCounts), after: getState(nextStepCounts) };
      const overlapsOther = stepCounts.some(
        (stepCount, other) => other !== participantIndex && stepCount > 0 && stepCount < steps,
      );
      const step = {
        participantIndex,
        enabled: [],
        // A result uses no other part of an observation.
        observation: { committed } as StepObservation,
        ...buildStatementAndResponse(participantIndex, count + 1 === steps, injectedText),
      };
      return [{ step, next: getNode(nextStepCounts, hasOverlap || overlapsOther) }];
    });
    const end = hasOverlap ? (overlapOutcome ?? passingEnd) : passingEnd;
    return { steps: edges, end: edges.length === 0 ? end : undefined };
  };
  return getNode(
    names.map(() => 0),
    false,
  );
}

function buildStatementAndResponse(participantIndex: number, isLast: boolean, injectedText = "") {
  const columnList = columns.map((column) => `"shop_ticket"."${column}"`).join(", ");
  const sql = isLast
    ? `UPDATE "shop_ticket" SET "sold" = "sold" + 1, "updated_at" = $2 WHERE "id" = $1`
    : `SELECT ${columnList} FROM "shop_ticket" WHERE "id" = $1 AND "updated_at" < $2`;
  const response = isLast
    ? { done: "UPDATE 1", columns: undefined, rows: [] }
    : {
        done: "SELECT 1",
        columns: columns.map((name, number) => ({ name, table: table.oid, number })),
        rows: [buildRow(0, injectedText)],
      };
  const parameters = [`1${injectedText}`, "now"];
  return {
    statement: { begin: undefined, text: `${sql}${injectedText}`, parameters },
    responses: [[participantIndex, response] as const],
  };
}

function buildState(sold: number, injectedText = ""): TableSnapshot {
  return [[buildRow(sold, injectedText)]];
}

function buildRow(sold: number, injectedText: string) {
  const attributes = columns
    .slice(1, -2)
    .map((_, index) => (index % 5 === 4 ? null : `value ${index}`));
  return [`1${injectedText}`, ...attributes, "now", String(sold)];
}

/** Returns a result with all interleavings at read committed. */
export function buildDecidedRace(shape: RaceShape): RaceResult {
  return buildRace(shape, [{ level: "read committed", ...completePass(shape) }]);
}

function completePass(shape: RaceShape) {
  return { graph: buildTree(shape), undecided: undefined, runs: 0 };
}

const safeShape: RaceShape = { names: ["ana", "ben"], steps: 2 };
const racyShape: RaceShape = {
  ...safeShape,
  overlapOutcome: { broken: [0], ends: ["ok", "HTTP 500"] },
};
const buildUndecidedRace = (shape: RaceShape, undecided: UndecidedReason, graph: StepGraph) =>
  buildRace(shape, [
    { level: "read committed", graph, runs: 0, undecided, notes: ["A poller was not raced."] },
  ]);

/** One sample result for each kind of verdict. */
export const sampleResults = {
  passing: buildDecidedRace(safeShape),
  broken: buildDecidedRace(racyShape),
  overlap: buildRace(safeShape, [
    { level: "read committed", ...completePass(safeShape), overlap: completePass(racyShape) },
  ]),
  brokenAtSecondLevel: buildRace(safeShape, [
    { level: "read committed", ...completePass(safeShape) },
    { level: "repeatable read", ...completePass(racyShape) },
  ]),
  blocked: buildDecidedRace({
    ...safeShape,
    overlapOutcome: { broken: [], ends: ["ok", "waits"] },
  }),
  deadlock: buildDecidedRace({
    ...safeShape,
    overlapOutcome: { broken: [], ends: ["ok", "40P01"] },
  }),
  stoppedAtFirstViolation: buildUndecidedRace(
    racyShape,
    { code: "first_violation", message: "stopped at the first violation" },
    buildTree(racyShape, [0]),
  ),
  undecided: buildUndecidedRace(
    safeShape,
    { code: "run_limit", message: "more than 1 run" },
    buildTree(safeShape, [0, 0, 1, 1]),
  ),
  nondeterministic: buildUndecidedRace(
    racyShape,
    createNondeterminismReason("ana", "its SQL differs"),
    buildTree(racyShape, [0, 1]),
  ),
  empty: buildUndecidedRace(
    safeShape,
    { code: "background_write", message: "the application polls" },
    { steps: [], end: undefined },
  ),
  overlapUndecided: buildRace(safeShape, [
    {
      level: "read committed",
      ...completePass(safeShape),
      overlap: {
        graph: buildTree(safeShape, [0, 0]),
        runs: 0,
        undecided: { code: "step_limit", message: "more than 9 steps" },
      },
    },
  ]),
};
