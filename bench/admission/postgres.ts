import { formatCount } from "@receipts/formats/text/plural.ts";
import type {
  BenchmarkDefinition,
  BilingualText,
  FigurePlan,
  Measurements,
  Sample,
} from "../harness/definition.ts";
import { poolSizeMax } from "./durable-server.ts";
import {
  bosatsuSettings,
  type Clients,
  counterSettings,
  formatBaselineSql,
  historySettings,
  rulesSettings,
  type Settings,
  sharedSettings,
  withTables,
} from "./postgres-setup.ts";
import {
  admitTransfer,
  createTransferGenerator,
  repeatRounds,
  runTrial,
  sendStatement,
} from "./postgres-trial.ts";

const inFlightCounts = [1, 16, 100, 1000];

type Workload = Settings & {
  readonly name: string;
  /** The default is `inFlightCounts`. */
  readonly inFlight?: readonly number[];
  /** The fraction of transfers that go to a single hot account. */
  readonly hotShare: number;
  readonly title: BilingualText;
  /** The target throughput, as a multiple of the baseline's, keyed by the number of transfers in flight. */
  readonly targets?: Readonly<Record<number, number>>;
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
  },
  {
    ...historySettings,
    name: "history-uniform",
    hotShare: 0,
    title: {
      en: "JSON rules with history, uniform accounts",
      ja: "履歴付きの JSON ルール、口座は一様",
    },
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
    targets: { 1000: 1.3 },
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
    targets: { 100: 1.3 },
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
  measure: (rounds) =>
    withTables(workload, (clients) => compareWithBaseline(workload, clients, rounds)),
}));

function toFigureId({ name }: Workload, inFlight: number): string {
  return `admission/postgres-${name}-${inFlight}`;
}

function createFigurePlan(workload: Workload, inFlight: number): FigurePlan {
  const count = inFlight.toLocaleString("en-US");
  const poolSize = Math.min(inFlight, poolSizeMax);
  const limit = workload.targets?.[inFlight];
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

async function compareWithBaseline(
  workload: Workload,
  { pool, admitter }: Clients,
  rounds: number,
): Promise<Measurements> {
  const nextTransfer = createTransferGenerator(workload.hotShare);
  const text = formatBaselineSql(workload);
  const runBaseline = () => sendStatement(pool, text, nextTransfer());
  const submit = () => admitTransfer(admitter, nextTransfer());
  const figures: Record<string, readonly Sample[]> = {};
  for (const inFlight of (workload.inFlight ?? inFlightCounts).toReversed()) {
    figures[toFigureId(workload, inFlight)] = await repeatRounds(rounds, async () => ({
      reference: (await runTrial(runBaseline, inFlight)).perSecond,
      value: (await runTrial(submit, inFlight)).perSecond,
    }));
  }
  return { figures };
}
