import { ledgerFiles } from "receipts:database-files";
import type { LedgerProtocol, LedgerResponses } from "../../workers/live-ledger.messages.ts";
import type { DatabaseFiles, LoadedFiles } from "../database/files.ts";
import { type OpenDatabaseOptions, toOpenCallOptions } from "../database/open-options.ts";
import { createWorkerClient, type WorkerClient } from "../widget/worker-client.ts";
import { type LedgerAction, loadActions, MAX_SAVED_ACTIONS, saveActions } from "./actions.ts";

type LedgerClient = WorkerClient<LedgerProtocol>;

/** The time limit for one console statement, after which the database is terminated. */
export const QUERY_TIMEOUT_MS = 10_000;

/** A ledger that runs in this browser tab, with the actions performed on it since it started. */
export type LedgerSession = {
  /** Whether the initial state is byte-identical to the published snapshot. */
  readonly initialState:
    | { readonly tag: "same"; readonly bytes: number }
    | { readonly tag: "different" }
    | { readonly tag: "unknown" };
  /** Whether saved actions failed to replay and were discarded. */
  readonly hasDroppedActions: boolean;
  readonly actions: () => readonly LedgerAction[];
  /** Says why a reload would not restore every action, if it would not. */
  readonly getSaveProblem: () => "blocked" | "limit" | undefined;
  /** Sends a request that changes nothing. */
  readonly send: LedgerClient["send"];
  /** Runs an action, and saves it if it changes the ledger. */
  readonly perform: <Tag extends LedgerAction["tag"]>(
    action: Extract<LedgerAction, { readonly tag: Tag }>,
  ) => Promise<LedgerResponses[Tag]>;
  /** Terminates the database immediately. Pending and later calls reject. */
  readonly interrupt: () => void;
  /** Replays these actions on a new database, and continues with that database. */
  readonly restart: (actions: readonly LedgerAction[]) => Promise<void>;
};

/**
 * Opens the published ledger in a worker and replays this tab's saved actions. `publishedSnapshot` resolves to the
 * text of the published snapshot, or to undefined if it could not be fetched. Rejects with `WorkerCallError`.
 */
export async function openSession(
  publishedSnapshot: Promise<string | undefined>,
  options: OpenDatabaseOptions,
): Promise<LedgerSession> {
  let actions = loadActions();
  let isStored = true;
  const setActions = (next: readonly LedgerAction[]) => {
    actions = next;
    isStored = saveActions(actions);
  };
  let { ledger, files } = await startLedger(ledgerFiles, options);
  const initialState = compareWithPublished(
    await ledger.send({ tag: "snapshot" }),
    await publishedSnapshot,
  );
  let hasDroppedActions = false;
  try {
    for (const action of actions) await ledger.send(action);
    // Saved actions that make the ledger unreadable would otherwise lock the reader out permanently.
    await ledger.send({ tag: "snapshot" });
  } catch (error) {
    if (options.signal.aborted) throw error;
    ledger.end();
    hasDroppedActions = true;
    setActions([]);
    ({ ledger, files } = await startLedger(files, options));
  }
  return {
    initialState,
    hasDroppedActions,
    actions: () => actions,
    getSaveProblem: () => {
      if (!isStored) return actions.length > 0 ? "blocked" : undefined;
      return actions.length > MAX_SAVED_ACTIONS ? "limit" : undefined;
    },
    send: (call, options) => ledger.send(call, options),
    perform: async (action) => {
      const response = await ledger.send(action);
      if (hasChangedLedger(response)) setActions([...actions, action]);
      return response;
    },
    interrupt: () => ledger.end(),
    restart: async (actionsToReplay) => {
      ledger.end();
      setActions(actionsToReplay);
      const silentOptions = { onStage: () => undefined, signal: new AbortController().signal };
      ({ ledger, files } = await startLedger(files, silentOptions));
      for (const action of actions) await ledger.send(action);
    },
  };
}

async function startLedger(
  sourceFiles: DatabaseFiles | LoadedFiles,
  options: OpenDatabaseOptions,
): Promise<{ readonly ledger: LedgerClient; readonly files: LoadedFiles }> {
  const worker = new Worker(new URL("../../workers/live-ledger.worker.ts", import.meta.url), {
    type: "module",
  });
  const ledger = createWorkerClient<LedgerProtocol>(worker, options.signal);
  const files = await ledger.send<"open">(
    { tag: "open", from: sourceFiles },
    toOpenCallOptions(options),
  );
  return { ledger, files };
}

function compareWithPublished(
  snapshot: string,
  publishedSnapshot: string | undefined,
): LedgerSession["initialState"] {
  if (publishedSnapshot === undefined) return { tag: "unknown" };
  if (publishedSnapshot !== snapshot) return { tag: "different" };
  return { tag: "same", bytes: new TextEncoder().encode(snapshot).length };
}

/** An action that is rejected, or a rebuild that corrects nothing, needs no replay and is no step to undo. */
function hasChangedLedger(response: LedgerResponses[LedgerAction["tag"]]): boolean {
  if (!("ok" in response)) return !("report" in response) || response.report.changed.length > 0;
  if (!response.ok) return false;
  return !("value" in response) || response.value.every(({ outcome }) => outcome !== "refused");
}
