import { quoteInput } from "@receipts/formats/text/quote-input.ts";
import { IdConflictError } from "../error.ts";
import type { QueryRows, QuerySession } from "../session.ts";
import { formatRecordedInput, isSameInput } from "./applied-inputs.ts";
import { lockAndRead } from "./lock-and-read.ts";
import type { BatchEntry } from "./model.ts";
import { transact } from "./retry.ts";
import { computeScope } from "./scope.ts";
import { type DecidedStep, runSerially, runStep } from "./steps.ts";
import type { CommitTarget } from "./target.ts";
import { waitForRows } from "./wait-for-rows.ts";

export type CommitOutcome = {
  /** The operations that were applied earlier with the same contents. */
  readonly alreadyApplied: ReadonlySet<BatchEntry>;
  /** The operations whose ids were applied earlier with different contents, each with an error message. */
  readonly idConflicts: ReadonlyMap<BatchEntry, string>;
  /** One step with all other operations, or one for each if they were decided one at a time. Never empty. */
  readonly steps: readonly DecidedStep[];
  readonly isCommitted: boolean;
};

type CommitOptions = {
  /** Makes all writes, including those of deferred triggers, and then rolls back. */
  readonly isTrial?: boolean;
  /** Called once the rows are locked. Returns those of the operations that are still wanted. */
  readonly selectEntries?: () => readonly BatchEntry[];
  /** Whether a guarded write of these operations may have committed. */
  readonly isInDoubt?: boolean;
  /** Called before each operation if they are decided one at a time, and with undefined when none is running. */
  readonly onStep?: (entry: BatchEntry | undefined) => void;
};

/**
 * Locks the rows that a batch reads, decides it, adds its deltas and records its ids, all in one transaction.
 * The ids must be distinct. Rejects with an `AdmissionError`, or with the solver's own errors.
 */
export function commitBatch(
  target: CommitTarget,
  entries: readonly BatchEntry[],
  { isTrial = false, selectEntries = () => entries, isInDoubt = false, onStep }: CommitOptions = {},
): Promise<CommitOutcome> {
  const { connection, model } = target;
  const scope = computeScope(model.program, entries);
  /** The keys to read. The set grows when a handler reads a key outside its footprint (its declared keys). */
  const keys = new Set(scope.keys);
  const savepoints = { areNeeded: false };
  const work = async (session: QuerySession, commit: () => Promise<void>) => {
    onStep?.(undefined);
    const { records, isSerial, ...locked } = await waitForRows(
      session,
      target,
      keys,
      (lockWaitMs) => lockAndRead(session, { ...target, lockWaitMs }, entries, keys),
    );
    const { newEntries, ...known } = partitionByAppliedIds(target, selectEntries(), records);
    const transaction = { session, target, keys, savepoints, mustVerify: isTrial || isSerial };
    const newScope =
      newEntries.length === entries.length ? scope : computeScope(model.program, newEntries);
    const steps =
      isSerial && newEntries.length > 1
        ? await runSerially(transaction, newEntries, onStep)
        : [await runStep(transaction, newEntries, { ...locked, scope: newScope })];
    const isCommitted = !isTrial && steps.some(({ isWritten }) => isWritten);
    await (isCommitted ? commit() : session({ text: "rollback" }));
    return { ...known, steps, isCommitted };
  };
  return transact(connection, work, isInDoubt);
}

function partitionByAppliedIds(
  { inputFormat, failsOnIdConflict }: CommitTarget,
  entries: readonly BatchEntry[],
  records: QueryRows,
): Pick<CommitOutcome, "alreadyApplied" | "idConflicts"> & Pick<DecidedStep, "newEntries"> {
  const alreadyApplied = new Set<BatchEntry>();
  const idConflicts = new Map<BatchEntry, string>();
  if (records.length === 0) return { alreadyApplied, idConflicts, newEntries: entries };
  const recordsById = new Map(records.map((record) => [record[0], record]));
  const newEntries: BatchEntry[] = [];
  for (const entry of entries) {
    const { id, handler } = entry.request;
    const [, operation, input] = recordsById.get(id) ?? [];
    if (input === undefined) newEntries.push(entry);
    else if (operation === handler && isSameInput(inputFormat, entry, input ?? "null"))
      alreadyApplied.add(entry);
    else {
      const recorded = formatRecordedInput(inputFormat, operation ?? "", input ?? "null");
      const message = `The id ${quoteInput(id)} was already applied with other contents (${operation} ${recorded}), and is not applied again. Check whether this is a retry of that operation.`;
      if (failsOnIdConflict) throw new IdConflictError(message, id);
      idConflicts.set(entry, message);
    }
  }
  return { alreadyApplied, idConflicts, newEntries };
}
