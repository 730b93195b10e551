import { setTimeout } from "node:timers/promises";
import pg from "pg";
import {
  type BenchmarkDefinition,
  type FigurePlan,
  type Measurements,
  pairSamples,
  type Sample,
} from "../harness/definition.ts";
import { selectFastestPool, tryPools } from "./fastest-pool.ts";
import {
  type Clients,
  counterSettings,
  deltaSql,
  formatBaselineSql,
  formatSharedLimit,
  type Settings,
  sharedSettings,
  withTables,
} from "./postgres-setup.ts";
import {
  createTransferGenerator,
  repeatRounds,
  runTrial,
  sendStatement,
  type Transfer,
  type Trial,
} from "./postgres-trial.ts";

type Workload = Settings & {
  readonly name: string;
  readonly baselineSql: string;
  readonly setupSql?: string;
  /** The number of connections that wait for a lock. The baseline needs a larger pool. */
  readonly blockedCount?: number;
  readonly runTroubled: (traffic: Traffic) => Promise<Trial>;
  /** The quantity that is compared with a trial without trouble. */
  readonly goal: keyof Trial;
  /** The target throughput, as a multiple of that of one statement per transfer. */
  readonly rateTarget?: number;
};

type Traffic = {
  readonly pool: pg.Pool;
  readonly inFlight: number;
  /** Sends the next transfer with these changes, and rejects unless it has the expected outcome. */
  readonly send: (expected: string, changes?: Partial<Transfer["input"]>) => Promise<void>;
};

const inFlightCounts = [100, 1000];

/** Longer than the interval at which an admitter retries blocked operations, in milliseconds. */
const lockMs = 1500;

/** Fewer than the connections of the baseline's largest pool, so that it can still serve the other transfers. */
const blockedCount = 10;

const spareAccountsSql = ["", "plain_"]
  .map(
    (prefix) => `insert into ${prefix}accounts values ('payer', 1000000), ('shop', 0);
insert into ${prefix}counters values ('payer'), ('shop');`,
  )
  .join("\n");

const lockedWorkload: Workload = {
  ...counterSettings,
  name: "locked",
  baselineSql: formatBaselineSql(counterSettings),
  setupSql: spareAccountsSql,
  blockedCount,
  runTroubled: runWithLockedRow,
  goal: "p99Ms",
};

const workloads: readonly Workload[] = [
  {
    ...sharedSettings,
    name: "deferred",
    baselineSql: `
with locked as (select * from plain_accounts where account in ($1, $2) order by account for update),
recorded as (insert into plain_applied select $4 from locked a
  where account = $1 and balance - $3::bigint >= ${formatSharedLimit("plain_accounts", "a")} returning id)
update plain_accounts a set balance = a.balance + ${deltaSql} from locked, recorded where a.account = locked.account`,
    runTroubled: (traffic) =>
      runWithEvery(traffic, 50, () => traffic.send("deferred", { amount: 100_000_000 })),
    goal: "perSecond",
    rateTarget: 1.1,
  },
  { ...createFailingWorkload("failing", 5), rateTarget: 1.1 },
  createFailingWorkload("half-failing", 50),
  lockedWorkload,
  { ...lockedWorkload, name: "short-lock-wait", lockWaitMs: 20 },
];

const quantities = {
  perSecond: { id: "rate", unit: "per second", better: "more" },
  p99Ms: { id: "p99", unit: "ms", better: "less" },
} as const;

/** Measures `submit` while some transfers are deferred, fail or wait for a lock. */
export const troubleBenchmarks: readonly BenchmarkDefinition[] = workloads.map((workload) => ({
  name: `postgres-${workload.name}`,
  slow: true,
  roundsMax: 5,
  figures: inFlightCounts.flatMap((inFlight) =>
    listFigures(workload, inFlight).map(({ plan }) => plan),
  ),
  measure: (rounds) => withTables(workload, (clients) => measure(workload, clients, rounds)),
}));

function createFailingWorkload(name: string, percent: number): Workload {
  return {
    ...counterSettings,
    name,
    baselineSql: formatBaselineSql(counterSettings),
    setupSql: `${spareAccountsSql}
alter table counters add check (account <> 'shop' or n = 0);
alter table plain_counters add check (account <> 'shop' or n = 0)`,
    runTroubled: (traffic) =>
      runWithEvery(traffic, 100 / percent, () => traffic.send("failed", { target: "shop" })),
    goal: "perSecond",
  };
}

