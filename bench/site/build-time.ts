import { appendFileSync, rmSync } from "node:fs";
import path from "node:path";
import type { RepositoryCopy } from "../../tests/support/repository-copy.ts";
import type { BenchmarkDefinition, Measurements, Sample } from "../harness/definition.ts";
import { measureWallTime } from "../harness/timing.ts";
import { getSharedCopy, runInCopy } from "./repository-copy.ts";

/** The build scenarios to measure, in the order in which they run. `limit` is the target time in seconds. */
const buildScenarios = [
  {
    id: "site/build",
    limit: 40,
    prepare: ({ directory }: RepositoryCopy) => {
      for (const name of ["artifacts", "build", "dist", ".astro", "node_modules/.cache"]) {
        rmSync(path.join(directory, name), { recursive: true, force: true });
      }
    },
  },
  {
    id: "site/build-text",
    limit: 25,
    prepare: ({ directory }: RepositoryCopy) =>
      appendFileSync(path.join(directory, "content/posts/en/why-the-watermark.mdx"), "\nMore.\n"),
  },
  {
    id: "site/build-again",
    limit: 15,
    prepare: () => {},
  },
];

/** Measures the full site build. The baseline (`reference`) is `astro build` alone, which only renders the pages. */
export const buildTimeBenchmark: BenchmarkDefinition = {
  name: "building",
  slow: true,
  // A round takes ten minutes on two cores.
  roundsMax: 1,
  figures: buildScenarios.map(({ id, limit }) => ({
    id,
    unit: "s",
    better: "less",
    target: { of: "value", limit },
  })),
  async measure(rounds): Promise<Measurements> {
    const copy = getSharedCopy();
    const figures: Record<string, Sample[]> = {};
    for (let round = 0; round < rounds; round += 1) {
      const durations = new Map<string, number>();
      for (const { id, prepare } of buildScenarios) {
        prepare(copy);
        durations.set(id, (await measureWallTime(() => runInCopy("build.ts"))) / 1000);
      }
      const astroBin = "../node_modules/astro/bin/astro.mjs";
      const reference =
        (await measureWallTime(() =>
          runInCopy(astroBin, "build", "--silent", "--outDir", "build/alone"),
        )) / 1000;
      for (const [id, value] of durations)
        figures[id] = [...(figures[id] ?? []), { value, reference }];
    }
    return { figures };
  },
};
