import { taskWords } from "../../i18n/task-words.ts";
import { pageLanguage } from "./define.ts";

/** Why a task gave no result. */
export type Failure =
  | { readonly tag: "stopped" }
  | { readonly tag: "time"; readonly seconds: number }
  | { readonly tag: "broken"; readonly message: string };

/** Thrown when a worker times out, is stopped or fails. */
export class NoAnswer extends Error {
  readonly failure: Failure;

  constructor(failure: Failure) {
    super(failure.tag === "broken" ? failure.message : "");
    this.failure = failure;
  }
}

export function failureOf(problem: unknown): Failure {
  if (problem instanceof NoAnswer) return problem.failure;
  return { tag: "broken", message: messageOf(problem) };
}

export function messageOf(problem: unknown): string {
  return problem instanceof Error ? problem.message : String(problem);
}

type FailureWords = {
  readonly stopped: string;
  readonly tookTooLong?: (seconds: number) => string;
  readonly broken: (message: string) => string;
};

/** Explains a failure to the reader, in the words of the widget. */
export function failureText(failure: Failure, words: FailureWords): string {
  const { stopped, tookTooLong, broken, noReason } = { ...taskWords[pageLanguage], ...words };
  if (failure.tag === "stopped") return stopped;
  return failure.tag === "time"
    ? tookTooLong(failure.seconds)
    : broken(failure.message || noReason);
}
