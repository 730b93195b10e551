import { spawnSync } from "node:child_process";
import fs from "node:fs";
import path from "node:path";
import { encodeManifest, type Run } from "@receipts/formats/engine/manifest.ts";
import { bundleEngine } from "../../scripts/pack/engine-bundle.ts";
import {
  type BenchmarkDefinition,
  type Measurements,
  MissingRequirementError,
  pairSamples,
  type Sample,
} from "../harness/definition.ts";
import { measurePeakMemory } from "../harness/memory.ts";
import { withTemporaryDirectory } from "../harness/temporary-directory.ts";
import { timeAlternatingWallClock } from "../harness/timing.ts";

// Benchmarks the packaged `receipts` command in projects of a realistic size.

const stepCount = 200;
const largeInputBytes = 2 * 2 ** 30;

/**
 * Compares `receipts rerun` with `dvc repro` (the baseline, or `reference`) on independent steps that each turn one
 * file into another.
 */
export const stepsBenchmark: BenchmarkDefinition = {
  name: "steps",
  slow: true,
  roundsMax: 3,
  figures: [
    {
      id: "manifest/no-change",
      unit: "ms",
      better: "less",
      target: { of: "ratio", limit: 0.3 },
    },
    {
      id: "manifest/one-change",
      unit: "ms",
      better: "less",
      target: { of: "ratio", limit: 0.15 },
    },
    { id: "manifest/all-executed", unit: "ms", better: "less", target: null },
  ],
  async measure(rounds): Promise<Measurements> {
    if (spawnSync("dvc", ["--version"]).status !== 0) throw new MissingRequirementError("no-dvc");
    return withTemporaryDirectory(async (root) => {
      const program = await writeReceiptsBundle(root);
      const [receiptsProject, dvcProject] = [
        createStepsProject(root, "ours"),
        createStepsProject(root, "theirs"),
      ];
      const runReceipts = (expectedExitCode: number, ...args: readonly string[]) =>
        runCommand([process.execPath, program, ...args], receiptsProject, expectedExitCode);
      const runDvc = (...args: readonly string[]) => runCommand(["dvc", ...args], dvcProject, 0);
      runReceipts(0, "accept");
      runDvc("init", "--no-scm");
      // Recording existing outputs gives the same state as a first `dvc repro`, in a fraction of its time.
      runCommand(["sh", "-c", allSteps.map(({ script }) => script).join(";")], dvcProject, 0);
      runDvc("commit", "--force");
      const runDvcRepro = () => runDvc("repro");
      runDvcRepro();
      const unchangedTimes = await timeAlternatingWallClock(
        [() => runReceipts(0, "rerun"), runDvcRepro],
        rounds,
      );
      let editCount = 0;
      const createEditTask = (project: string, callback: () => void) => () => {
        editCount += 1;
        fs.writeFileSync(path.join(project, "data/7.txt"), `edit ${editCount}\n`);
        callback();
      };
      const changedTimes = await timeAlternatingWallClock(
        [
          createEditTask(receiptsProject, () => runReceipts(1, "rerun")),
          createEditTask(dvcProject, runDvcRepro),
        ],
        rounds,
      );
      // The edited result is accepted, so that `rerun` exits with code 0 only if it reproduces every output.
      runReceipts(0, "accept");
      const executedTimes = await timeAlternatingWallClock(
        [() => runReceipts(0, "rerun", "--all"), () => runDvc("repro", "--force")],
        rounds,
      );
      const figures = {
        "manifest/no-change": pairSamples(unchangedTimes[0], unchangedTimes[1]),
        "manifest/one-change": pairSamples(changedTimes[0], changedTimes[1]),
        "manifest/all-executed": pairSamples(executedTimes[0], executedTimes[1]),
      };
      return { figures };
    });
  },
};

/**
 * Measures the peak memory of `receipts rerun --all` when it hashes a large sparse file and runs a command that reads
 * it.
 */
