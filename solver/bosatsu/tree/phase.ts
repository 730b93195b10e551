import type { Problem } from "./problem.ts";

/**
 * The result of a compiler phase. `ok` means that the next phase can use the product, even if some
 * problems are errors; the caller decides whether compilation failed. `partial` is an incomplete
 * product, only for editors.
 */
export type PhaseResult<Product> =
  | { readonly ok: true; readonly product: Product; readonly problems: readonly Problem[] }
  | { readonly ok: false; readonly problems: readonly Problem[]; readonly partial?: Product };
