import { formatStatus } from "./http.ts";
import type { RelayedRequest } from "./relay.ts";

/** Tracks the error responses that a command received before its last request. They do not decide its status. */
export type RequestCoverage = {
  /** Records the requests of one execution of the command, without the last one. */
  readonly record: (requests: readonly RelayedRequest[]) => void;
  /** Returns a note for each request that failed in some interleaving, or was rejected in all of them. */
  readonly getNotes: () => readonly string[];
};

type RequestStatuses = { readonly label: string; readonly statuses: Set<number | undefined> };

export function trackRequestCoverage(callName: string): RequestCoverage {
  const byPosition: RequestStatuses[] = [];
  return {
    record: (requests) => {
      for (const [index, { label, response }] of requests.entries()) {
        byPosition[index] ??= { label, statuses: new Set() };
        byPosition[index].statuses.add(response.status);
      }
    },
    getNotes: () =>
      byPosition.flatMap(({ label, statuses }, index) => {
        const errors = [...statuses].filter((status) => (status ?? 500) >= 400).sort();
        const isAlways = errors.length === statuses.size;
        if (!isAlways && errors.every((status) => (status ?? 500) < 500)) return [];
        return `Request ${index + 1} of ${callName} (${label}) got ${errors.map(formatStatus).join(" or ")} in ${isAlways ? "every interleaving" : "some interleavings"}, and the command continued. Check that this is intended.`;
      }),
  };
}
