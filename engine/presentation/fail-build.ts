/**
 * Fails the build because a page refers to something that does not exist. `usage` names the page and the component to
 * fix.
 */
export function failBuild(usage: string | undefined, message: string): never {
  throw new Error(`${usage ?? "a page of the site"}: ${message}`);
}
