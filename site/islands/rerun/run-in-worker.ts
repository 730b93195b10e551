import type { CommandRequest, Finished } from "@receipts/command-line/run-over-files.ts";
import type { CommandProtocol } from "../../workers/messages.ts";
import { type CallOptions, clientOf } from "../widget/ask-worker.ts";
import type { RerunPlan } from "./rerun-plan.ts";

/** Runs one command in a new worker, then ends the worker. Rejects with `NoAnswer`. */
export function runInWorker(
  program: RerunPlan["worker"],
  request: CommandRequest,
  options: CallOptions<string> & { readonly stopped: AbortSignal },
): Promise<Finished> {
  const worker =
    program === "ledger"
      ? new Worker(new URL("../../workers/ledger.worker.ts", import.meta.url), { type: "module" })
      : new Worker(new URL("../../workers/solver.worker.ts", import.meta.url), { type: "module" });
  const { ask, end } = clientOf<CommandProtocol>(worker, options.stopped);
  return ask<"run">({ tag: "run", ...request }, options).finally(end);
}
