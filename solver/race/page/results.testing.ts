import type { Race, RaceEnd, RaceValue } from "@receipts/formats/solver/race.ts";
import { buildRaceDocument } from "../result/document.ts";
import type { CommittedState, LevelResult, RaceNode } from "../result/tree.ts";
import { createNondeterminismReason, type UndecidedReason } from "../undecided.ts";

/** Calls that each read a wide table `steps - 1` times and then update it, as an ORM does. */
export type RaceShape = {
  readonly names: readonly string[];
  readonly steps: number;
  /** The outcome of the interleavings in which two calls overlap. Serial orders pass. */
  readonly overlapped?: RaceEnd;
  /** A text that is put into every statement and value. */
  readonly text?: string;
};

export const ruleName = "one ticket is sold once";

const columns = [
  "id",
  ...Array.from({ length: 40 }, (_, index) => `customer_facing_attribute_${index}`),
  "updated_at",
  "sold",
];

/** Returns a result with these levels. Only the trees are synthetic; the solver computes the counts. */
function buildRace({ names, text }: RaceShape, levels: readonly LevelResult[]): Race {
  const head = {
    source: { path: text ?? "shop.json", sha256: "0".repeat(64) },
    title: text ?? "selling the last ticket",
    transactions: [...names],
    rules: [{ name: text ?? ruleName, sql: text ?? "select sold <= 1 from shop_ticket" }],
    tables: [{ name: "shop_ticket", columns }],
  };
  return buildRaceDocument(head, buildState(0, text), levels);
}

/** Returns the graph of all interleavings. With `prefix`, it has just the interleavings that begin with these calls. */
function buildTree(shape: RaceShape, prefix: readonly number[] = []): RaceNode {
  const { names, steps, overlapped, text } = shape;
  const passingEnd: RaceEnd = { broken: [], ends: names.map(() => "ok") };
  const cache = new Map<string, RaceNode>();
  const getNode = (stepCounts: readonly number[], hasOverlap: boolean): RaceNode => {
    const key = `${stepCounts} ${hasOverlap}`;
    const node = cache.get(key) ?? buildNode(stepCounts, hasOverlap);
    cache.set(key, node);
    return node;
  };
  const buildNode = (stepCounts: readonly number[], hasOverlap: boolean): RaceNode => {
    const forcedParticipant = prefix[stepCounts.reduce((sum, count) => sum + count)];
    const edges = stepCounts.flatMap((count, participantIndex) => {
      if (count === steps || (forcedParticipant ?? participantIndex) !== participantIndex)
        return [];
      const after = stepCounts.with(participantIndex, count + 1);
      const committed = buildState(after.filter((it) => it === steps).length, text);
      const overlapsOther = stepCounts.some(
        (it, other) => other !== participantIndex && it > 0 && it < steps,
      );
      const step = {
        participantIndex,
        committed,
        ...buildExchange(participantIndex, count + 1 === steps, text),
      };
      return [{ step, next: getNode(after, hasOverlap || overlapsOther) }];
    });
    const end = hasOverlap ? (overlapped ?? passingEnd) : passingEnd;
    return { steps: edges, end: edges.length === 0 ? end : undefined };
  };
  return getNode(
    names.map(() => 0),
    false,
  );
}

function buildExchange(participantIndex: number, isLast: boolean, text = "") {
  const list = columns.map((column) => `"shop_ticket"."${column}"`).join(", ");
  const sql = isLast
    ? `UPDATE "shop_ticket" SET "sold" = "sold" + 1, "updated_at" = $2 WHERE "id" = $1`
    : `SELECT ${list} FROM "shop_ticket" WHERE "id" = $1 AND "updated_at" < $2`;
  const answer = isLast
    ? { done: "UPDATE 1" }
    : { done: "SELECT 1", columns, rows: [buildRow(0, text)] };
  const parameters: RaceValue[] = [`1${text}`, { varies: true }];
  return {
    statement: { text: `${sql}${text}`, parameters },
    answers: [[participantIndex, answer] as const],
  };
}

function buildState(sold: number, text = ""): CommittedState {
  return [[buildRow(sold, text)]];
}

function buildRow(sold: number, text: string): RaceValue[] {
  const attributes = columns
    .slice(1, -2)
    .map((_, index) => (index % 5 === 4 ? null : `value ${index}`));
  return [`1${text}`, ...attributes, { varies: true }, String(sold)];
}

/** Returns a result with all interleavings at read committed. */
export function buildDecidedRace(shape: RaceShape): Race {
  return buildRace(shape, [
    { level: "read committed", root: buildTree(shape), undecided: undefined },
  ]);
}

const safeShape: RaceShape = { names: ["ana", "ben"], steps: 2 };
const racyShape: RaceShape = {
  ...safeShape,
  overlapped: { broken: [0], ends: ["ok", "HTTP 500"] },
};
const completePass = (shape: RaceShape) => ({ root: buildTree(shape), undecided: undefined });
const buildUndecidedRace = (shape: RaceShape, undecided: UndecidedReason, root: RaceNode) =>
  buildRace(shape, [
    { level: "read committed", root, undecided, notes: ["A poller was not raced."] },
  ]);

/** One sample result for each kind of verdict. */
export const results = {
  passing: buildDecidedRace(safeShape),
  broken: buildDecidedRace(racyShape),
  overlap: buildRace(safeShape, [
    { level: "read committed", ...completePass(safeShape), overlap: completePass(racyShape) },
  ]),
  later: buildRace(safeShape, [
    { level: "read committed", ...completePass(safeShape) },
    { level: "repeatable read", ...completePass(racyShape) },
  ]),
  blocked: buildDecidedRace({ ...safeShape, overlapped: { broken: [], ends: ["ok", "waits"] } }),
  deadlock: buildDecidedRace({ ...safeShape, overlapped: { broken: [], ends: ["ok", "40P01"] } }),
  first: buildUndecidedRace(
    racyShape,
    { code: "first_violation", message: "stopped at the first violation" },
    buildTree(racyShape, [0]),
  ),
  undecided: buildUndecidedRace(
    safeShape,
    { code: "run_limit", message: "more than 1 run" },
    buildTree(safeShape, [0, 0, 1, 1]),
  ),
  unsteady: buildUndecidedRace(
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
        root: buildTree(safeShape, [0, 0]),
        undecided: { code: "run_limit", message: "more than 9 runs" },
      },
    },
  ]),
};
