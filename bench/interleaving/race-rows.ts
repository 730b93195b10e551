import { findInstallation } from "@receipts/postgres/installations.ts";
import { startServer } from "../../solver/race/database/start-server.ts";
import { parseRaceFile } from "../../solver/race/front-ends/files/parse-file.ts";
import { raceFile } from "../../solver/race/front-ends/files/race-transactions.ts";
import { isPassingLevel } from "../../solver/race/result/verdict.ts";
import type { RaceMode } from "../../solver/race/scheduler/race-mode.ts";
import {
  type BenchmarkDefinition,
  type Measurements,
  MissingRequirementError,
  pairSamples,
} from "../harness/definition.ts";
import { checkoutRace, jobsRace, ownRowsRace, readAfterWriteRace } from "./row-races.ts";

type RowCase = {
  readonly id: string;
  readonly title: { readonly en: string; readonly ja: string };
  readonly text: string;
  readonly limit: number;
  readonly mode?: RaceMode;
};

const cases: readonly RowCase[] = [
  {
    id: "interleaving/race-own-rows",
    title: {
      en: "runs to decide two calls with 10 updates of their own rows and a shared counter",
      ja: "自分の行を 10 回更新し、カウンターを共有する呼び出し2つを判定するまでの実行回数",
    },
    text: ownRowsRace,
    limit: 100,
  },
  {
    id: "interleaving/race-read-after-write",
    title: {
      en: "runs to decide two calls that update a row of their own and read it 7 times",
      ja: "自分の行を更新して 7 回読む呼び出し2つを判定するまでの実行回数",
    },
    text: readAfterWriteRace,
    limit: 100,
  },
  {
    id: "interleaving/race-checkout",
    title: {
      en: "runs to decide two checkouts of 55 statements, with `--ignore-order ids`",
      ja: "55 文のチェックアウト2つを判定するまでの実行回数（`--ignore-order ids`）",
    },
    text: checkoutRace,
    limit: 200,
    mode: { ignoredOrders: ["ids"] },
  },
  {
    id: "interleaving/race-autocommit",
    title: {
      en: "runs to decide two calls of 4 autocommit updates, in both passes",
      ja: "自動コミットの更新 4 回の呼び出し2つを、両方のパスで判定するまでの実行回数",
    },
    text: jobsRace,
    limit: 200,
  },
];

/** Counts the runs that decide correct calls which mostly work on rows of their own, in the same tables. */
export const raceRowsBenchmark: BenchmarkDefinition = {
  name: "race-rows",
  slow: true,
  roundsMax: 1,
  figures: cases.map(({ id, title, limit }) => ({
    id,
    title,
    unit: "runs",
    better: "less",
    reference: { en: "their interleavings", ja: "インターリービングの総数" },
    target: { of: "value", limit },
  })),
  async measure(): Promise<Measurements> {
    if (findInstallation() === undefined) throw new MissingRequirementError("no-server");
    const { directory, stop } = await startServer();
    try {
      const figures: Record<string, ReturnType<typeof pairSamples>> = {};
      for (const rowCase of cases) figures[rowCase.id] = await countRuns(directory, rowCase);
      return { figures };
    } finally {
      await stop();
    }
  },
};

async function countRuns(directory: string, { id, text, mode }: RowCase) {
  const parsed = parseRaceFile(text);
  if (!parsed.ok) throw new Error(`the race of ${id} can't be read`);
  let runs = 0;
  const { levels } = await raceFile(directory, parsed.value.file, {
    source: { path: "race.sql", sha256: "0".repeat(64) },
    levels: ["read committed"],
    runsMax: 2000,
    mode,
    onRun: (_, count) => {
      runs = count;
    },
  });
  const [level] = levels;
  if (level === undefined || !isPassingLevel(level))
    throw new Error(`the race of ${id} does not pass`);
  return pairSamples([runs], [Number(level.orders) + Number(level.overlap?.orders ?? 0)]);
}
