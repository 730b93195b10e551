import type { World } from "@receipts/command-line/world.ts";

/** The messages that explain why a command has no result. */
export type Refusal = { readonly ok: false; readonly faults: readonly string[] };

export function refuse(...faults: readonly string[]): Refusal {
  return { ok: false, faults };
}

/** Prints each message on standard error and returns the exit status for "could not run". */
export function reportFaults({ error }: Pick<World, "error">, faults: readonly string[]): 2 {
  for (const fault of faults) error(`${fault}\n`);
  return 2;
}
