import { isDeepStrictEqual } from "node:util";
import type { BenchmarkFigure, BenchmarkMeasurement } from "@receipts/formats/site/benchmark.ts";
import { readConnections } from "../i18n/benchmark-titles.ts";

/** The throughput of `yichus/postgres` at one number in flight, beside each baseline of the same rounds. */
export type WorkloadRow = {
  readonly inFlight: number;
  readonly besideStatements: BenchmarkMeasurement | undefined;
  /** The number of connections of those statements. */
  readonly connections: number | undefined;
  readonly besideBatch: BenchmarkMeasurement | undefined;
};

export type Workload = { readonly name: string; readonly rows: readonly WorkloadRow[] };

/** Matches a throughput beside one statement per transfer, and captures its workload and its number in flight. */
const throughputPattern =
  /^admission\/postgres-(?!loop-|.*-(?:own|p99)-)(.+?)(?:-rate-sql)?-(\d+)$/;

/** Groups the throughput of admission on PostgreSQL by workload. Workloads that `order` omits come last. */
export function groupWorkloads(
  figures: readonly BenchmarkFigure[],
  order: readonly string[],
): readonly Workload[] {
  const measurements = new Map(
    figures.flatMap(({ id, outcome }) => (outcome.status === "measured" ? [[id, outcome]] : [])),
  );
  const rows = figures.flatMap(({ id, reference }) => {
    const [, name, inFlight] = throughputPattern.exec(id) ?? [];
    if (name === undefined) return [];
    const besideStatements = measurements.get(id);
    const batch = measurements.get(getBatchId(id));
    const isSameRounds = isDeepStrictEqual(batch?.value, besideStatements?.value);
    const besideBatch = isSameRounds ? batch : undefined;
    const connections = readConnections({ reference });
    return [{ name, inFlight: Number(inFlight), besideStatements, connections, besideBatch }];
  });
  return [...new Set([...order, ...rows.map(({ name }) => name)])]
    .map((name) => ({
      name,
      rows: rows.filter((row) => row.name === name).toSorted((a, b) => a.inFlight - b.inFlight),
    }))
    .filter((workload) => workload.rows.length > 0);
}

/** Returns the id of the same workload beside the hand-written batch. In the older ids, the batch size implies the accounts. */
function getBatchId(id: string): string {
  return id
    .replace("/postgres-", "/postgres-loop-")
    .replace(/-uniform-100$/, "-100")
    .replace(/-hot-1000$/, "-1000");
}
