import { escapeHtml } from "@receipts/formats/text/escape-html.ts";
import type { MiddlewareHandler } from "astro";
import { hasOutdatedRuns, isOutdatedRunError } from "./outdated-runs.ts";

/**
 * Replaces a page that uses an outdated run with the reason, under `astro dev`. Astro's own overlay would not do: it is
 * sent separately, and a browser that connects late misses it.
 */
export const onRequest: MiddlewareHandler = async (_context, next) => {
  if (!hasOutdatedRuns()) return next();
  try {
    const response = await next();
    if (!response.body || !response.headers.get("content-type")?.startsWith("text/html"))
      return response;
    // Components render while the body is read.
    return new Response(await response.arrayBuffer(), response);
  } catch (error) {
    if (!isOutdatedRunError(error)) throw error;
    const headers = { "content-type": "text/html; charset=utf-8" };
    return new Response(renderFailure(error.message), { status: 503, headers });
  }
};

/** Vite's client reloads the page after the next rerun. */
function renderFailure(message: string): string {
  return `<!doctype html>
<html lang="en">
<meta name="color-scheme" content="light dark">
<title>No current result</title>
<script type="module" src="/@vite/client"></script>
<pre style="margin: 2rem; white-space: pre-wrap">${escapeHtml(message)}</pre>
</html>
`;
}
