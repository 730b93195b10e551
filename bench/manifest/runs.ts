import { readFileSync } from "node:fs";
import { cpus } from "node:os";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { inRoot } from "../../scripts/common/paths.ts";
import type { BenchmarkDefinition, Measurements, Sample } from "../harness/definition.ts";
import { runProgram } from "../harness/programs.ts";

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
    const samples: Sample[] = [];
    for (let round = 0; round < rounds; round += 1) {
      const reference = manifest.runs.reduce((sum) => sum + measureCpuSeconds("-e", "0"), 0);
      samples.push({ value: measureCpuSeconds("scripts/rerun.ts"), reference });
    }
    return { figures: { "manifest/all-once": samples } };
  },
};

/**
 * Runs Node, and returns the CPU time that the whole machine used meanwhile. The command's own time would omit
 * the runs that bubblewrap starts in a PID namespace.
 */
function measureCpuSeconds(...args: readonly string[]): number {
  const start = getBusyMs();
  runProgram([process.execPath, ...args], inRoot());
  return (getBusyMs() - start) / 1000;
}

function getBusyMs(): number {
  return cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys, 0);
}
