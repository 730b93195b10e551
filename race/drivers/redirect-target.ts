// A web application often accepts and refuses with the same status, and redirects to different pages.

import type { SerialOptions } from "./serial-options.ts";
import type { FinishedRun } from "./serial-runs.ts";

const originPattern = /^(?:[\w+.-]+:)?\/\/[^/?#]*/;
const wordsPattern = /^(?:[A-Z]?[a-z]{1,15}(?:[-_.]|$)|[A-Z][a-z]{2,15}(?=[A-Z]))+$/;

/**
 * Returns the page to which a call was redirected, with the names of its parameters, as in `/orders/:id?error`. A segment
 * that is stored, or is not made of words, may differ between runs.
 */
export function getRedirectTarget(
  { executed, tables }: FinishedRun,
  call: number,
  { readReply }: SerialOptions,
): string | undefined {
  const reply = readReply?.(executed.ended[call]);
  if (reply?.location === undefined || Math.floor(reply.status / 100) !== 3) return undefined;
  const isStored = (text: string) => tables.some((rows) => rows.some((row) => row.includes(text)));
  const path = reply.location
    .replace(originPattern, "")
    .replace(/[?#].*/, "")
    .replace(/[^/]+/g, (segment) =>
      wordsPattern.test(segment) && !isStored(segment) ? segment : ":id",
    );
  const names = [...new Set(reply.location.match(/(?<=[?#&])[a-z_]+(?==[^=])/gi))].sort();
  return `${path || "/"}${names.length === 0 ? "" : "?"}${names.join("&")}`;
}
