import type { BenchmarkDefinition } from "../harness/definition.ts";
import { buildTimeBenchmark } from "./build-time.ts";
import { liveLedgerBenchmark } from "./live-ledger.ts";

/** The site benchmarks: build time, and startup of the in-browser ledger demo. */
export const benchmarks: readonly BenchmarkDefinition[] = [buildTimeBenchmark, liveLedgerBenchmark];
