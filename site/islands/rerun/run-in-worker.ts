import type { CommandRequest, CommandResult } from "@receipts/command-line/run-in-memory.ts";
import type { CommandProtocol } from "../../workers/command-protocol.ts";
import {
  type CallOptions,
  createWorkerClient,
  type WorkerClient,
} from "../widget/worker-client.ts";
import type { RerunPlan } from "./rerun-plan.ts";

/** Runs one command in a new worker, then terminates the worker. Rejects with `WorkerCallError`. */
export function runInWorker(
  program: RerunPlan["worker"],
  request: CommandRequest,
  options: CallOptions<string> & { readonly signal: AbortSignal },
): Promise<CommandResult> {
  const { send, end } = startWorker(program, options.signal);
  return send<"run">({ tag: "run", ...request }, options).finally(end);
}

/**
 * Returns a variant of `runInWorker` for a series of commands. It reuses the solver's worker, with its compiled
 * library, until a command fails to respond. Each ledger command gets a new worker, so that its database is freed
 * afterwards.
 */
export function createCommandRunner(): {
  readonly run: typeof runInWorker;
  readonly end: () => void;
} {
  let solver: WorkerClient<CommandProtocol> | undefined;
  const end = () => solver?.end();
  return {
    end,
    run(program, request, options) {
      if (program === "ledger") return runInWorker(program, request, options);
      if (solver === undefined || solver.hasEnded()) solver = startWorker(program, options.signal);
      return solver.send<"run">({ tag: "run", ...request }, options).catch((error: unknown) => {
        end();
        throw error;
      });
    },
  };
}

function startWorker(
  program: RerunPlan["worker"],
  signal: AbortSignal,
): WorkerClient<CommandProtocol> {
  const worker =
    program === "ledger"
      ? new Worker(new URL("../../workers/ledger.worker.ts", import.meta.url), { type: "module" })
      : new Worker(new URL("../../workers/solver.worker.ts", import.meta.url), { type: "module" });
  return createWorkerClient<CommandProtocol>(worker, signal);
}
