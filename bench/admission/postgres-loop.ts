import type {
  BenchmarkDefinition,
  BilingualText,
  FigurePlan,
  Measurements,
  Sample,
} from "../harness/definition.ts";
import {
  type Clients,
  counterSettings,
  formatSharedLimit,
  historySettings,
  type Settings,
  sharedSettings,
  withTables,
} from "./postgres-setup.ts";
import {
  admitTransfer,
  createTransferGenerator,
  repeatRounds,
  runTrial,
} from "./postgres-trial.ts";

type Workload = Settings & {
  readonly name: string;
  readonly title: BilingualText;
  /** The lowest balance of the row `a`. */
  readonly floorSql: string;
  /** Follows each transfer `t` in the loop. */
  readonly writeSql: string;
  readonly target: FigurePlan["target"];
};

const workloads: readonly Workload[] = [
  {
    ...historySettings,
    name: "history",
    title: { en: "history", ja: "履歴" },
    floorSql: "0",
    writeSql: `insert into plain_history (operation_id, account, amount, balance)
      values (t.id, t.source, -t.amount, source_balance), (t.id, t.target, t.amount, target_balance)`,
    target: { of: "ratio", limit: 0.8 },
  },
  {
    ...counterSettings,
    name: "counter",
    title: { en: "a counter", ja: "カウンター" },
    floorSql: "0",
    writeSql: "update plain_counters set n = n + 1 where account in (t.source, t.target)",
    target: { of: "ratio", limit: 0.8 },
  },
  {
    ...sharedSettings,
    name: "shared",
    title: { en: "a shared limit", ja: "共有の限度" },
    floorSql: formatSharedLimit("plain_accounts", "a"),
    writeSql: "null",
    // The admitter also tests the credited row, stores the input and checks the catalog.
    target: null,
  },
];

const loads = [
  {
    inFlight: 100,
    hotShare: 0,
    en: "uniform accounts, batches of 100",
    ja: "口座は一様、100 件のバッチ",
  },
  {
    inFlight: 1000,
    hotShare: 0.9,
    en: "90% to one account, batches of 1,000",
    ja: "90% が1つの口座宛て、1,000 件のバッチ",
  },
] as const;

/** Measures `submit` beside a PL/pgSQL function that receives batches of the same size, and loops over them. */
export const loopBenchmarks: readonly BenchmarkDefinition[] = workloads.map((workload) => ({
  name: `postgres-loop-${workload.name}`,
  slow: true,
  roundsMax: 5,
  figures: loads.map((load) => createFigurePlan(workload, load)),
  measure: (rounds) =>
    withTables(workload, (clients) => compareWithLoop(workload, clients, rounds)),
}));

function createFigurePlan(
  { name, title, target }: Workload,
  load: (typeof loads)[number],
): FigurePlan {
  return {
    id: `admission/postgres-loop-${name}-${load.inFlight}`,
    title: {
      en: `\`yichus/postgres\`: transfers with ${title.en}, ${load.en}`,
      ja: `\`yichus/postgres\`：${title.ja}付きの振替（${load.ja}）`,
    },
    unit: "per second",
    better: "more",
    reference: {
      en: "a hand-written PL/pgSQL loop over each batch",
      ja: "各バッチを処理する手書きの PL/pgSQL ループ",
    },
    target,
  };
}

async function compareWithLoop(
  workload: Workload,
  { pool, admitter }: Clients,
  rounds: number,
): Promise<Measurements> {
  await pool.query(formatFunction(workload));
  const figures: Record<string, readonly Sample[]> = {};
  for (const load of loads) {
    const { inFlight, hotShare } = load;
    const nextTransfer = createTransferGenerator(hotShare, `${inFlight}-`);
    const sendBatch = () => {
      const batch = Array.from({ length: inFlight }, nextTransfer);
      const rows = batch.map(({ id, input }) => ({ id, ...input }));
      return pool.query("select transfer_all($1)", [JSON.stringify(rows)]);
    };
    const submit = () => admitTransfer(admitter, nextTransfer());
    figures[createFigurePlan(workload, load).id] = await repeatRounds(rounds, async () => ({
      reference: (await runTrial(sendBatch, 1)).perSecond * inFlight,
      value: (await runTrial(submit, inFlight)).perSecond,
    }));
  }
  return { figures };
}

/** Returns a function for a single caller: it does not lock its rows in order. */
function formatFunction({ floorSql, writeSql }: Workload): string {
  return `
create function transfer_all(batch json) returns void language plpgsql as $$
declare t record; source_balance bigint; target_balance bigint;
begin
  for t in select * from json_to_recordset(batch) as b (id text, source text, target text, amount bigint) loop
    insert into plain_applied values (t.id);
    update plain_accounts a set balance = balance - t.amount
      where account = t.source and balance - t.amount >= ${floorSql} returning balance into strict source_balance;
    update plain_accounts set balance = balance + t.amount
      where account = t.target returning balance into strict target_balance;
    ${writeSql};
  end loop;
end $$`;
}
