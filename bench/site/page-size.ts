import { statSync } from "node:fs";
import path from "node:path";
import { listBuiltFiles, readBuiltPages } from "../../scripts/pages/built-pages.ts";
import { measurePageSizes } from "../../scripts/pages/page-sizes.ts";
import type { BenchmarkDefinition, BilingualText, Measurements } from "../harness/definition.ts";
import { ensureSiteBuilt } from "./repository-copy.ts";

type SizeBudget = BilingualText & {
  readonly id: string;
  readonly maxKilobytes: number;
};

const budgets: readonly SizeBudget[] = [
  {
    id: "site/weight-reading",
    maxKilobytes: 60,
    en: "heaviest page, HTML and CSS",
    ja: "最も重いページとスタイル",
  },
  {
    id: "site/weight-scripts",
    maxKilobytes: 25,
    en: "most JavaScript loaded before any interaction",
    ja: "操作前に読み込む最大のスクリプト",
  },
];

/**
 * Measures download sizes, compressed as a web server would send them. Sizes are deterministic, so one round is
 * enough.
 */
export const pageSizeBenchmark: BenchmarkDefinition = {
  name: "weighing",
  slow: true,
  roundsMax: 1,
  figures: budgets.map(({ id, en, ja, maxKilobytes }) => ({
    id,
    title: { en: `${en}, compressed`, ja: `${ja}（圧縮後）` },
    unit: "kB",
    better: "less",
    reference: { en: "the whole site", ja: "公開している全ファイル" },
    target: { of: "value", limit: maxKilobytes },
  })),
  async measure(): Promise<Measurements> {
    const site = ensureSiteBuilt();
    const { pages } = measurePageSizes(site, "/", readBuiltPages(site, "/"));
    const getFileSize = (name: string) => statSync(path.join(site, name)).size;
    const totalKilobytes =
      listBuiltFiles(site).reduce((sum, name) => sum + getFileSize(name), 0) / 1000;
    const bytesByFigureId = {
      "site/weight-reading": Math.max(
        ...pages.map(({ reading: htmlAndCssBytes }) => htmlAndCssBytes),
      ),
      "site/weight-scripts": Math.max(...pages.map(({ scripts: scriptBytes }) => scriptBytes)),
    };
    return {
      figures: Object.fromEntries(
        Object.entries(bytesByFigureId).map(([id, size]) => [
          id,
          [{ value: size / 1000, reference: totalKilobytes }],
        ]),
      ),
    };
  },
};
