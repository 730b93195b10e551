/** Returns whether a page is one that Astro writes for an entry of its `redirects` setting. */
export function isRedirect(html: string): boolean {
  return /^<!doctype html>\s*<title>[^<]*<\/title>\s*<meta http-equiv="refresh"/i.test(html);
}
