import type { BenchmarkDefinition } from "../harness/definition.ts";
import { addCommandBenchmark } from "./add-command.ts";
import { appendBenchmark } from "./append.ts";
import { auditBenchmark } from "./audit.ts";
import { consumeBenchmark } from "./consume.ts";
import { largeGroupsBenchmark } from "./large-groups.ts";

/** The ledger benchmarks. Each one except the last starts its own PostgreSQL server, with durable commits. */
export const benchmarks: readonly BenchmarkDefinition[] = [
  appendBenchmark,
  consumeBenchmark,
  auditBenchmark,
  largeGroupsBenchmark,
  addCommandBenchmark,
];
