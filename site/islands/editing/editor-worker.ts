import type { EditorProtocol } from "../../workers/editor-messages.ts";
import { createRestartingClient, type WorkerClient } from "../widget/worker-client.ts";

/** A client of the worker that runs the solver for an editor. */
export type EditorWorker = Pick<WorkerClient<EditorProtocol>, "send" | "end">;

/** Returns a client that starts its worker on the first call, and again after the worker has ended. */
export function createEditorWorker(): EditorWorker {
  return createRestartingClient<EditorProtocol>(
    () =>
      new Worker(new URL("../../workers/editor.worker.ts", import.meta.url), { type: "module" }),
  );
}
