import type { BenchmarkDefinition } from "../harness/definition.ts";
import { explorationBenchmark } from "./exploration.ts";
import { isolationTesterBenchmark } from "./isolationtester.ts";
import { raceScanBenchmark } from "./race-scan.ts";

/** The benchmarks for exploring interleavings, both in a model and between transactions on a server. */
export const benchmarks: readonly BenchmarkDefinition[] = [
  explorationBenchmark,
  raceScanBenchmark,
  isolationTesterBenchmark,
];