export const largeInputBenchmark: BenchmarkDefinition = {
  name: "large-input",
  slow: true,
  roundsMax: 2,
  figures: [
    {
      id: "manifest/large-input",
      unit: "MB",
      better: "less",
      target: { of: "value", limit: 300 },
    },
  ],
  async measure(rounds): Promise<Measurements> {
    return withTemporaryDirectory(async (root) => {
      const program = await writeReceiptsBundle(root);
      const measurePeak = (bytes: number) => {
        fs.writeFileSync(path.join(root, "large.bin"), "");
        fs.truncateSync(path.join(root, "large.bin"), bytes);
        // The command exits with code 1 because no expected result was recorded for the run. The run is executed in
        // the same way regardless.
        const peak = measurePeakMemory([program, "rerun", "--all"], {
          cwd: root,
          env: createEnvironment(root),
          exitCode: 1,
        });
        const size = fs.readFileSync(
          path.join(root, ".receipts/artifacts/large/size/stdout.txt"),
          "utf8",
        );
        if (Number(size) !== bytes) throw new Error(`the run saw ${size} bytes, not ${bytes}`);
        return peak;
      };
      writeProject(root, [createRun("large/size", "wc -c < large.bin", "large.bin")]);
      const samples = Array.from(
        { length: rounds },
        (): Sample => ({ value: measurePeak(largeInputBytes), reference: measurePeak(0) }),
      );
      return { figures: { "manifest/large-input": samples } };
    });
  },
};

const allSteps = Array.from({ length: stepCount }, (_, index) => {
  const [input, output] = [`data/${index}.txt`, `out/${index}.txt`];
  return { name: `step-${index}`, input, output, script: `sort ${input} > ${output}` };
});

/** Creates a project that both tools can run. */
function createStepsProject(root: string, name: string): string {
  const project = path.join(root, name);
  for (const directory of ["data", "out"])
    fs.mkdirSync(path.join(project, directory), { recursive: true });
  for (const { input } of allSteps) fs.writeFileSync(path.join(project, input), `${input}\nb\na\n`);
  const stages = allSteps.map(({ name, input, output, script }) => [
    name,
    { cmd: script, deps: [input], outs: [output] },
  ]);
  fs.writeFileSync(
    path.join(project, "dvc.yaml"),
    JSON.stringify({ stages: Object.fromEntries(stages) }),
  );
  const runs = allSteps.map(({ name, input, output, script }) => ({
    ...createRun(`steps/${name}`, script, input),
    products: [{ name: output, mediaType: "text/plain" }],
    directories: ["out"],
  }));
  writeProject(project, runs);
  return project;
}

/**
 * Returns the manifest entry that `receipts add` writes for a script with one input. `materials` are its inputs and
 * `products` its outputs.
 */
function createRun(id: string, script: string, input: string): Run {
  return {
    id,
    title: { en: id },
    directory: ".",
    command: ["sh", "-c", script],
    exitCode: 0,
    materials: [{ name: input }],
    products: [],
    byproducts: [{ name: "stdout" }],
    requires: [],
    pages: [],
    observed: true,
  };
}

function writeProject(project: string, runs: Run[]): void {
  fs.mkdirSync(path.join(project, ".receipts"));
  const manifest = encodeManifest({ schema: "receipts.manifest/3", runs });
  fs.writeFileSync(path.join(project, "deploy-manifest.json"), manifest);
}

/** Runs a command and returns its standard output. Throws unless it exits with `expectedExitCode`. */
function runCommand(
  [file = "", ...args]: readonly string[],
  cwd: string,
  expectedExitCode: number,
): string {
  const result = spawnSync(file, args, { cwd, env: createEnvironment(cwd), encoding: "utf8" });
  if (result.status === expectedExitCode) return result.stdout;
  throw new Error(
    `${args.join(" ")} exited with code ${result.status}: ${result.stdout}${result.stderr}`,
  );
}

function createEnvironment(cwd: string): NodeJS.ProcessEnv {
  const { CI: _ci, GITHUB_ACTIONS: _actions, RECEIPTS_DEPLOY: _deploy, ...inherited } = process.env;
  return {
    ...inherited,
    DVC_NO_ANALYTICS: "1",
    DVC_TEST: "1",
    DVC_SITE_CACHE_DIR: path.join(cwd, "../dvc-cache"),
  };
}

/** Writes the bundled `receipts` command, as shipped in its npm package, and returns its path. */
async function writeReceiptsBundle(root: string): Promise<string> {
  fs.mkdirSync(path.join(root, "bin"));
  for (const [name, bytes] of (await bundleEngine()).files)
    fs.writeFileSync(path.join(root, "bin", name), bytes);
  return path.join(root, "bin", "receipts.mjs");
}
