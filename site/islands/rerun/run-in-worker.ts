import type { CommandRequest, Finished } from "@receipts/command-line/run-over-files.ts";
import type { CommandProtocol } from "../../workers/messages.ts";
import { type CallOptions, clientOf, type WorkerClient } from "../widget/ask-worker.ts";
import type { RerunPlan } from "./rerun-plan.ts";

/** Runs one command in a new worker, then ends the worker. Rejects with `NoAnswer`. */
export function runInWorker(
  program: RerunPlan["worker"],
  request: CommandRequest,
  options: CallOptions<string> & { readonly stopped: AbortSignal },
): Promise<Finished> {
  const { ask, end } = startWorker(program, options.stopped);
  return ask<"run">({ tag: "run", ...request }, options).finally(end);
}

/**
 * Returns a `runInWorker` for a series of commands, which keeps the solver's worker and its compiled library
 * until a command gets no answer. The ledger gets a new worker each time, which frees its database.
 */
export function seriesOfRuns(): { readonly run: typeof runInWorker; readonly end: () => void } {
  let solver: WorkerClient<CommandProtocol> | undefined;
  const end = () => solver?.end();
  return {
    end,
    run(program, request, options) {
      if (program === "ledger") return runInWorker(program, request, options);
      if (solver === undefined || solver.hasEnded()) solver = startWorker(program, options.stopped);
      return solver.ask<"run">({ tag: "run", ...request }, options).catch((problem: unknown) => {
        end();
        throw problem;
      });
    },
  };
}

function startWorker(
  program: RerunPlan["worker"],
  stopped: AbortSignal,
): WorkerClient<CommandProtocol> {
  const worker =
    program === "ledger"
      ? new Worker(new URL("../../workers/ledger.worker.ts", import.meta.url), { type: "module" })
      : new Worker(new URL("../../workers/solver.worker.ts", import.meta.url), { type: "module" });
  return clientOf<CommandProtocol>(worker, stopped);
}
