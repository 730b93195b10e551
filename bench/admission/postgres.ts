import { formatCount } from "@receipts/formats/text/plural.ts";
import type pg from "pg";
import { type Admitter, openAdmitter, type Source } from "../../solver/admission/postgres/index.ts";
import { getTemplateFiles } from "../../solver/init/templates.ts";
import type {
  BenchmarkDefinition,
  BilingualText,
  FigurePlan,
  Measurements,
  Sample,
} from "../harness/definition.ts";
import { poolSizeMax, withDurableServer } from "./durable-server.ts";

const accountCount = 10_000;
const trialSeconds = 0.8;
const inFlightCounts = [1, 16, 100, 1000];

type Workload = {
  readonly name: string;
  readonly source: Source;
  /** What both sides do besides moving the amount. */
  readonly extra?: Extra;
  /** The default is `inFlightCounts`. */
  readonly inFlight?: readonly number[];
  /** The fraction of transfers that go to a single hot account. */
  readonly hotShare: number;
  readonly title: BilingualText;
  /** The target throughput, as a multiple of the baseline's, keyed by the number of transfers in flight. */
  readonly targets: Readonly<Record<number, number>>;
};

type Extra = {
  readonly setupSql?: string;
  /** Returns the baseline's statement, given its `with` queries and its update of the balances. */
  readonly formatBaseline: (start: string, update: string) => string;
  /** Selects `isComplete`: whether both sides have done all their work. */
  readonly checkSql: string;
};

const bosatsuPath = "transfer.bosatsu";

const bosatsuSettings = {
  source: { path: bosatsuPath, text: getTemplateFiles("transfer").get(bosatsuPath) ?? "" },
} as const;

const rules = {
  operations: { transfer: { takes: ["source"], adds: ["target"], amount: "amount" } },
  limits: { "no overdraft": { atLeast: 0 } },
};

const rulesSettings = {
  source: { path: "rules.json", text: JSON.stringify(rules) },
};

const toSource = (overrides: object): Source => ({
  path: "rules.json",
  text: JSON.stringify({ ...rules, writesPer: "operation", ...overrides }),
});

const deltaSql = "case when a.account = $1 then -$3::bigint else $3::bigint end";

/** Selects whether an aggregate of a table is twice the number of transfers, on both sides. */
const formatLegCheck = (aggregate: string, table: string): string => `select
  (select ${aggregate} from ${table}) = 2 * (select count(*) from yichus_applied_accounts_balance) and
  (select ${aggregate} from plain_${table}) = 2 * (select count(*) from plain_applied) as "isComplete"`;

const historySettings: Pick<Workload, "source" | "extra"> = {
  source: toSource({
    writes: [
      "insert into history (operation_id, account, amount, balance) select operation_id, account, delta, balance_after from admitted order by ordinal, leg",
    ],
  }),
  extra: {
    formatBaseline: (
      start,
      update,
    ) => `${start}, changed as (${update} returning a.account, a.balance)
insert into plain_history (operation_id, account, amount, balance) select $4, account, ${deltaSql}, balance from changed a`,
    checkSql: formatLegCheck("count(*)", "history"),
  },
};

const counterSettings: Pick<Workload, "source" | "extra"> = {
  source: toSource({
    writes: ["update counters set n = n + 1 where account in (select account from admitted)"],
  }),
  extra: {
    formatBaseline: (start, update) => `${start}, changed as (${update} returning a.account)
update plain_counters c set n = n + 1 from changed where c.account = changed.account`,
    checkSql: formatLegCheck("sum(n)", "counters"),
  },
};

/** An account may be overdrawn by as much as the others of its family have. */
const formatSharedLimit = (table: string, row: string): string =>
  `-(select sum(balance) from ${table} o where o.family = ${row}.family and o.account <> ${row}.account)`;

const sharedSettings: Pick<Workload, "source" | "extra"> = {
  source: toSource({
    limits: {
      family: { atLeast: { sql: formatSharedLimit("accounts", "accounts") }, check: "after" },
    },
  }),
  extra: {
    setupSql: ["accounts", "plain_accounts"]
      .map(
        (
          table,
        ) => `alter table ${table} add family int generated always as (substr(account, 2)::int / 4) stored;
create index on ${table} (family); analyze ${table}`,
      )
      .join(";"),
    // This locks no other row of the family, so it is faster than a statement that is safe under concurrency.
    formatBaseline: (start, update) =>
      `${start} ${update} and (a.account <> $1 or balance - $3 >= ${formatSharedLimit("plain_accounts", "a")})`,
    checkSql: `select (select sum(balance) from accounts) = (select sum(balance) from plain_accounts) as "isComplete"`,
  },
};

