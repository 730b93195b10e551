import type pg from "pg";
import {
  type FigurePlan,
  type Measurements,
  pairSamples,
  type Sample,
} from "../harness/definition.ts";
import { selectFastestPool, tryPools } from "./fastest-pool.ts";
import { sendBatch } from "./postgres-loop.ts";
import type { Clients } from "./postgres-setup.ts";
import { repeatRounds, runTrial, sendStatement, type Transfer } from "./postgres-trial.ts";

/** A number of transfers in flight, and the figures that are measured with it. */
export type Load = {
  readonly inFlight: number;
  /** The figure whose baseline is one statement per transfer. */
  readonly statement: FigurePlan;
  /** The figure whose baseline is the hand-written batch. */
  readonly loop?: FigurePlan;
};

export type Traffic = {
  readonly nextTransfer: () => Transfer;
  /** Returns whether a transfer must be applied. */
  readonly fits: (transfer: Transfer) => boolean;
  /** The baseline's statement. It reports two rows for a transfer that it applies. */
  readonly statementSql: string;
};

/** Returns the plan of a throughput. `ratioTarget` is a multiple of the baseline's throughput. */
export function planThroughput(name: string, inFlight: number, ratioTarget?: number): FigurePlan {
  return {
    id: `admission/postgres-${name}-${inFlight}`,
    unit: "per second",
    better: "more",
    target: ratioTarget === undefined ? null : { of: "ratio", limit: ratioTarget },
  };
}

export function listPlans(loads: readonly Load[]): readonly FigurePlan[] {
  return loads.flatMap(({ statement, loop }) => (loop ? [statement, loop] : [statement]));
}

/**
 * Measures the admitter and its baselines in the same rounds, so that the figures of one load have the same value.
 * Rejects if any side applies a transfer that does not fit, or refuses one that does.
 */
export async function compareThroughput(
  clients: Clients,
  traffic: Traffic,
  { loads, rounds }: { readonly loads: readonly Load[]; readonly rounds: number },
): Promise<Measurements> {
  const { submit, query, queryBatch } = createSenders(clients, traffic);
  const figures: Record<string, readonly Sample[]> = {};
  const connections: Record<string, number> = {};
  for (const { inFlight, statement, loop } of loads.toReversed()) {
    const rates = await repeatRounds(rounds, async () => ({
      statement: await tryPools(clients.pools, inFlight, (pool) =>
        runTrial(() => query(pool), inFlight),
      ),
      loop: loop ? (await runTrial(() => queryBatch(inFlight), 1)).perSecond * inFlight : 0,
      value: (await runTrial(submit, inFlight)).perSecond,
    }));
    const fastest = selectFastestPool(rates.map((each) => each.statement));
    connections[statement.id] = fastest.connections;
    figures[statement.id] = pairSamples(
      rates.map(({ value }) => value),
      fastest.trials.map(({ perSecond }) => perSecond),
    );
    if (loop) figures[loop.id] = rates.map((each) => ({ value: each.value, reference: each.loop }));
  }
  return { figures, connections };
}

function createSenders({ pool, admitter }: Clients, { nextTransfer, fits, statementSql }: Traffic) {
  const checkApplied = (side: string, applied: number, transfers: readonly Transfer[]): void => {
    const expected = transfers.filter(fits).length;
    if (applied !== expected)
      throw new Error(`${side} applied ${applied} transfers, not ${expected}`);
  };
  return {
    submit: async () => {
      const transfer = nextTransfer();
      const { verdict } = await admitter.submit(transfer);
      checkApplied("the admitter", Number(verdict === "admitted"), [transfer]);
    },
    query: async (statementPool: pg.Pool) => {
      const transfer = nextTransfer();
      const { rowCount } = await sendStatement(statementPool, statementSql, transfer);
      checkApplied("the statement", (rowCount ?? 0) / 2, [transfer]);
    },
    queryBatch: async (size: number) => {
      const batch = Array.from({ length: size }, nextTransfer);
      checkApplied("the loop", await sendBatch(pool, batch), batch);
    },
  };
}
