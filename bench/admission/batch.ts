import { join } from "node:path";
import type { BenchmarkDefinition, Measurements } from "../harness/definition.ts";
import { bundleCommand, runProgram } from "../harness/programs.ts";
import { withTemporaryDirectory } from "../harness/temporary-directory.ts";
import { measureCommandCpuTime } from "../harness/timing.ts";
import { batchFile, limits, writeWorkload } from "./workload.ts";

/**
 * Measures `yichus admit` on 8,190 transfers (TigerBeetle's batch size). They share few accounts, so some are deferred.
 * The baseline is a script that decides the same file, but neither explains its decisions nor replays them.
 */
export const batchBenchmark: BenchmarkDefinition = {
  name: "batch",
  figures: [
    {
      id: "admission/batch-command",
      unit: "ms",
      better: "less",
      target: { of: "value", limit: 1000 },
    },
  ],
  measure: (rounds) => withTemporaryDirectory((directory) => measureBatch(directory, rounds)),
};

async function measureBatch(directory: string, rounds: number): Promise<Measurements> {
  const sources = writeWorkload(directory, { transferCount: 8190, accountCount: 50 });
  const yichus = await bundleCommand("yichus");
  const command = [process.execPath, yichus, "admit", ...sources, "--batch", batchFile];
  const script = join(import.meta.dirname, "greedy-loop.mjs");
  const baseline = [process.execPath, script, batchFile, JSON.stringify(limits)];
  // These unmeasured runs also fill the compile cache.
  const [ours, theirs] = [command, baseline].map((each) =>
    runProgram(each, directory)
      .match(/^t\d+(?= .*deferred)/gm)
      ?.join(),
  );
  if (ours === undefined) throw new Error("yichus deferred no transfer");
  if (ours !== theirs) throw new Error("yichus and the greedy loop deferred different transfers");
  const samples = Array.from({ length: rounds }, () => ({
    value: measureCommandCpuTime(command, directory),
    reference: measureCommandCpuTime(baseline, directory),
  }));
  return { figures: { "admission/batch-command": samples } };
}
