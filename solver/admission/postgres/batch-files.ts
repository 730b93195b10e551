import type { BatchOperation } from "@receipts/formats/solver/batch.ts";
import { type DeferredOperation, decodeDeferred } from "@receipts/formats/solver/deferred.ts";
import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import type { Source } from "../../bosatsu/tree/source.ts";
import { createInputError, createPointerError, InputError } from "../../program/input-error.ts";
import type { AdmissionSubmission } from "../admit.ts";
import { createBatchReader } from "../batch/batch-formats.ts";
import type { FileLayout } from "../layout/layout.ts";
import { readQueue } from "../state/queue.ts";
import {
  type BatchEntry,
  createBatchEntry,
  getStoredInput,
  type TableModel,
} from "./commit/model.ts";
import { normalizeKeys } from "./commit/normalize-keys.ts";
import type { BalanceTable } from "./table/table.ts";

export type BatchFiles = {
  /** The queued operations followed by those of the batch, each in the form in which it is written to the next queue. */
  readonly operations: ReadonlyMap<BatchEntry, BatchOperation | DeferredOperation>;
  /** The operations that come from the queue. */
  readonly queued: ReadonlySet<BatchEntry>;
  /** The sequence number of this batch among those that have used the queue file. */
  readonly batchNumber: number;
};

/**
 * Reads the queue of deferred operations and the batch. Throws an error with the location of the first problem. An
 * operation that is in both files is included once, because a retried run finds its own deferred operations in the
 * queue.
 */
export function readBatchFiles(
  model: TableModel,
  { batch, carried }: Pick<AdmissionSubmission, "batch" | "carried">,
  layout: FileLayout,
  keyColumns: BalanceTable["keyColumns"] = [],
): BatchFiles {
  const { program, reader } = model;
  const readEntry = (...[operation, createError]: Parameters<typeof reader.read>) =>
    createBatchEntry(
      model,
      normalizeKeys(model, keyColumns, reader.read(operation, createError), createError),
    );
  const queue = carried && readQueue(requireDatabaseQueue(carried), undefined, layout);
  const operations = new Map<BatchEntry, BatchOperation | DeferredOperation>();
  const queued = new Map<string, BatchEntry>();
  for (const [index, operation] of queue?.operations.entries() ?? []) {
    const entry = readEntry(operation, (pointer, message, hint) =>
      createInputError(`${queue?.path}: at /operations/${index}${pointer}: ${message}.`, hint),
    );
    queued.set(operation.id, entry);
    operations.set(entry, operation);
  }
  const serializeContents = (entry: BatchEntry) =>
    `${entry.request.handler} ${getStoredInput(model, entry)}`;
  const readOperations = createBatchReader(program, batch, { ...layout, requiresIds: true });
  const problem = readOperations(batch.text, (operation, createError) => {
    const entry = readEntry(operation, createError);
    const queuedEntry = queued.get(operation.id);
    if (queuedEntry === undefined) operations.set(entry, operation);
    else if (serializeContents(queuedEntry) !== serializeContents(entry)) {
      const id = quoteInput(operation.id);
      throw createError("/id", `the id ${id} belongs to another operation in ${queue?.path}`);
    }
  });
  if (problem === undefined)
    return { operations, queued: new Set(queued.values()), batchNumber: queue?.batchNumber ?? 1 };
  const { position, pointer, message } = problem;
  if (position === undefined) throw createPointerError(pointer, message);
  throw new InputError({ origin: { tag: "input text", ...position }, message, hint: undefined });
}

/**
 * Throws if the queue was used with state files instead of a database, because the database has no record of the ids
 * that those runs admitted.
 */
function requireDatabaseQueue(queue: Source): Source {
  const decoded = decodeDeferred(queue.text);
  if (
    !decoded.ok ||
    (decoded.value.state === undefined && !decoded.value.history?.admitted.length)
  ) {
    return queue;
  }
  throw createInputError(
    `${queue.path}: this queue was written without --database.`,
    "Start a new queue file, and submit the waiting operations as a batch.",
  );
}
