import type { CommittedTable, ResolvedStep } from "@receipts/formats/solver/race-graph.ts";
import { type OutboxDesign, readWrites, type Write } from "./outbox-writes.ts";

/** The runs that are shown with the outbox panel. */
export const outboxDesigns: ReadonlyMap<string, OutboxDesign> = new Map([
  ["race/relay-by-number", { hasWatermark: false, hasBill: false }],
  ["race/relay-by-xid", { hasWatermark: true, hasBill: false }],
  ["race/relay-below-watermark", { hasWatermark: true, hasBill: true }],
  ["race/relay-lock-first", { hasWatermark: true, hasBill: true }],
  ["race/relay-by-position", { hasWatermark: true, hasBill: true, hasPosition: true }],
]);

type RowStatus = "empty" | "uncommitted" | "held" | "ready" | "delivered" | "skipped";

export type OutboxRow = Write & { readonly status: RowStatus };

export type OutboxState = {
  /** In the relay's order. */
  readonly rows: readonly OutboxRow[];
  /** The committed rows, in commit order. */
  readonly commits: readonly OutboxRow[];
  readonly delivered: readonly OutboxRow[];
  readonly nextPoll: readonly OutboxRow[];
  /** The number of rows up to and including the last delivered one. */
  readonly cursor: number;
  /** The lowest running ID, or else the next ID. Infinite for a relay without a watermark. */
  readonly watermark: number;
  /** The highest ID that has ended, or 0. */
  readonly ended: number;
  /** The row that the cursor has passed, or the edit that will be delivered before an earlier one. */
  readonly faultyRow: OutboxRow | undefined;
};

/** Derives the outbox after some steps from PostgreSQL's recorded responses and the committed tables. */
export function getOutboxState(steps: readonly ResolvedStep[], design: OutboxDesign): OutboxState {
  const { hasWatermark, hasBill } = design;
  const { writes, committers, ids, ended } = readWrites(steps, design);
  const sorted = writes.toSorted(compareWrites);
  const tables = steps.at(-1)?.committed ?? [];
  const deliveredValues = readColumn(tables, "delivered", hasBill ? "amount" : "seq");
  const cursor = sorted.findLastIndex(({ value }) => deliveredValues.includes(value)) + 1;
  const oldestRunning = writes.find(({ writer }) => !committers.includes(writer));
  const watermark = hasWatermark ? (oldestRunning?.id ?? ids.size + 1) : Infinity;
  const getStatus = (write: Write, index: number): RowStatus => {
    if (write.value === "") return "empty";
    if (!committers.includes(write.writer)) return "uncommitted";
    if (deliveredValues.includes(write.value)) return "delivered";
    if (index < cursor) return "skipped";
    return getSortKey(write) < watermark ? "ready" : "held";
  };
  const rows = sorted.map((write, index) => ({ ...write, status: getStatus(write, index) }));
  const commits = committers.flatMap((writer) => rows.filter((row) => row.writer === writer));
  return {
    rows,
    commits,
    delivered: rows.filter(({ status }) => status === "delivered"),
    nextPoll: rows.filter(({ status }) => status === "ready"),
    cursor,
    watermark,
    ended,
    faultyRow: hasBill
      ? commits.find((row, index) => rows.indexOf(row) < index)
      : rows.slice(0, cursor).find(({ status }) => status !== "delivered"),
  };
}

/** Returns the number that the relay sorts by. Until an event has a position, its writer's ID is the lowest possible. */
export function getSortKey({ id, place }: Write): number {
  return place?.position ?? id;
}

/** Returns a column's values, or none if there is no such table. */
export function readColumn(
  tables: readonly CommittedTable[],
  tableName: string,
  column: string,
): readonly string[] {
  const table = tables.find(({ name }) => name === tableName);
  return table?.rows.map((row) => String(row[table.columns.indexOf(column)])) ?? [];
}

function compareWrites(first: Write, second: Write): number {
  const getSeq = ({ place }: Write) => place?.seq ?? Infinity;
  return getSortKey(first) - getSortKey(second) || getSeq(first) - getSeq(second);
}
