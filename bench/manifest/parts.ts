import type { BenchmarkDefinition } from "../harness/definition.ts";
import { largeInputBenchmark, stepsBenchmark } from "./projects.ts";
import { fullRerunBenchmark, overheadBenchmark } from "./runs.ts";

/** The manifest benchmarks: the cost of executing the whole manifest, and the engine's overhead for one run. */
export const parts: readonly BenchmarkDefinition[] = [
  overheadBenchmark,
  fullRerunBenchmark,
  stepsBenchmark,
  largeInputBenchmark,
];
