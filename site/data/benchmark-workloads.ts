import { isDeepStrictEqual } from "node:util";
import type { BenchmarkFigure, BenchmarkMeasurement } from "@receipts/formats/site/benchmark.ts";

/** The throughput of `yichus/postgres` at one number in flight, beside each baseline of the same rounds. */
export type WorkloadRow = {
  readonly name: (typeof workloads)[number]["name"];
  readonly inFlight: number;
  readonly besideStatements: BenchmarkMeasurement | undefined;
  readonly besideBatch: BenchmarkMeasurement | undefined;
};

/** The rows of the admission table. `id` and `batchId` follow `admission/postgres-` in the ids of their results. */
const workloads = [
  { name: "uniform", id: "history-uniform-1" },
  { name: "networkLacking", id: "network-lacking-20-16", batchId: "loop-network-lacking-20-16" },
  { name: "paying", id: "funds-paying-100", batchId: "loop-funds-paying-100" },
  { name: "uniform", id: "history-uniform-100", batchId: "loop-history-100" },
  { name: "soldOut", id: "funds-sold-out-100", batchId: "loop-funds-sold-out-100" },
  { name: "lacking", id: "funds-lacking-20-100", batchId: "loop-funds-lacking-20-100" },
  { name: "failing", id: "failing-rate-sql-100" },
  { name: "halfFailing", id: "half-failing-rate-sql-100" },
  { name: "locked", id: "locked-rate-sql-100" },
] as const;

/** Selects the main throughputs of admission on PostgreSQL. */
export function selectWorkloads(figures: readonly BenchmarkFigure[]): readonly WorkloadRow[] {
  const find = (suffix: string) => figures.find(({ id }) => id === `admission/postgres-${suffix}`);
  return workloads.map((workload) => {
    const besideStatements = getMeasurement(find(workload.id));
    const batch = "batchId" in workload ? getMeasurement(find(workload.batchId)) : undefined;
    const isSameRounds = isDeepStrictEqual(batch?.value, besideStatements?.value);
    return {
      name: workload.name,
      inFlight: Number(workload.id.split("-").at(-1)),
      besideStatements,
      besideBatch: isSameRounds ? batch : undefined,
    };
  });
}

function getMeasurement(figure: BenchmarkFigure | undefined): BenchmarkMeasurement | undefined {
  return figure?.outcome.status === "measured" ? figure.outcome : undefined;
}
