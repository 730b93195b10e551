import type { BenchmarkDefinition } from "../harness/definition.ts";
import { explorationBenchmark } from "./exploration.ts";
import { raceFileBenchmark } from "./race-files.ts";
import { raceProxyBenchmark } from "./race-proxy.ts";
import { raceRowsBenchmark } from "./race-rows.ts";
import { raceScanBenchmark } from "./race-scan.ts";
import {
  isolationTesterBenchmark,
  raceSizeBenchmark,
  referenceDataBenchmark,
} from "./race-size.ts";
import { raceSuiteBenchmark } from "./race-suite.ts";

/** The benchmarks for exploring interleavings, both in a model and between transactions on a server. */
export const benchmarks: readonly BenchmarkDefinition[] = [
  explorationBenchmark,
  raceFileBenchmark,
  raceSizeBenchmark,
  referenceDataBenchmark,
  raceRowsBenchmark,
  raceProxyBenchmark,
  raceScanBenchmark,
  raceSuiteBenchmark,
  isolationTesterBenchmark,
];
