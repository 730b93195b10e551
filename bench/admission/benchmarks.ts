import type { BenchmarkDefinition } from "../harness/definition.ts";
import { batchBenchmark } from "./batch.ts";
import { payoutsBenchmark } from "./payouts.ts";
import { postgresBenchmarks } from "./postgres.ts";
import { fundsBenchmark, networkBenchmark } from "./postgres-funds.ts";
import { troubleBenchmarks } from "./postgres-trouble.ts";

/** The benchmarks of `yichus admit`, and of `yichus/postgres`. */
export const benchmarks: readonly BenchmarkDefinition[] = [
  batchBenchmark,
  payoutsBenchmark,
  ...postgresBenchmarks,
  fundsBenchmark,
  networkBenchmark,
  ...troubleBenchmarks,
];
