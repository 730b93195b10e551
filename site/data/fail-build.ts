/** Fails the build because a page refers to data that it cannot show. `where` is the location in the page's source. */
export function failBuild(where: string | undefined, message: string): never {
  throw new Error(`${where ?? "a page of the site"}: ${message}`);
}
