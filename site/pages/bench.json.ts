import { encodeBenchmark } from "@receipts/formats/site/benchmark.ts";
import { loadBenchmark } from "../data/benchmark.ts";

/** Serves the recorded timings behind the benchmarks page, as one report. */
export function GET(): Response {
  return new Response(encodeBenchmark(loadBenchmark()));
}
