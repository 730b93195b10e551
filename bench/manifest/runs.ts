import { spawnSync } from "node:child_process";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { compareExecution, execute, readManifest } from "receipts/runs/index.ts";
import { shortRunOptions } from "receipts/runs/programs/index.ts";
import { inRoot } from "../../scripts/common/paths.ts";
import { bundlePrograms } from "../../scripts/programs/bundle-cache.ts";
import { toNodeProgram } from "../../scripts/programs/provider.ts";
import {
  type BenchmarkDefinition,
  type Measurements,
  pairSamples,
  type Sample,
} from "../harness/definition.ts";
import { measureCommandCpuTime, timeAlternatingWallClock } from "../harness/timing.ts";

const sampleRunId = "admission/escrow";

/**
 * Measures the overhead that the engine adds to one run (a command listed in the manifest): creating a fresh
 * directory, restricting permissions and comparing the outputs. The baseline (`reference`) is the bundled program
 * alone.
 */
export const overheadBenchmark: BenchmarkDefinition = {
  name: "overhead",
  figures: [
    {
      id: "manifest/overhead",
      unit: "ms",
      better: "less",
      target: { of: "excess", limit: 150 },
    },
  ],
  async measure(rounds): Promise<Measurements> {
    const sampleRun = await loadSampleRun();
    const [withEngine, withoutEngine] = await timeAlternatingWallClock(
      [() => runWithEngine(sampleRun), () => runDirectly(sampleRun)],
      rounds * 2,
    );
    return { figures: { "manifest/overhead": pairSamples(withEngine, withoutEngine) } };
  },
};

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
  async measure(rounds): Promise<Measurements> {
    const { manifest } = await readManifest();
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

type SampleRun = { readonly run: Run; readonly program: string; readonly manifestText: string };

async function loadSampleRun(): Promise<SampleRun> {
  const { manifest, text: manifestText } = await readManifest();
  const run = manifest.runs.find(({ id }) => id === sampleRunId);
  const program = (await bundlePrograms(["yichus"])).get("yichus");
  if (run === undefined || program === undefined)
    throw new Error(`there is no ${sampleRunId} to run`);
  return { run, program, manifestText };
}

/**
 * Executes a run as `npm run rerun` does. Throws unless the verdict is `good`, which means that the outputs match the
 * accepted (recorded) results.
 */
async function runWithEngine({ run, program, manifestText }: SampleRun): Promise<void> {
  // `judge` compares the outputs of the execution with the accepted ones.
  const { verdict } = compareExecution(
    run,
    await execute(run, toNodeProgram(program)),
    manifestText,
  );
  if (verdict !== "good") throw new Error(`${run.id} is ${verdict}`);
}

/**
 * Starts a run's program without the engine. The last `--result` flag wins, so appending one keeps the result file out
 * of the source directory.
 */
function runDirectly({ run, program }: SampleRun): void {
  const resultOverride = ["--result", inRoot("build", "bench-result.json")];
  // `shortRunOptions` holds the V8 flags with which the engine starts Node.
  const args = [...shortRunOptions, program, ...run.command.slice(1), ...resultOverride];
  const { status } = spawnSync(process.execPath, args, { cwd: inRoot(run.directory) });
  if (status !== run.exitCode) throw new Error(`${run.id} ended with ${status}`);
}
