import { type CommitOutcome, commitBatch } from "../commit/commit-batch.ts";
import type { BatchEntry } from "../commit/model.ts";
import type { CommitTarget } from "../commit/target.ts";
import { AdmissionError, IdConflictError, LockTimeoutError, nameOperation } from "../error.ts";
import { bisect } from "./bisect.ts";
import { screenBatch } from "./screen-batch.ts";

/**
 * The maximum number of a batch's own operations that are set aside. More than that points to a common cause. Nothing
 * is written then.
 */
const failedOperationsMax = 1000;

export type IsolatedOutcome = CommitOutcome & {
  /** The operations that were left out of the transaction, each with an error that names it. */
  readonly failures: ReadonlyMap<BatchEntry, AdmissionError>;
};

type IsolationOptions = {
  /** The operations from earlier runs. */
  readonly queued: ReadonlySet<BatchEntry>;
  /** Whether to commit nothing if an operation fails. */
  readonly abortOnFailure: boolean;
};

type Search = Pick<IsolationOptions, "queued"> & {
  readonly target: CommitTarget;
  readonly failures: Map<BatchEntry, AdmissionError>;
};

/**
 * Commits a batch in one transaction, without the operations that make it fail. They are found in trial transactions,
 * which are rolled back. Rejects if every operation fails.
 */
export async function commitWithoutFaults(
  target: CommitTarget,
  entries: readonly BatchEntry[],
  { queued, abortOnFailure }: IsolationOptions,
): Promise<IsolatedOutcome> {
  const search: Search = { target, queued, failures: new Map() };
  const { failures } = search;
  for (;;) {
    const remaining = entries.filter((entry) => !failures.has(entry));
    if (remaining.length === 0 && failures.size > 0) throw joinFailures(failures, "");
    let suspects: readonly BatchEntry[] = remaining;
    // If operations are decided one at a time, a trial without the earlier ones would see other rows.
    const onStep = (entry: BatchEntry | undefined): void => {
      suspects = entry === undefined ? remaining : [entry];
    };
    try {
      const outcome = await commitBatch(target, remaining, { onStep });
      const inArrivalOrder = entries.flatMap((entry) => {
        const error = failures.get(entry);
        return error === undefined ? [] : [[entry, error] as const];
      });
      return { ...outcome, failures: new Map(inArrivalOrder) };
    } catch (error) {
      if (!isOperationFault(error) || remaining.length === 0) throw error;
      await screenForFaults(search, suspects, error);
      if (abortOnFailure)
        throw joinFailures(failures, "\nNothing was written, because of --abort-on-failure.");
    }
  }
}

function isOperationFault(error: unknown): error is AdmissionError {
  return (
    error instanceof LockTimeoutError ||
    (error instanceof AdmissionError && error.code === "operation")
  );
}

/** Records the operations that fail both in their places and alone. If there are none, bisects. */
async function screenForFaults(
  search: Search,
  entries: readonly BatchEntry[],
  error: AdmissionError,
): Promise<void> {
  if (entries.length <= 2 || error.id !== undefined || search.target.isDryRun)
    return findFaults(search, entries, error);
  const suspects = await screenBatch(search.target, entries);
  const countBefore = search.failures.size;
  for (const entry of entries.filter(({ request }) => suspects.has(request.id))) {
    const ownError = await runTrial(search, [entry]);
    if (ownError !== undefined) recordFailure(search, entry, ownError);
  }
  if (search.failures.size === countBefore) await findFaults(search, entries, error);
}

/** Records at least one failure among operations that have failed together with `error`. */
async function findFaults(
  search: Search,
  entries: readonly BatchEntry[],
  error: AdmissionError,
): Promise<void> {
  const { faulty, halves } = bisect(entries, ({ request }) => request.id === error.id);
  if (faulty !== undefined) return recordFailure(search, faulty, error);
  const countBefore = search.failures.size;
  for (const half of halves) {
    const halfError = await runTrial(search, half);
    if (halfError !== undefined) await findFaults(search, half, halfError);
  }
  if (search.failures.size > countBefore) return;
  // The operations fail only in combination. The one at fault ends the shortest prefix that fails.
  let [passing, failing, lastError] = [halves[0]?.length ?? 0, entries.length, error];
  while (failing - passing > 1) {
    const length = (passing + failing) >> 1;
    const prefixError = await runTrial(search, entries.slice(0, length));
    if (prefixError === undefined) passing = length;
    else [failing, lastError] = [length, prefixError];
  }
  const last = entries[passing];
  if (last !== undefined) recordFailure(search, last, lastError);
}

async function runTrial(
  { target }: Search,
  entries: readonly BatchEntry[],
): Promise<AdmissionError | undefined> {
  try {
    await commitBatch(target, entries, { isTrial: true });
    return undefined;
  } catch (error) {
    if (isOperationFault(error)) return error;
    throw error;
  }
}

function recordFailure(
  { queued, failures }: Search,
  entry: BatchEntry,
  error: AdmissionError,
): void {
  // A reused id suggests the wrong batch file, so none of the file is applied.
  if (error instanceof IdConflictError && !queued.has(entry)) throw error;
  failures.set(entry, nameOperation(error, entry.request.id));
  if (failures.size > failedOperationsMax + queued.size) {
    const summary = `\nMore than ${failedOperationsMax} operations failed, so nothing was written.`;
    throw joinFailures(failures, summary);
  }
}

function joinFailures(failures: Search["failures"], summary: string): AdmissionError {
  const messages = Array.from(failures.values(), ({ message }) => message);
  return new AdmissionError("operation", `${messages.join("\n")}${summary}`);
}