const workloads: readonly Workload[] = [
  {
    ...bosatsuSettings,
    name: "hot",
    hotShare: 0.9,
    title: {
      en: "Bosatsu handlers, 90% to one account",
      ja: "Bosatsu ハンドラー、90% が1つの口座宛て",
    },
    targets: { 100: 5, 1000: 15 },
  },
  {
    ...bosatsuSettings,
    name: "uniform",
    hotShare: 0,
    title: { en: "Bosatsu handlers, uniform accounts", ja: "Bosatsu ハンドラー、口座は一様" },
    targets: { 100: 1.5, 1000: 4 },
  },
  {
    ...rulesSettings,
    name: "rules-hot",
    hotShare: 0.9,
    title: { en: "JSON rules, 90% to one account", ja: "JSON ルール、90% が1つの口座宛て" },
    targets: { 16: 7, 1000: 20 },
  },
  {
    ...rulesSettings,
    name: "rules-uniform",
    hotShare: 0,
    title: { en: "JSON rules, uniform accounts", ja: "JSON ルール、口座は一様" },
    targets: { 1: 0.8, 100: 3.5, 1000: 4 },
  },
  {
    ...historySettings,
    name: "history-hot",
    hotShare: 0.9,
    title: {
      en: "JSON rules with history, 90% to one account",
      ja: "履歴付きの JSON ルール、90% が1つの口座宛て",
    },
    targets: { 1000: 15 },
  },
  {
    ...historySettings,
    name: "history-uniform",
    hotShare: 0,
    title: {
      en: "JSON rules with history, uniform accounts",
      ja: "履歴付きの JSON ルール、口座は一様",
    },
    targets: { 1: 0.6, 100: 2.5 },
  },
  {
    ...counterSettings,
    name: "counter-hot",
    hotShare: 0.9,
    title: {
      en: "JSON rules with a counter in a second table, 90% to one account",
      ja: "別テーブルのカウンター付きの JSON ルール、90% が1つの口座宛て",
    },
    inFlight: [1000],
    targets: { 1000: 10 },
  },
  {
    ...counterSettings,
    name: "counter-uniform",
    hotShare: 0,
    title: {
      en: "JSON rules with a counter in a second table, uniform accounts",
      ja: "別テーブルのカウンター付きの JSON ルール、口座は一様",
    },
    inFlight: [100],
    targets: { 100: 1.5 },
  },
  {
    ...sharedSettings,
    name: "shared-hot",
    hotShare: 0.9,
    title: {
      en: "JSON rules with a shared limit, 90% to one account",
      ja: "共有の限度付きの JSON ルール、90% が1つの口座宛て",
    },
    inFlight: [1000],
    targets: { 1000: 5 },
  },
  {
    ...sharedSettings,
    name: "shared-uniform",
    hotShare: 0,
    title: {
      en: "JSON rules with a shared limit, uniform accounts",
      ja: "共有の限度付きの JSON ルール、口座は一様",
    },
    inFlight: [100],
    targets: { 100: 1 },
  },
];

/**
 * Measures transfers that are sent to PostgreSQL through the admitter's `submit` method, with durable commits. Bosatsu
 * handlers are replayed in full. The baseline (each figure's `reference`) is one hand-tuned SQL statement per transfer.
 */
export const postgresBenchmarks: readonly BenchmarkDefinition[] = workloads.map((workload) => ({
  name: `postgres-${workload.name}`,
  slow: true,
  roundsMax: 5,
  figures: (workload.inFlight ?? inFlightCounts).map((inFlight) =>
    createFigurePlan(workload, inFlight),
  ),
  measure: (rounds) => measureWorkload(workload, rounds),
}));

function toFigureId({ name }: Workload, inFlight: number): string {
  return `admission/postgres-${name}-${inFlight}`;
}

function createFigurePlan(workload: Workload, inFlight: number): FigurePlan {
  const count = inFlight.toLocaleString("en-US");
  const poolSize = Math.min(inFlight, poolSizeMax);
  const limit = workload.targets[inFlight];
  return {
    id: toFigureId(workload, inFlight),
    title: {
      en: `\`yichus/postgres\`: transfers, ${workload.title.en}, ${count} in flight`,
      ja: `\`yichus/postgres\`：振替（${workload.title.ja}、同時 ${count} 件）`,
    },
    unit: "per second",
    better: "more",
    reference: {
      en: `one hand-tuned SQL statement per transfer, ${formatCount(poolSize, "connection")}`,
      ja: `振替ごとに手で調整した SQL 1 文（接続 ${poolSize}）`,
    },
    target: limit === undefined ? null : { of: "ratio", limit },
  };
}

