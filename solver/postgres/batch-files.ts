import type { BatchOperation } from "@receipts/formats/solver/batch.ts";
import { type Deferred, decodeDeferred } from "@receipts/formats/solver/deferred.ts";
import { inMessage } from "@receipts/formats/text/message-text.ts";
import type { Submission } from "../admission/admit.ts";
import { otherReader } from "../admission/batch/other-batches.ts";
import type { Layout } from "../admission/layout/layout.ts";
import { readQueue } from "../admission/state/queue.ts";
import type { Source } from "../bosatsu/tree/source.ts";
import { FaultError, questionFault, sourcesFault } from "../program/fault.ts";
import { type Entry, entryOf, type Model, storedInput } from "./model.ts";

export type BatchFiles = {
  /** The queued operations, then those of the batch, each as it is written to the next queue. */
  readonly operations: ReadonlyMap<Entry, BatchOperation | Deferred>;
  /** The number of this batch in the queue. */
  readonly batchNumber: number;
};

/**
 * Reads the queue and the batch. Throws a `FaultError` with the location of the first problem. An operation that
 * is in both counts once, because a retried run finds its own deferred operations in the queue.
 */
export function readBatchFiles(
  model: Model,
  { batch, carried }: Pick<Submission, "batch" | "carried">,
  layout: Layout,
): BatchFiles {
  const { program, reader } = model;
  const queue = carried && readQueue(withoutState(carried), undefined, layout);
  const operations = new Map<Entry, BatchOperation | Deferred>();
  const queued = new Map<string, Entry>();
  for (const [at, operation] of queue?.operations.entries() ?? []) {
    const request = reader.read(operation, (pointer, message, hint) =>
      sourcesFault(`${queue?.path}: at /operations/${at}${pointer}: ${message}.`, hint),
    );
    const entry = entryOf(model, request);
    queued.set(operation.id, entry);
    operations.set(entry, operation);
  }
  const contentsOf = (entry: Entry) => `${entry.request.handler} ${storedInput(model, entry)}`;
  const readEach = otherReader(program, batch, { ...layout, requiresIds: true });
  const problem = readEach(batch.text, (operation, faultAt) => {
    const entry = entryOf(model, reader.read(operation, faultAt));
    const twin = queued.get(operation.id);
    if (twin === undefined) operations.set(entry, operation);
    else if (contentsOf(twin) !== contentsOf(entry)) {
      const id = inMessage(operation.id);
      throw faultAt("/id", `the id ${id} belongs to another operation in ${queue?.path}`);
    }
  });
  if (problem === undefined) return { operations, batchNumber: queue?.batchNumber ?? 1 };
  const { position, pointer, message } = problem;
  if (position === undefined) throw questionFault(pointer, message);
  throw new FaultError({ at: { tag: "question text", ...position }, message, hint: undefined });
}

/** Refuses a queue that was used with files, since the database does not know the ids that it admitted. */
function withoutState(queue: Source): Source {
  const decoded = decodeDeferred(queue.text);
  if (!decoded.ok || (decoded.state === undefined && !decoded.history?.admitted.length)) {
    return queue;
  }
  throw sourcesFault(
    `${queue.path}: this queue was written without --database.`,
    "Start a new queue file, and submit the waiting operations as a batch.",
  );
}
