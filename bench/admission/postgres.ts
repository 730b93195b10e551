import type { BenchmarkDefinition } from "../harness/definition.ts";
import {
  bosatsuSettings,
  counterSettings,
  formatBaselineSql,
  historySettings,
  rulesSettings,
  type Settings,
  sharedSettings,
  withTables,
} from "./postgres-setup.ts";
import { compareThroughput, type Load, listPlans, planThroughput } from "./postgres-throughput.ts";
import { createTransferGenerator } from "./postgres-trial.ts";

const inFlightCounts = [1, 16, 100, 1000];

type Workload = Settings & {
  readonly name: string;
  /** The default is `inFlightCounts`. */
  readonly inFlight?: readonly number[];
  /** The fraction of transfers that go to a single hot account. */
  readonly hotShare: number;
  /** The target throughput, as a multiple of the baseline's, keyed by the number of transfers in flight. */
  readonly targets?: Readonly<Record<number, number>>;
  /** The load at which the hand-written batch is measured too, with the name and the target of its figure. */
  readonly loop?: { readonly name: string; readonly inFlight: number; readonly target?: number };
};

const workloads: readonly Workload[] = [
  { ...bosatsuSettings, name: "hot", hotShare: 0.9, targets: { 100: 5, 1000: 15 } },
  { ...bosatsuSettings, name: "uniform", hotShare: 0, targets: { 100: 1.5, 1000: 4 } },
  { ...rulesSettings, name: "rules-hot", hotShare: 0.9, targets: { 16: 7, 1000: 20 } },
  { ...rulesSettings, name: "rules-uniform", hotShare: 0, targets: { 1: 0.8, 100: 3.5, 1000: 4 } },
  {
    ...historySettings,
    name: "history-hot",
    hotShare: 0.9,
    loop: { name: "loop-history", inFlight: 1000, target: 0.8 },
  },
  {
    ...historySettings,
    name: "history-uniform",
    hotShare: 0,
    loop: { name: "loop-history", inFlight: 100, target: 0.8 },
  },
  {
    ...counterSettings,
    name: "counter-hot",
    hotShare: 0.9,
    inFlight: [1000],
    loop: { name: "loop-counter", inFlight: 1000, target: 0.8 },
  },
  {
    ...counterSettings,
    name: "counter-uniform",
    hotShare: 0,
    inFlight: [100],
    loop: { name: "loop-counter", inFlight: 100, target: 0.8 },
  },
  // These two have no target beside the loop: the admitter also tests the credited row, stores the input and checks the catalog.
  {
    ...sharedSettings,
    name: "shared-hot",
    hotShare: 0.9,
    inFlight: [1000],
    targets: { 1000: 1.3 },
    loop: { name: "loop-shared", inFlight: 1000 },
  },
  {
    ...sharedSettings,
    name: "shared-uniform",
    hotShare: 0,
    inFlight: [100],
    targets: { 100: 1.3 },
    loop: { name: "loop-shared", inFlight: 100 },
  },
];

/**
 * Measures transfers that all fit, and are sent to PostgreSQL through the admitter's `submit` method, with durable
 * commits. Bosatsu handlers are replayed in full.
 */
export const postgresBenchmarks: readonly BenchmarkDefinition[] = workloads.map((workload) => ({
  name: `postgres-${workload.name}`,
  slow: true,
  roundsMax: 5,
  figures: listPlans(listLoads(workload)),
  measure: (rounds) =>
    withTables(workload, (clients) => {
      const traffic = {
        nextTransfer: createTransferGenerator(workload.hotShare),
        fits: () => true,
        statementSql: formatBaselineSql(workload),
      };
      const loads = listLoads(workload);
      return compareThroughput(clients, traffic, { loads, rounds });
    }),
}));

function listLoads({ name, inFlight: counts = inFlightCounts, targets, loop }: Workload): Load[] {
  return counts.map((inFlight) => ({
    inFlight,
    statement: planThroughput(name, inFlight, targets?.[inFlight]),
    ...(loop?.inFlight === inFlight && { loop: planThroughput(loop.name, inFlight, loop.target) }),
  }));
}
