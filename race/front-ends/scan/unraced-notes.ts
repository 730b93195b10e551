// The notes that name what a scan did not race.

import { formatCount } from "@receipts/formats/text/plural.ts";
import { hasSafeMethod } from "../applications/http.ts";
import {
  lookaheadMax,
  partnersMax,
  type ScannedRequest,
  triedPartnersMax,
} from "./choose-races.ts";
import type { RequestPair } from "./race-requests.ts";
import { formatRoutePair, type RacedRequest } from "./scan-result.ts";
import { tablePairsMax, triedTablePairsMax } from "./table-pairs.ts";

/** How many requests or pairs a note lists. */
const listedMax = 10;

/** Names the routes that were expected to write. Their write may have come during a later request, or after the last. */
export function getNoWriteNote(requests: readonly ScannedRequest[]): readonly string[] {
  const writing = new Set(requests.flatMap((each) => (each.hasWritten ? each.shownRoute : [])));
  const routes = requests.flatMap((request) => {
    const { status, shownRoute } = request;
    const isExpected = status === 202 || !hasSafeMethod(request);
    return isExpected && status < 400 && !writing.has(shownRoute) ? shownRoute : [];
  });
  if (routes.length === 0) return [];
  return [
    `These requests succeeded without a write, and were not raced against themselves: ${[...new Set(routes)].join(", ")}. If one writes in a background job, run the job inline.`,
  ];
}

/** Leaves out the requests with a status below 400, which `getNoWriteNote` names. */
export function getRejectionNote(unexplained: readonly ScannedRequest[]): readonly string[] {
  const requests = unexplained.filter(({ status }) => status >= 400);
  if (requests.length === 0) return [];
  return [
    `No earlier state was found in which these rejected requests succeed: ${formatByRoute(requests)}. If another request causes the rejection, put the two next to each other in the scan command.`,
  ];
}

export function getSkippedNote(pairs: readonly string[]): readonly string[] {
  if (pairs.length === 0) return [];
  return [
    `These pairs were skipped: ${formatList(pairs)}. If the later request can work without the earlier one, create what it needs before both.`,
  ];
}

export function getUntriedNote(pairs: readonly string[]): readonly string[] {
  if (pairs.length === 0) return [];
  return [
    `${formatCount(pairs.length, "pair")} that may share a row went untried, because a request is raced against at most ${partnersMax} of the next ${lookaheadMax}, in ${triedPartnersMax} attempts: ${formatList(pairs)}. To race a pair, put its requests next to each other in the scan command, or use --call.`,
  ];
}

export function getTablePairNotes(
  unfit: readonly RequestPair[],
  surplus: readonly RequestPair[],
): readonly string[] {
  const format = (pairs: readonly RequestPair[]) =>
    formatList([...new Set(pairs.flatMap((pair) => formatRoutePair(pair) ?? []))]);
  return [
    unfit.length > 0 &&
      `These routes share a table, but were not raced, because no state was found in which both work on one row: ${format(unfit)}. To race a pair, send both for one row in the scan command.`,
    surplus.length > 0 &&
      `These routes were not raced, because a table gets at most ${tablePairsMax} pairs, in ${triedTablePairsMax} attempts: ${format(surplus)}. To race a pair, send both for one row in the scan command.`,
  ].filter((note) => note !== false);
}

export function formatByRoute(requests: readonly RacedRequest[]): string {
  const routes = [...new Set(requests.map(({ shownRoute }) => shownRoute))].map((name) => {
    const onRoute = requests.filter(({ shownRoute }) => shownRoute === name);
    return `${name} (${formatList(onRoute.map(({ number }) => `#${number}`))})`;
  });
  return routes.join(", ");
}

export function formatList(items: readonly string[]): string {
  return `${items.slice(0, listedMax).join(", ")}${items.length > listedMax ? ", …" : ""}`;
}
