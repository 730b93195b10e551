import { memoizeByBytes } from "./memoize.ts";

const getPrintedWarnings = memoizeByBytes(() => new Set<string>());

/**
 * Fails the build because a page refers to something that does not exist. `usage` names the page and the component to
 * fix.
 */
export function failBuild(usage: string | undefined, message: string): never {
  throw new Error(`${usage ?? "a page of the site"}: ${message}`);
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
