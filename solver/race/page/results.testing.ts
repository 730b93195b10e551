import type { Race, RaceEnd, RaceValue } from "@receipts/formats/solver/race.ts";
import { raceDocument } from "../result/document.ts";
import type { Committed, LevelFound, RaceNode } from "../result/tree.ts";

/** Calls that each read a wide table `steps - 1` times and then update it, as an ORM does. */
export type Shape = {
  readonly names: readonly string[];
  readonly steps: number;
  /** The end of the orders in which two calls overlap. Serial orders end well. */
  readonly overlapped?: RaceEnd;
  /** A text that is put into every statement and value. */
  readonly text?: string;
};

export const ruleName = "one ticket is sold once";

const columns = [
  "id",
  ...Array.from({ length: 40 }, (_, at) => `customer_facing_attribute_${at}`),
  "updated_at",
  "sold",
];

/** Returns a result with these levels. Only the trees are made up: the solver counts them. */
function resultOf({ names, text }: Shape, levels: readonly LevelFound[]): Race {
  const head = {
    source: { path: text ?? "shop.json", sha256: "0".repeat(64) },
    title: text ?? "selling the last ticket",
    transactions: [...names],
    rules: [{ name: text ?? ruleName, sql: text ?? "select sold <= 1 from shop_ticket" }],
    tables: [{ name: "shop_ticket", columns }],
  };
  return raceDocument(head, stateOf(0, text), levels);
}

/** Returns the graph of all orders. With `only`, it has just the orders that begin with these calls. */
function ordersOf(shape: Shape, only: readonly number[] = []): RaceNode {
  const { names, steps, overlapped, text } = shape;
  const kept: RaceEnd = { broken: [], ends: names.map(() => "ok") };
  const known = new Map<string, RaceNode>();
  const from = (taken: readonly number[], hasOverlap: boolean): RaceNode => {
    const key = `${taken} ${hasOverlap}`;
    const node = known.get(key) ?? nodeAt(taken, hasOverlap);
    known.set(key, node);
    return node;
  };
  const nodeAt = (taken: readonly number[], hasOverlap: boolean): RaceNode => {
    const forced = only[taken.reduce((sum, count) => sum + count)];
    const turns = taken.flatMap((count, who) => {
      if (count === steps || (forced ?? who) !== who) return [];
      const after = taken.with(who, count + 1);
      const committed = stateOf(after.filter((it) => it === steps).length, text);
      const isInside = taken.some((it, other) => other !== who && it > 0 && it < steps);
      const turn = { who, committed, ...exchangeOf(who, count + 1 === steps, text) };
      return [{ turn, next: from(after, hasOverlap || isInside) }];
    });
    const end = hasOverlap ? (overlapped ?? kept) : kept;
    return { turns, end: turns.length === 0 ? end : undefined };
  };
  return from(
    names.map(() => 0),
    false,
  );
}

function exchangeOf(who: number, isLast: boolean, text = "") {
  const list = columns.map((column) => `"shop_ticket"."${column}"`).join(", ");
  const sql = isLast
    ? `UPDATE "shop_ticket" SET "sold" = "sold" + 1, "updated_at" = $2 WHERE "id" = $1`
    : `SELECT ${list} FROM "shop_ticket" WHERE "id" = $1 AND "updated_at" < $2`;
  const answer = isLast
    ? { done: "UPDATE 1" }
    : { done: "SELECT 1", columns, rows: [rowOf(0, text)] };
  const parameters: RaceValue[] = [`1${text}`, { varies: true }];
  return { statement: { text: `${sql}${text}`, parameters }, answers: [[who, answer] as const] };
}

function stateOf(sold: number, text = ""): Committed {
  return [[rowOf(sold, text)]];
}

function rowOf(sold: number, text: string): RaceValue[] {
  const attributes = columns.slice(1, -2).map((_, at) => (at % 5 === 4 ? null : `value ${at}`));
  return [`1${text}`, ...attributes, { varies: true }, String(sold)];
}

/** Returns a result with all orders at read committed. */
export function decided(shape: Shape): Race {
  return resultOf(shape, [
    { level: "read committed", root: ordersOf(shape), undecided: undefined },
  ]);
}

const safe: Shape = { names: ["ana", "ben"], steps: 2 };
const racy: Shape = { ...safe, overlapped: { broken: [0], ends: ["ok", "HTTP 500"] } };
const all = (shape: Shape) => ({ root: ordersOf(shape), undecided: undefined });
const partial = (shape: Shape, undecided: string, root: RaceNode) =>
  resultOf(shape, [
    { level: "read committed", root, undecided, notes: ["A poller was not raced."] },
  ]);

/** A result of each kind. */
export const results = {
  passing: decided(safe),
  broken: decided(racy),
  overlap: resultOf(safe, [{ level: "read committed", ...all(safe), overlap: all(racy) }]),
  later: resultOf(safe, [
    { level: "read committed", ...all(safe) },
    { level: "repeatable read", ...all(racy) },
  ]),
  blocked: decided({ ...safe, overlapped: { broken: [], ends: ["ok", "waits"] } }),
  deadlock: decided({ ...safe, overlapped: { broken: [], ends: ["ok", "40P01"] } }),
  first: partial(racy, "stopped at the first violation", ordersOf(racy, [0])),
  undecided: partial(safe, "more than 1 run", ordersOf(safe, [0, 0, 1, 1])),
  unsteady: partial(racy, "ana is not deterministic: its SQL differs", ordersOf(racy, [0, 1])),
  empty: partial(safe, "the application polls", { turns: [], end: undefined }),
  overlapUndecided: resultOf(safe, [
    {
      level: "read committed",
      ...all(safe),
      overlap: { root: ordersOf(safe, [0, 0]), undecided: "more than 9 runs" },
    },
  ]),
};
