import type { ResolvedStep } from "@receipts/formats/solver/race-graph.ts";

/** The design of a race in which two writers each add an event to an outbox, and a relay polls it. */
export type OutboxDesign = {
  /** Whether the relay reads by transaction ID below the watermark, instead of by sequence number. */
  readonly hasWatermark: boolean;
  /** Whether the events are edits of one bill, so that their order matters. */
  readonly hasBill: boolean;
  /** Whether the relay sorts by position and sequence number, instead of by the writer's ID. */
  readonly hasPosition?: boolean;
};

/** A writer's transaction, from its first write on. */
export type Write = {
  /** The index of the transaction. */
  readonly writer: number;
  /** The sequence number, or the transaction ID renumbered from 1. */
  readonly id: number;
  /** The event's sequence number or amount. Empty until the event is written. */
  readonly value: string;
  /** The event's position and sequence number, once it is written to an outbox that has positions. */
  readonly place?: { readonly position: number; readonly seq: number };
  /** The highest ID that had ended when the event got its position, or 0. */
  readonly ended?: number;
};

export type WriteHistory = {
  /** In ID order. */
  readonly writes: readonly Write[];
  /** The writers that have committed, in commit order. */
  readonly committers: readonly number[];
  /** The ID of each transaction that has one. */
  readonly ids: ReadonlyMap<number, number>;
  /** The highest ID that has ended, or 0. */
  readonly ended: number;
};

/**
 * Derives IDs and positions from the order of the responses. A result has no transaction IDs, because they vary. But
 * PostgreSQL assigns them in the order of each transaction's first write, and here that write never waits.
 */
export function readWrites(
  steps: readonly ResolvedStep[],
  { hasBill, hasPosition = false }: OutboxDesign,
): WriteHistory {
  // Within a step, a commit is listed before the statement that it unblocks.
  const responses = steps
    .flatMap((step) => step.responses)
    .flatMap(({ participantIndex: writer, response }) =>
      "done" in response ? [{ writer, ...response }] : [],
    );
  const listReturning = (column: string) =>
    responses.filter(({ columns, rows }) => columns?.[0] === column && rows?.length !== 0);
  const firstWrites = listReturning(hasBill ? "id" : "seq");
  const events = listReturning(hasBill ? "edit" : "seq");
  const commits = responses.filter(({ done }) => done === "COMMIT");
  // A poll that delivers also writes, so it takes an ID and ends at once. Only a position can show that ID.
  const deliveries = hasPosition ? listReturning("amount") : [];
  const ids = new Map(
    responses
      .filter((response) => firstWrites.includes(response) || deliveries.includes(response))
      .map(({ writer }, index) => [writer, index + 1]),
  );
  const getId = ({ writer }: { readonly writer: number }) => ids.get(writer) ?? 0;
  const getEndedBefore = (at: number) =>
    Math.max(
      0,
      ...[...commits, ...deliveries].filter((end) => responses.indexOf(end) < at).map(getId),
    );
  const writes = firstWrites.map(({ writer }): Write => {
    const event = events.find((candidate) => candidate.writer === writer);
    const write = { writer, id: getId({ writer }), value: String(event?.rows?.[0]?.[0] ?? "") };
    if (event === undefined || !hasPosition) return write;
    const ended = getEndedBefore(responses.indexOf(event));
    const position = Math.max(write.id, ended);
    return { ...write, ended, place: { position, seq: events.indexOf(event) + 1 } };
  });
  return {
    writes,
    committers: commits.map(({ writer }) => writer),
    ids,
    ended: getEndedBefore(Infinity),
  };
}
