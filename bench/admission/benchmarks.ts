import type { BenchmarkDefinition } from "../harness/definition.ts";
import { batchBenchmark } from "./batch.ts";
import { millionBenchmark } from "./million.ts";
import { payoutsBenchmark } from "./payouts.ts";
import { postgresBenchmarks } from "./postgres.ts";
import { fundsBenchmark, networkBenchmark } from "./postgres-funds.ts";
import { troubleBenchmarks } from "./postgres-trouble.ts";
import { searchBenchmark } from "./search.ts";

/** The admission benchmarks, which measure everything from parsing a batch to serializing the result. */
export const benchmarks: readonly BenchmarkDefinition[] = [
  batchBenchmark,
  searchBenchmark,
  millionBenchmark,
  payoutsBenchmark,
  ...postgresBenchmarks,
  fundsBenchmark,
  networkBenchmark,
  ...troubleBenchmarks,
];
