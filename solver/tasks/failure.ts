import type { CommandContext } from "@receipts/command-line/context.ts";

/** The messages that explain why a command has no result. */
export type TaskFailure = { readonly ok: false; readonly errors: readonly string[] };

export function createFailure(...errors: readonly string[]): TaskFailure {
  return { ok: false, errors };
}

/** Prints each message on standard error and returns the exit status for "could not run". */
export function reportErrors(
  { error }: Pick<CommandContext, "error">,
  errors: readonly string[],
): 2 {
  for (const message of errors) error(`${message}\n`);
  return 2;
}
