import { encodeBenchmark } from "@receipts/formats/site/benchmark.ts";
import { loadBenchmark } from "../data/benchmark.ts";

/** Serves every result of the benchmarks page. The audit does not cover this file. */
export function GET(): Response {
  return new Response(encodeBenchmark(loadBenchmark()));
}
