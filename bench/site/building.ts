import { appendFileSync, rmSync } from "node:fs";
import path from "node:path";
import type { Copy } from "../../tests/support/copy-of-repository.ts";
import type { Found, Part, Sample } from "../harness/part.ts";
import { clockTime } from "../harness/timing.ts";
import { run, sharedCopy } from "./copy.ts";

/** The builds that an author waits for, in the order in which they follow each other. */
const builds = [
  {
    id: "site/build",
    title: {
      en: "`npm run build` in a fresh checkout",
      ja: "`npm run build`（新しいチェックアウト）",
    },
    limit: 40,
    prepare: ({ folder }: Copy) => {
      for (const name of ["artifacts", "build", "dist", ".astro", "node_modules/.cache"]) {
        rmSync(path.join(folder, name), { recursive: true, force: true });
      }
    },
  },
  {
    id: "site/build-text",
    title: { en: "`npm run build` after a prose edit", ja: "`npm run build`（文章の変更後）" },
    limit: 25,
    prepare: ({ folder }: Copy) =>
      appendFileSync(path.join(folder, "content/posts/en/why-the-watermark.mdx"), "\nMore.\n"),
  },
  {
    id: "site/build-again",
    title: { en: "`npm run build` with no changes", ja: "`npm run build`（変更なし）" },
    limit: 15,
    prepare: () => {},
  },
];

/** Making the whole site, beside rendering its pages alone. */
export const buildingPart: Part = {
  name: "building",
  slow: true,
  roundsMax: 3,
  figures: builds.map(({ id, title, limit }) => ({
    id,
    title,
    unit: "s",
    better: "less",
    reference: { en: "`astro build` alone", ja: "`astro build` だけ" },
    target: { of: "value", limit },
  })),
  async measure(rounds): Promise<Found> {
    const copy = sharedCopy();
    const figures: Record<string, Sample[]> = {};
    for (let round = 0; round < rounds; round += 1) {
      const taken = new Map<string, number>();
      for (const { id, prepare } of builds) {
        prepare(copy);
        taken.set(id, (await clockTime(() => run("build.ts"))) / 1000);
      }
      const astro = "../node_modules/astro/bin/astro.mjs";
      const reference =
        (await clockTime(() => run(astro, "build", "--silent", "--outDir", "build/alone"))) / 1000;
      for (const [id, value] of taken) figures[id] = [...(figures[id] ?? []), { value, reference }];
    }
    return { figures };
  },
};
