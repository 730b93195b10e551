import type { BenchmarkDefinition } from "../harness/definition.ts";
import { largeInputBenchmark, stepsBenchmark } from "./projects.ts";
import { fullRerunBenchmark, overheadBenchmark } from "./runs.ts";

/**
 * The benchmarks of the `receipts` engine, which reruns the commands listed in the manifest: its overhead for one run,
 * the cost of the whole manifest, and its behavior with many runs or a large input.
 */
export const benchmarks: readonly BenchmarkDefinition[] = [
  overheadBenchmark,
  fullRerunBenchmark,
  stepsBenchmark,
  largeInputBenchmark,
];
