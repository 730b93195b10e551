import type { Page } from "playwright-core";

/**
 * Returns a growing list of the URLs that the page requests from now on and that match the pattern. The pattern
 * is required because a browser also requests icons and fonts, at times that no test controls.
 */
export function recordRequests(page: Page, pattern: RegExp): readonly string[] {
  const urls: string[] = [];
  page.on("request", (request) => {
    if (pattern.test(request.url())) urls.push(request.url());
  });
  return urls;
}
