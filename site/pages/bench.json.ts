import { readBenchmarkText } from "../data/benchmark.ts";

/** Serves the checked-in benchmark results unchanged. The audit does not cover this file. */
export function GET(): Response {
  return new Response(readBenchmarkText());
}
