import { ledgerFiles } from "receipts:database-files";
import type { LedgerAnswers, LedgerProtocol } from "../../workers/live-ledger.messages.ts";
import type { DatabaseFiles, LoadedFiles } from "../database/files.ts";
import { type Opening, openingOptions } from "../database/opening.ts";
import { clientOf, type WorkerClient } from "../widget/ask-worker.ts";
import { ACTIONS_MAX, type Action, keepActions, keptActions } from "./actions.ts";

type Ledger = WorkerClient<LedgerProtocol>;

/** How long one statement of the console may take. Then its database is ended. */
export const QUERY_MAX_MS = 10_000;

/** A ledger in this tab, with what was done to it since it started. */
export type Session = {
  /** Whether it began with the bytes that were deployed. */
  readonly start:
    | { readonly tag: "same"; readonly bytes: number }
    | { readonly tag: "other" }
    | { readonly tag: "unknown" };
  /** Whether saved actions failed to replay and were discarded. */
  readonly dropped: boolean;
  readonly actions: () => readonly Action[];
  /** Asks without changing anything. */
  readonly ask: Ledger["ask"];
  /** Runs an action, and saves it if it succeeds. */
  readonly perform: <Tag extends Action["tag"]>(
    action: Extract<Action, { readonly tag: Tag }>,
  ) => Promise<LedgerAnswers[Tag]>;
  /** Ends the database at once. Pending and later calls reject. */
  readonly interrupt: () => void;
  /** Repeats these steps on a new database, and goes on from there. */
  readonly restart: (actions: readonly Action[]) => Promise<void>;
};

/**
 * Opens the published ledger in a worker and replays this tab's saved actions. `deployed` is the published
 * book, if it could be fetched. Rejects with `NoAnswer`.
 */
export async function openSession(
  deployed: Promise<string | undefined>,
  opening: Opening,
): Promise<Session> {
  let actions = keptActions();
  let { ledger, files } = await startLedger(ledgerFiles, opening);
  const start = compared(await ledger.ask({ tag: "book" }), await deployed);
  let dropped = false;
  try {
    for (const action of actions) await ledger.ask(action);
    // Steps after which the ledger cannot be read would lock a reader out for good.
    await ledger.ask({ tag: "book" });
  } catch (problem) {
    if (opening.stopped.aborted) throw problem;
    ledger.end();
    dropped = true;
    actions = [];
    keepActions(actions);
    ({ ledger, files } = await startLedger(files, opening));
  }
  return {
    start,
    dropped,
    actions: () => actions,
    ask: (call, options) => ledger.ask(call, options),
    perform: async (action) => {
      const answer = await ledger.ask(action);
      if (wentWell(answer) && actions.length < ACTIONS_MAX) {
        actions = [...actions, action];
        keepActions(actions);
      }
      return answer;
    },
    interrupt: () => ledger.end(),
    restart: async (repeated) => {
      ledger.end();
      actions = repeated;
      keepActions(actions);
      const quietly = { onStage: () => undefined, stopped: new AbortController().signal };
      ({ ledger, files } = await startLedger(files, quietly));
      for (const action of actions) await ledger.ask(action);
    },
  };
}

async function startLedger(
  from: DatabaseFiles | LoadedFiles,
  opening: Opening,
): Promise<{ readonly ledger: Ledger; readonly files: LoadedFiles }> {
  const worker = new Worker(new URL("../../workers/live-ledger.worker.ts", import.meta.url), {
    type: "module",
  });
  const ledger = clientOf<LedgerProtocol>(worker, opening.stopped);
  const files = await ledger.ask<"open">({ tag: "open", from }, openingOptions(opening));
  return { ledger, files };
}

function compared(book: string, deployed: string | undefined): Session["start"] {
  if (deployed === undefined) return { tag: "unknown" };
  if (deployed !== book) return { tag: "other" };
  return { tag: "same", bytes: new TextEncoder().encode(book).length };
}

/** Returns whether an action was accepted. A refused action changes nothing and needs no replay. */
function wentWell(answer: LedgerAnswers[Action["tag"]]): boolean {
  if (!("ok" in answer)) return true;
  if (!answer.ok) return false;
  return !("value" in answer) || answer.value.every(({ outcome }) => outcome !== "refused");
}
