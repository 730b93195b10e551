import { listPermutations } from "../common/permutations.ts";
import { createIdNamerReader, type IdNamer } from "../database/generated-ids.ts";
import type { RaceDatabaseState, TableSnapshot } from "../scheduler/database-state.ts";
import type { RaceCall } from "../scheduler/participant.ts";
import {
  type ExecutedInterleaving,
  type InterleavingOptions,
  runInterleaving,
} from "../scheduler/run-interleaving.ts";
import { compareRuns, type VaryingValues } from "../scheduler/varying.ts";

export type SerialRunOptions = Pick<InterleavingOptions, "level" | "connectionsMax" | "before"> & {
  readonly dbState: RaceDatabaseState;
  readonly calls: readonly RaceCall[];
  /** The values that vary in any run of the race. */
  readonly varying: VaryingValues;
};

/** A finished interleaving, with its final tables. */
export type FinishedRun = {
  readonly executed: ExecutedInterleaving;
  readonly tables: TableSnapshot;
  readonly nameId: IdNamer;
};

export type SerialRun = FinishedRun & { readonly order: readonly number[] };

/** Serial orders that were run at about the same time. */
export type Baseline = {
  /** Runs some of the calls in every serial order, unless it has done so before. */
  readonly run: (callIndexes: readonly number[]) => Promise<readonly SerialRun[]>;
  readonly cache: ReadonlyMap<string, readonly SerialRun[]>;
};

export type SerialRunner = {
  /**
   * The values that are not compared. Only serial runs add to them: what varies in other interleavings may do so
   * because of the race.
   */
  readonly masked: VaryingValues;
  /** Masks the values that differ between two runs of one serial order. */
  readonly learn: (one: ExecutedInterleaving, other: ExecutedInterleaving) => void;
  /** Reads the final state of the interleaving that has just ended. */
  readonly finish: (executed: ExecutedInterleaving) => Promise<FinishedRun>;
  readonly createBaseline: () => Baseline;
};

/** Creates the runner of serial orders. It masks the values that are known to vary at this time. */
export function createSerialRunner(options: SerialRunOptions): SerialRunner {
  const { observer, schema, initial, readTables } = options.dbState;
  const { columns, positions } = options.varying;
  const masked = { columns: new Set(columns), positions: new Set(positions) };
  const readIdNamer = createIdNamerReader(observer, schema, initial, masked.columns);
  const finish: SerialRunner["finish"] = async (executed) => ({
    executed,
    tables: await readTables(),
    nameId: await readIdNamer(),
  });
  const learn: SerialRunner["learn"] = (one, other) => {
    for (const varying of [masked, options.varying])
      compareRuns(one.steps, other.steps, varying, schema.tables);
  };
  const runAllOrders = async (callIndexes: readonly number[]) => {
    const runs: SerialRun[] = [];
    for (const order of listPermutations(callIndexes))
      runs.push({ ...(await finish(await runInOrder(options, order))), order });
    // Repeat the first serial order to see which values vary.
    if (runs[0] !== undefined) learn(runs[0].executed, await runInOrder(options, callIndexes));
    return runs;
  };
  const createBaseline = (): Baseline => {
    const cache = new Map<string, readonly SerialRun[]>();
    const run: Baseline["run"] = async (callIndexes) => {
      const runs = cache.get(callIndexes.join()) ?? (await runAllOrders(callIndexes));
      cache.set(callIndexes.join(), runs);
      return runs;
    };
    return { run, cache };
  };
  return { masked, learn, finish, createBaseline };
}

function runInOrder(
  { dbState, calls, ...options }: SerialRunOptions,
  order: readonly number[],
): Promise<ExecutedInterleaving> {
  const selectedCalls = calls.map(({ name, run }, index) => {
    return { name, run: order.includes(index) ? run : async () => undefined };
  });
  const choose = (_: number, enabled: readonly number[]) =>
    order.find((index) => enabled.includes(index)) ?? -1;
  return runInterleaving(dbState, selectedCalls, { ...options, choose });
}
