/** Fails the build because a page refers to something that does not exist. `location` tells the author where to fix it. */
export function failBuild(location: string | undefined, message: string): never {
  throw new Error(`${location ?? "a page of the site"}: ${message}`);
}
