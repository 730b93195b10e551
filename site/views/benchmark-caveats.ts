import type { BenchmarkRow } from "../data/benchmark-page.ts";
import type { BenchmarkMessages } from "../i18n/en/benchmark.ts";

/** Lists the notes on the admission workloads. The first gives the network's round-trip time, if it has been measured. */
export function listWorkloadCaveats(
  rows: readonly BenchmarkRow[],
  { workloads: { caveats, network } }: BenchmarkMessages,
): readonly string[] {
  const roundTrip = rows.find(({ id }) => id === "admission/network-round-trip")?.outcome;
  if (roundTrip?.status !== "measured") return caveats;
  return [network(roundTrip.ours, roundTrip.theirs), ...caveats];
}