const schemaSql = `
create table accounts (account text primary key, balance bigint not null check (balance >= 0));
create table plain_accounts (like accounts including all);
create table plain_applied (id text collate "C" primary key);
create table history (
  position bigint generated always as identity primary key,
  operation_id text not null, account text not null, amount bigint not null, balance bigint not null);
create table plain_history (like history including all);
insert into accounts select 'a' || g, 1000000 from generate_series(0, ${accountCount - 1}) as g;
insert into plain_accounts table accounts;
create table counters (account text primary key, n bigint not null default 0);
create table plain_counters (like counters including all);
insert into counters select account from accounts;
insert into plain_counters table counters;
analyze accounts, plain_accounts, counters, plain_counters`;

/** Returns one statement that locks both rows in key order, records the id, moves the amount and does any extra work. */
function formatBaselineSql({ extra }: Workload): string {
  const start = `
with locked as (select account from plain_accounts where account in ($1, $2) order by account for update),
recorded as (insert into plain_applied values ($4))`;
  const update = `update plain_accounts a set balance = balance + ${deltaSql} from locked where a.account = locked.account`;
  return extra?.formatBaseline(start, update) ?? `${start} ${update}`;
}

function measureWorkload(workload: Workload, rounds: number): Promise<Measurements> {
  return withDurableServer(async (pool, database) => {
    await pool.query(`${schemaSql}; ${workload.extra?.setupSql ?? ""}`);
    const admitter = await openAdmitter({
      sources: [workload.source],
      database,
      table: "accounts",
      keyColumn: "account",
      balanceColumn: "balance",
      onNotice: () => undefined,
    });
    try {
      const figures = await compareWithBaseline(workload, { pool, admitter }, rounds);
      if (workload.extra && !(await pool.query(workload.extra.checkSql)).rows[0].isComplete)
        throw new Error(`${workload.name} has lost some writes`);
      return { figures };
    } finally {
      await admitter.close();
    }
  });
}

async function compareWithBaseline(
  workload: Workload,
  { pool, admitter }: { readonly pool: pg.Pool; readonly admitter: Admitter },
  rounds: number,
): Promise<Measurements["figures"]> {
  const nextTransfer = createTransferGenerator(workload.hotShare);
  const text = formatBaselineSql(workload);
  const runBaseline = () => {
    const { id, input } = nextTransfer();
    const values = [input.source, input.target, input.amount, id];
    return pool.query({ name: "transfer", text, values });
  };
  const submit = async () => {
    const { verdict, reasons } = await admitter.submit(nextTransfer());
    if (verdict !== "admitted") throw new Error(`a transfer is ${verdict}: ${reasons.join(" ")}`);
  };
  const figures: Record<string, Sample[]> = {};
  for (const inFlight of (workload.inFlight ?? inFlightCounts).toReversed()) {
    const samples: Sample[] = [];
    // The first round opens connections and warms up the code.
    for (let round = 0; round <= rounds; round += 1) {
      const [reference, value] = [
        await runTrial(runBaseline, inFlight),
        await runTrial(submit, inFlight),
      ];
      if (round > 0) samples.push({ value, reference });
    }
    figures[toFigureId(workload, inFlight)] = samples;
  }
  return figures;
}

/** Returns a generator of transfers between different accounts, from a fixed seed. */
function createTransferGenerator(hotShare: number) {
  let seed = 1;
  let count = 0;
  const random = (): number => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed / 2_147_483_647;
  };
  const randomAccount = (): number => 1 + Math.floor(random() * (accountCount - 1));
  return () => {
    const source = randomAccount();
    const target = random() < hotShare ? 0 : randomAccount();
    const amount = 1 + Math.floor(random() * 50);
    const input = { source: `a${source}`, target: `a${target === source ? 0 : target}`, amount };
    count += 1;
    return { id: `o${count}`, operation: "transfer", input };
  };
}

/**
 * Returns the transfers per second of one timed trial with `inFlight` concurrent clients. Each client starts its next
 * transfer when its previous one commits.
 */
async function runTrial(transfer: () => Promise<unknown>, inFlight: number): Promise<number> {
  let count = 0;
  const start = performance.now();
  const runClient = async (): Promise<void> => {
    while (performance.now() < start + trialSeconds * 1000) {
      await transfer();
      count += 1;
    }
  };
  await Promise.all(Array.from({ length: inFlight }, runClient));
  return (count / (performance.now() - start)) * 1000;
}
