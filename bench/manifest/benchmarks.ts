import type { BenchmarkDefinition } from "../harness/definition.ts";
import { largeInputBenchmark, stepsBenchmark } from "./projects.ts";
import { fullRerunBenchmark } from "./runs.ts";

/**
 * The benchmarks of the `receipts` engine, which reruns the commands listed in the manifest: the cost
 * of the whole manifest, and its behavior with many runs or a large input.
 */
export const benchmarks: readonly BenchmarkDefinition[] = [
  fullRerunBenchmark,
  stepsBenchmark,
  largeInputBenchmark,
];
