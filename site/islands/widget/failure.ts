import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { taskMessages } from "../../i18n/en/task.ts";
import { pageLanguage } from "./define.ts";

/**
 * The reason why a task produced no result: the reader stopped it ("stopped"), it timed out ("time"), or it failed
 * with an error ("broken").
 */
export type TaskFailure =
  | { readonly tag: "stopped" }
  | { readonly tag: "time"; readonly seconds: number }
  | { readonly tag: "broken"; readonly message: string };

/** Thrown when a worker times out, is stopped or fails. */
export class WorkerCallError extends Error {
  readonly failure: TaskFailure;

  constructor(failure: TaskFailure) {
    super(failure.tag === "broken" ? failure.message : "");
    this.failure = failure;
  }
}

export function toTaskFailure(error: unknown): TaskFailure {
  if (error instanceof WorkerCallError) return error.failure;
  return { tag: "broken", message: getErrorMessage(error) };
}

type FailureMessages = {
  readonly stopped: string;
  readonly tookTooLong?: (seconds: number) => string;
  readonly broken: (message: string) => string;
};

/** Explains a failure to the reader, using the widget's own messages. */
export function formatFailure(failure: TaskFailure, messages: FailureMessages): string {
  const { stopped, tookTooLong, broken, noReason } = { ...taskMessages[pageLanguage], ...messages };
  if (failure.tag === "stopped") return stopped;
  return failure.tag === "time"
    ? tookTooLong(failure.seconds)
    : broken(failure.message || noReason);
}
