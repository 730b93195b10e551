import type { BenchmarkDefinition } from "../harness/definition.ts";
import { addCommandBenchmark } from "./add-command.ts";
import { appendBenchmark } from "./append.ts";
import { auditBenchmark } from "./audit.ts";
import { deliveryBenchmark } from "./delivery.ts";
import { relayBenchmark } from "./relay.ts";

/** The ledger benchmarks, on a server with durable commits. Each one but the last starts a new server. */
export const parts: readonly BenchmarkDefinition[] = [
  appendBenchmark,
  deliveryBenchmark,
  relayBenchmark,
  auditBenchmark,
  addCommandBenchmark,
];
