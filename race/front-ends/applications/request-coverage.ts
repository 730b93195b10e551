import type { ApplicationCall } from "./calls.ts";
import { formatStatus } from "./http.ts";

/** Tracks the error responses that commands received before their last requests. They do not decide a status. */
export type RequestCoverage = {
  /** Records the requests of the interleaving that has just ended. */
  readonly record: () => void;
  /** Returns a note for each request that failed in some interleaving, or was rejected in all of them. */
  readonly getNotes: () => readonly string[];
};

type RequestStatuses = { readonly label: string; readonly statuses: Set<number | undefined> };

export function trackRequestCoverage(calls: readonly ApplicationCall[]): RequestCoverage {
  const tracked = calls.map((call) => ({ call, byPosition: [] as RequestStatuses[] }));
  return {
    record: () => {
      for (const { call, byPosition } of tracked) {
        for (const [index, { label, response }] of (call.getEarlierRequests?.() ?? []).entries()) {
          byPosition[index] ??= { label, statuses: new Set() };
          byPosition[index].statuses.add(response.status);
        }
      }
    },
    getNotes: () => tracked.flatMap(({ call, byPosition }) => getNotes(call.name, byPosition)),
  };
}

function getNotes(callName: string, requests: readonly RequestStatuses[]): readonly string[] {
  return requests.flatMap(({ label, statuses }, index) => {
    const errors = [...statuses].filter((status) => (status ?? 500) >= 400).sort();
    const isAlways = errors.length === statuses.size;
    if (!isAlways && errors.every((status) => (status ?? 500) < 500)) return [];
    return `Request ${index + 1} of ${callName} (${label}) got ${errors.map(formatStatus).join(" or ")} in ${isAlways ? "every interleaving" : "some interleavings"}, and the command continued. Check that this is intended.`;
  });
}
