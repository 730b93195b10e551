import { traceQuery } from "./call-sites.ts";

/** Creates a lazy query like Drizzle's. It is defined outside a test file, which would count as the application. */
export function createLazyQuery(text: string): { readonly then: (resolve: () => void) => void } {
  // biome-ignore lint/suspicious/noThenProperty: a query builder is a thenable.
  return { then: (resolve) => traceQuery(text, resolve) };
}
