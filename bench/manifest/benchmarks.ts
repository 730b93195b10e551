import type { BenchmarkDefinition } from "../harness/definition.ts";
import { blogBenchmark } from "./blog.ts";
import { largeInputBenchmark, stepsBenchmark } from "./projects.ts";
import { fullRerunBenchmark } from "./runs.ts";

/**
 * The benchmarks of the `receipts` engine, which reruns the commands listed in the manifest: the cost
 * of the whole manifest, and its behavior with many runs, a large input or a blog.
 */
export const benchmarks: readonly BenchmarkDefinition[] = [
  fullRerunBenchmark,
  stepsBenchmark,
  largeInputBenchmark,
  blogBenchmark,
];
