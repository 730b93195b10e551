import type { BenchmarkFigure } from "@receipts/formats/site/benchmark.ts";
import { formatMeasurement } from "@receipts/formats/site/benchmark-format.ts";
import type { BenchmarkMessages } from "../i18n/en/benchmark.ts";

/** Lists the notes on the admission workloads. The first gives the network's round-trip time, if it has been measured. */
export function listWorkloadCaveats(
  figures: readonly Pick<BenchmarkFigure, "id" | "outcome">[],
  { workloads: { caveats, network } }: BenchmarkMessages,
): readonly string[] {
  const roundTrip = figures.find(({ id }) => id === "admission/network-round-trip")?.outcome;
  if (roundTrip?.status !== "measured") return caveats;
  const { value, reference } = roundTrip;
  return [
    network(formatMeasurement(value.median), formatMeasurement(reference.median)),
    ...caveats,
  ];
}
