import type { BenchmarkDefinition } from "../harness/definition.ts";
import { evaluatorBenchmark } from "./evaluator.ts";
import { checkoutBenchmark, startupBenchmark } from "./startup.ts";

/** The language benchmarks: evaluation and command startup. */
export const benchmarks: readonly BenchmarkDefinition[] = [
  evaluatorBenchmark,
  startupBenchmark,
  checkoutBenchmark,
];
