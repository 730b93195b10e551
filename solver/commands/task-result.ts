import type { CommandContext } from "@receipts/command-line/context.ts";
import { failure, type Result } from "@receipts/formats/result.ts";

/** The value of a task, or the messages that explain why it has none. */
export type TaskResult<Value> = Result<Value, readonly string[]>;

export function createFailure(...errors: readonly string[]): TaskResult<never> {
  return failure(errors);
}

/** Prints each message on standard error and returns the exit status for "could not run". */
export function reportErrors(
  { error }: Pick<CommandContext, "error">,
  errors: readonly string[],
): 2 {
  for (const message of errors) error(`${message}\n`);
  return 2;
}
