import type { MiddlewareHandler } from "astro";
import { moveRecordedLabels } from "./move-labels.ts";

/** Places the labels of recorded figures, in a build and under `astro dev`. A page that is rendered on demand keeps streaming. */
export const onRequest: MiddlewareHandler = async ({ isPrerendered }, next) => {
  const response = await next();
  if (!isPrerendered || !response.headers.get("content-type")?.startsWith("text/html"))
    return response;
  const rendered = await response.clone().text();
  const html = moveRecordedLabels(rendered);
  if (html === rendered) return response;
  const changed = new Response(html, response);
  changed.headers.delete("content-length");
  return changed;
};
