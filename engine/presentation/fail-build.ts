import { memoizeByBytes } from "./memoize.ts";

const getPrintedWarnings = memoizeByBytes(() => new Set<string>());

/**
 * Fails the build because a page refers to something that does not exist. `usage` names the page and the component to
 * fix.
 */
export function failBuild(usage: string | undefined, message: string): never {
  throw preventHint(new Error(`${usage ?? "a page of the site"}: ${message}`));
}

/**
 * Astro overwrites the `hint` of any error that mentions "window" or "document", as in `windows-1252`, with advice about
 * browser APIs. This makes the error ignore that assignment.
 */
export function preventHint(error: Error): Error {
  return Object.defineProperty(error, "hint", {
    get: () => undefined,
    set: () => undefined,
    configurable: true,
  });
}

/** Prints a warning about a component, if there is one. */
export function warnInBuild(usage: string | undefined, message: string | undefined): void {
  // biome-ignore lint/suspicious/noConsole: a component has no logger.
  if (message !== undefined) console.warn(`${usage ?? "a page of the site"}: warning: ${message}`);
}

/** Prints a warning about a file's contents, unless another component has already printed it. */
export function warnAboutFile(
  usage: string | undefined,
  bytes: Uint8Array,
  message: string | undefined,
): void {
  if (message === undefined || getPrintedWarnings(bytes).has(message)) return;
  getPrintedWarnings(bytes).add(message);
  warnInBuild(usage, message);
}
