import { readBenchmarkText } from "../data/benchmark.ts";

/** Serves the checked-in file unchanged. The audit does not cover it. */
export function GET(): Response {
  return new Response(readBenchmarkText());
}
