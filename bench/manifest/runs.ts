import { readFileSync } from "node:fs";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { inRoot } from "../../scripts/common/paths.ts";
import type { BenchmarkDefinition, Measurements, Sample } from "../harness/definition.ts";
import { measureCommandCpuTime } from "../harness/timing.ts";

/** Measures rerunning the whole manifest from the command line. */
export const fullRerunBenchmark: BenchmarkDefinition = {
  name: "passes",
  slow: true,
  roundsMax: 3,
  figures: [
    {
      id: "manifest/all-once",
      unit: "s",
      better: "less",
      target: { of: "value", limit: 85 },
    },
  ],
  measure(rounds): Measurements {
    const manifest = decodeManifest(readFileSync(inRoot("deploy-manifest.json"), "utf8"));
    const measureCpuSeconds = (...args: readonly string[]) =>
      measureCommandCpuTime([process.execPath, ...args], inRoot()) / 1000;
    const samples: Sample[] = [];
    for (let round = 0; round < rounds; round += 1) {
      const reference = manifest.runs.reduce((sum) => sum + measureCpuSeconds("-e", "0"), 0);
      samples.push({ value: measureCpuSeconds("scripts/rerun.ts"), reference });
    }
    return { figures: { "manifest/all-once": samples } };
  },
};
