import type { BenchmarkDefinition } from "../harness/definition.ts";
import { checkoutBenchmark, startupBenchmark } from "./startup.ts";

/** The start-up of `yichus`, which includes compiling a Bosatsu program. */
export const benchmarks: readonly BenchmarkDefinition[] = [startupBenchmark, checkoutBenchmark];
