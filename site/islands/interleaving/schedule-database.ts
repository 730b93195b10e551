import { databaseFiles } from "receipts:database-files";
import type {
  ScheduleCall,
  ScheduleProtocol,
  ScheduleResponses,
} from "../../workers/schedules.messages.ts";
import { type OpenDatabaseOptions, toOpenCallOptions } from "../database/open-options.ts";
import { WorkerCallError } from "../widget/failure.ts";
import { createWorkerClient, type WorkerClient } from "../widget/worker-client.ts";

type ScheduleDatabase = WorkerClient<ScheduleProtocol>;

/** The time limit for running a schedule, which has only a few statements, none of which can block. */
const executeTimeoutMs = 20_000;

let sharedDatabase: Promise<ScheduleDatabase> | undefined;

/**
 * Runs the steps on the page's shared database. Opens it on first use and after a failure. Rejects with
 * `WorkerCallError`.
 */
export async function executeSteps(
  call: ScheduleCall,
  options: OpenDatabaseOptions,
): Promise<ScheduleResponses["execute"]> {
  if (options.signal.aborted) throw new WorkerCallError({ tag: "stopped" });
  sharedDatabase ??= openDatabase(options);
  try {
    const database = await raceWithAbort(sharedDatabase, options.signal);
    return await database.send<"execute">(call, { limitMilliseconds: executeTimeoutMs });
  } catch (error) {
    sharedDatabase = undefined;
    throw error;
  }
}

async function openDatabase(options: OpenDatabaseOptions): Promise<ScheduleDatabase> {
  const worker = new Worker(new URL("../../workers/schedules.worker.ts", import.meta.url), {
    type: "module",
  });
  const database = createWorkerClient<ScheduleProtocol>(worker, options.signal);
  await database.send<"open">({ tag: "open", from: databaseFiles }, toOpenCallOptions(options));
  return database;
}

/** Rejects when `signal` aborts, but does not cancel `work`, because another panel may be waiting for it too. */
function raceWithAbort<Result>(work: Promise<Result>, signal: AbortSignal): Promise<Result> {
  const abort = Promise.withResolvers<never>();
  signal.addEventListener("abort", () => abort.reject(new WorkerCallError({ tag: "stopped" })));
  return Promise.race([work, abort.promise]);
}
