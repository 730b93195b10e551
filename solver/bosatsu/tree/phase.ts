import type { Problem } from "./problem.ts";

/**
 * The result of a compiler phase. `ok` means that the next phase can use the output, even if some problems are errors;
 * the caller decides whether compilation failed. `partial` is an incomplete output, which only editor features use.
 */
export type PhaseResult<Output> =
  | { readonly ok: true; readonly output: Output; readonly problems: readonly Problem[] }
  | { readonly ok: false; readonly problems: readonly Problem[]; readonly partial?: Output };
