import type { BenchmarkDefinition } from "../harness/definition.ts";
import { buildTimeBenchmark } from "./build-time.ts";
import { interactionBenchmark } from "./interaction.ts";
import { liveLedgerBenchmark } from "./live-ledger.ts";
import { pageSizeBenchmark } from "./page-size.ts";

/** The site benchmarks: building, checking, loading and interaction. */
export const parts: readonly BenchmarkDefinition[] = [
  buildTimeBenchmark,
  pageSizeBenchmark,
  interactionBenchmark,
  liveLedgerBenchmark,
];