function listFigures({ name, goal, rateTarget }: Workload, inFlight: number) {
  const comparisons = [
    [
      "perSecond",
      "sql",
      rateTarget === undefined ? null : ({ of: "ratio", limit: rateTarget } as const),
    ],
    ["p99Ms", "sql", null],
    [goal, "own", goal === "p99Ms" ? ({ of: "excess", limit: 500 } as const) : null],
  ] as const;
  return comparisons.map(([quantity, baseline, target]) => {
    const { id, unit, better } = quantities[quantity];
    const plan: FigurePlan = {
      id: `admission/postgres-${name}-${id}-${baseline}-${inFlight}`,
      unit,
      better,
      target,
    };
    return { plan, quantity, baseline };
  });
}

async function measure(
  workload: Workload,
  clients: Clients,
  rounds: number,
): Promise<Measurements> {
  const { pool, admitter } = clients;
  if (workload.setupSql !== undefined) await pool.query(workload.setupSql);
  const submit = createSender(
    createTransferGenerator(0),
    async (transfer) => (await admitter.submit(transfer)).verdict,
  );
  const pools = clients.pools.filter(({ options }) => options.max > (workload.blockedCount ?? 0));
  const nextBaselineTransfer = createTransferGenerator(0);
  const runBaseline = (statementPool: pg.Pool, inFlight: number) => {
    const send = createSender(nextBaselineTransfer, async (transfer) => {
      // `pool.query` would close the connection after an error.
      const client = await statementPool.connect();
      const { rowCount } = await sendStatement(client, workload.baselineSql, transfer).finally(() =>
        client.release(),
      );
      return rowCount === 0 ? "deferred" : "admitted";
    });
    return workload.runTroubled({ pool, inFlight, send });
  };
  const figures: Record<string, readonly Sample[]> = {};
  const connections: Record<string, number> = {};
  for (const inFlight of inFlightCounts) {
    const trials = await repeatRounds(rounds, async () => {
      const sql = await tryPools(pools, inFlight, (each) => runBaseline(each, inFlight));
      // An admitter expects more trouble for a few batches, which must not slow the trial without any.
      for (let batch = 0; batch < 10; batch += 1) await submit("admitted");
      const own = await runTrial(() => submit("admitted"), inFlight);
      return { sql, own, troubled: await workload.runTroubled({ pool, inFlight, send: submit }) };
    });
    const fastest = selectFastestPool(trials.map(({ sql }) => sql));
    const baselines = { sql: fastest.trials, own: trials.map(({ own }) => own) };
    for (const { plan, quantity, baseline } of listFigures(workload, inFlight)) {
      figures[plan.id] = pairSamples(
        trials.map(({ troubled }) => troubled[quantity]),
        baselines[baseline].map((trial) => trial[quantity]),
      );
      if (baseline === "sql") connections[plan.id] = fastest.connections;
    }
  }
  return { figures, connections };
}

function createSender(
  nextTransfer: () => Transfer,
  run: (transfer: Transfer) => Promise<string>,
): Traffic["send"] {
  return async (expected, changes) => {
    const transfer = nextTransfer();
    Object.assign(transfer.input, changes);
    const outcome = await run(transfer).catch((error: Error) => {
      const { cause = error } = error;
      if (cause instanceof pg.DatabaseError && cause.code === "23514") return "failed";
      throw error;
    });
    if (outcome !== expected) throw new Error(`a transfer is ${outcome}, not ${expected}`);
  };
}

/** Runs a trial in which one transfer in `period` is troubled. */
function runWithEvery(
  { send, inFlight }: Traffic,
  period: number,
  sendTroubled: () => Promise<void>,
): Promise<Trial> {
  let count = period / 2;
  return runTrial(() => {
    count += 1;
    return count % period === 0 ? sendTroubled() : send("admitted");
  }, inFlight);
}

/** Times ordinary transfers, while a few others arrive that need a locked counter. */
async function runWithLockedRow({ pool, send, inFlight }: Traffic): Promise<Trial> {
  const holder = new pg.Client(pool.options.connectionString);
  await holder.connect();
  await holder.query(
    "begin; select from counters join plain_counters using (account) where account = 'shop' for update",
  );
  const blocked = Array.from({ length: blockedCount }, async (_, index) => {
    await setTimeout((index * lockMs) / blockedCount);
    await send("admitted", { source: "payer", target: "shop" });
  });
  const timed = runTrial(() => send("admitted"), inFlight, lockMs).finally(() => holder.end());
  const [trial] = await Promise.all([timed, ...blocked]);
  return trial;
}
