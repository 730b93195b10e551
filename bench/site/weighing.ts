import { statSync } from "node:fs";
import path from "node:path";
import { madeFiles, madePages } from "../../scripts/pages/made-pages.ts";
import { weigh } from "../../scripts/pages/weights.ts";
import type { FigurePlan, Found, Part } from "../harness/part.ts";
import { builtSite } from "./copy.ts";

type Weight = FigurePlan["title"] & {
  readonly id: string;
  readonly kilobytesMost: number;
};

const weights: readonly Weight[] = [
  {
    id: "site/weight-reading",
    kilobytesMost: 60,
    en: "heaviest page, HTML and CSS",
    ja: "最も重いページとスタイル",
  },
  {
    id: "site/weight-scripts",
    kilobytesMost: 25,
    en: "most JavaScript loaded before any interaction",
    ja: "操作前に読み込む最大のスクリプト",
  },
];

/** What a reader downloads, packed as a host sends it. A size has no rounds: it is what it is. */
export const weighingPart: Part = {
  name: "weighing",
  slow: true,
  roundsMax: 1,
  figures: weights.map(({ id, en, ja, kilobytesMost }) => ({
    id,
    title: { en: `${en}, compressed`, ja: `${ja}（圧縮後）` },
    unit: "kB",
    better: "less",
    reference: { en: "the whole site", ja: "公開している全ファイル" },
    target: { of: "value", limit: kilobytesMost },
  })),
  async measure(): Promise<Found> {
    const site = builtSite();
    const { pages } = weigh(site, "/", madePages(site, "/"));
    const sizeOf = (name: string) => statSync(path.join(site, name)).size;
    const all = madeFiles(site).reduce((sum, name) => sum + sizeOf(name), 0) / 1000;
    const bytes = {
      "site/weight-reading": Math.max(...pages.map(({ reading }) => reading)),
      "site/weight-scripts": Math.max(...pages.map(({ scripts }) => scripts)),
    };
    return {
      figures: Object.fromEntries(
        Object.entries(bytes).map(([id, size]) => [id, [{ value: size / 1000, reference: all }]]),
      ),
    };
  },
};
