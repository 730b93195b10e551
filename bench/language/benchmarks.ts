import type { BenchmarkDefinition } from "../harness/definition.ts";
import { compilerBenchmark } from "./compiler.ts";
import { editorBenchmark } from "./editor.ts";
import { evaluatorBenchmark } from "./evaluator.ts";
import { checkoutBenchmark, startupBenchmark } from "./startup.ts";

/** The language benchmarks: evaluation, the compiler front end and command startup. */
export const benchmarks: readonly BenchmarkDefinition[] = [
  evaluatorBenchmark,
  compilerBenchmark,
  startupBenchmark,
  checkoutBenchmark,
  editorBenchmark,
];
