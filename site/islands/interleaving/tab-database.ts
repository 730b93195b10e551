import { databaseFiles } from "receipts:database-files";
import type {
  ScheduleAnswers,
  ScheduleCall,
  ScheduleProtocol,
} from "../../workers/schedules.messages.ts";
import { type Opening, openingOptions } from "../database/opening.ts";
import { clientOf, type WorkerClient } from "../widget/ask-worker.ts";
import { NoAnswer } from "../widget/failure.ts";

type TabDatabase = WorkerClient<ScheduleProtocol>;

/** A schedule is a handful of statements, none of which has anything to wait for. */
const takeMaxMs = 20_000;

let shared: Promise<TabDatabase> | undefined;

/**
 * Runs the steps on the page's shared database. Opens it on first use and after a failure. Rejects with
 * `NoAnswer`.
 */
export async function takeSteps(
  call: ScheduleCall,
  opening: Opening,
): Promise<ScheduleAnswers["take"]> {
  if (opening.stopped.aborted) throw new NoAnswer({ tag: "stopped" });
  shared ??= opened(opening);
  try {
    const database = await stoppable(shared, opening.stopped);
    return await database.ask<"take">(call, { limitMilliseconds: takeMaxMs });
  } catch (problem) {
    shared = undefined;
    throw problem;
  }
}

async function opened(opening: Opening): Promise<TabDatabase> {
  const worker = new Worker(new URL("../../workers/schedules.worker.ts", import.meta.url), {
    type: "module",
  });
  const database = clientOf<ScheduleProtocol>(worker, opening.stopped);
  await database.ask<"open">({ tag: "open", from: databaseFiles }, openingOptions(opening));
  return database;
}

/** Stops waiting for `work` without cancelling it, because another panel may be waiting too. */
function stoppable<Result>(work: Promise<Result>, stopped: AbortSignal): Promise<Result> {
  const stop = Promise.withResolvers<never>();
  stopped.addEventListener("abort", () => stop.reject(new NoAnswer({ tag: "stopped" })));
  return Promise.race([work, stop.promise]);
}
