/**
 * Stops the build because a page asks for something that does not exist. `where` is the place for the author
 * to fix.
 */
export function fault(where: string | undefined, message: string): never {
  throw new Error(`${where ?? "a page of the site"}: ${message}`);
}
