import type { CommittedTable, ResolvedStep } from "@receipts/formats/solver/race-graph.ts";

/** The design of a race in which two writers each add an event to an outbox, and a relay polls it. */
export type OutboxDesign = {
  /** Whether the relay reads by transaction ID below the watermark, instead of by sequence number. */
  readonly hasWatermark: boolean;
  /** Whether the events are edits of one bill, so that their order matters. */
  readonly hasBill: boolean;
};

/** The runs that are shown with the outbox panel. */
export const outboxDesigns: ReadonlyMap<string, OutboxDesign> = new Map([
  ["race/relay-by-number", { hasWatermark: false, hasBill: false }],
  ["race/relay-by-xid", { hasWatermark: true, hasBill: false }],
  ["race/relay-below-watermark", { hasWatermark: true, hasBill: true }],
  ["race/relay-lock-first", { hasWatermark: true, hasBill: true }],
]);

type RowStatus = "empty" | "uncommitted" | "held" | "ready" | "delivered" | "skipped";

/** A writer's place in the outbox, which its first write decides. */
export type OutboxRow = {
  /** The index of the transaction. */
  readonly writer: number;
  /** The sequence number, or the transaction ID renumbered from 1. */
  readonly id: number;
  /** The event's sequence number or amount. Empty until the event is written. */
  readonly value: string;
  readonly status: RowStatus;
};

export type OutboxState = {
  /** In the relay's order. */
  readonly rows: readonly OutboxRow[];
  /** The committed rows, in commit order. */
  readonly commits: readonly OutboxRow[];
  readonly delivered: readonly OutboxRow[];
  readonly nextPoll: readonly OutboxRow[];
  /** The highest delivered ID, or 0. */
  readonly cursor: number;
  /** The lowest running ID, or else the next ID. Infinite for a relay without a watermark. */
  readonly watermark: number;
  /** The row that the cursor has passed, or the edit that will be delivered before an earlier one. */
  readonly faultyRow: OutboxRow | undefined;
};

/** Derives the outbox after some steps from PostgreSQL's recorded responses and the committed tables. */
export function getOutboxState(
  steps: readonly ResolvedStep[],
  { hasWatermark, hasBill }: OutboxDesign,
): OutboxState {
  const { writes, committers } = readResponses(steps, hasBill);
  const tables = steps.at(-1)?.committed ?? [];
  const deliveredValues = readColumn(tables, "delivered", hasBill ? "amount" : "seq");
  const cursor = writes.findLast(({ value }) => deliveredValues.includes(value))?.id ?? 0;
  const oldestRunning = writes.find(({ writer }) => !committers.includes(writer));
  const watermark = hasWatermark ? (oldestRunning?.id ?? writes.length + 1) : Infinity;
  const getStatus = ({ writer, id, value }: Write): RowStatus => {
    if (value === "") return "empty";
    if (!committers.includes(writer)) return "uncommitted";
    if (deliveredValues.includes(value)) return "delivered";
    if (id <= cursor) return "skipped";
    return id < watermark ? "ready" : "held";
  };
  const rows = writes.map((write) => ({ ...write, status: getStatus(write) }));
  const commits = committers.flatMap((writer) => rows.filter((row) => row.writer === writer));
  return {
    rows,
    commits,
    delivered: rows.filter(({ status }) => status === "delivered"),
    nextPoll: rows.filter(({ status }) => status === "ready"),
    cursor,
    watermark,
    faultyRow: hasBill
      ? commits.find((row, position) => rows.indexOf(row) < position)
      : rows.find(({ id, status }) => id <= cursor && status !== "delivered"),
  };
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

type Write = Omit<OutboxRow, "status">;

/**
 * Reads the writes in ID order, and the writers in commit order. A result has no transaction IDs, because they vary.
 * But the statement that assigns one also returns a number from a sequence, so those numbers are in the same order.
 */
function readResponses(
  steps: readonly ResolvedStep[],
  hasBill: boolean,
): { readonly writes: readonly Write[]; readonly committers: readonly number[] } {
  const responses = steps
    .flatMap((step) => step.responses)
    .flatMap(({ participantIndex: writer, response }) =>
      "done" in response ? [{ writer, ...response }] : [],
    );
  const listReturned = (column: string) =>
    responses
      .filter(({ columns }) => columns?.[0] === column)
      .map(({ writer, rows }) => ({ writer, value: String(rows?.[0]?.[0]) }));
  const events = listReturned(hasBill ? "edit" : "seq");
  return {
    writes: listReturned(hasBill ? "id" : "seq").map(({ writer, value: id }) => ({
      writer,
      id: Number(id),
      value: events.find((event) => event.writer === writer)?.value ?? "",
    })),
    committers: responses.filter(({ done }) => done === "COMMIT").map(({ writer }) => writer),
  };
}
