import type { BenchmarkDefinition } from "../harness/definition.ts";
import { buildTimeBenchmark } from "./build-time.ts";
import { interactionBenchmark } from "./interaction.ts";
import { liveLedgerBenchmark } from "./live-ledger.ts";
import { pageSizeBenchmark } from "./page-size.ts";

/** The site benchmarks: build time, page size, response to a click, and startup of the in-browser ledger demo. */
export const benchmarks: readonly BenchmarkDefinition[] = [
  buildTimeBenchmark,
  pageSizeBenchmark,
  interactionBenchmark,
  liveLedgerBenchmark,
];
