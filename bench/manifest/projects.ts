import { spawnSync } from "node:child_process";
import fs from "node:fs";
import os from "node:os";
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
import { timeAlternatingWallClock } from "../harness/timing.ts";

// Benchmarks the packaged `receipts` command in projects of a realistic size.

const steps = 200;
const largeBytes = 2 * 2 ** 30;

const dvcRepro = { en: "`dvc repro` on the same steps", ja: "同じステップでの `dvc repro`" };

/** Compares `receipts rerun` with `dvc repro`, on independent steps that each turn one file into another. */
export const stepsBenchmark: BenchmarkDefinition = {
  name: "steps",
  slow: true,
  roundsMax: 3,
  figures: [
    {
      id: "manifest/no-change",
      title: { en: `${steps} runs, no change`, ja: `${steps} 件の実行、変更なし` },
      unit: "ms",
      better: "less",
      reference: dvcRepro,
      target: { of: "ratio", limit: 0.3 },
    },
    {
      id: "manifest/one-change",
      title: { en: `${steps} runs, one changed input`, ja: `${steps} 件の実行、入力を一つ変更` },
      unit: "ms",
      better: "less",
      reference: dvcRepro,
      target: { of: "ratio", limit: 0.15 },
    },
  ],
  async measure(rounds): Promise<Measurements> {
    if (spawnSync("dvc", ["--version"]).status !== 0) throw new MissingRequirementError("no-dvc");
    return withTempDirectory(async (root) => {
      const program = await writeReceiptsBundle(root);
      const [receiptsProject, dvcProject] = [
        createStepsProject(root, "ours"),
        createStepsProject(root, "theirs"),
      ];
      const receipts = (status: number, ...args: readonly string[]) =>
        runCommand([process.execPath, program, ...args], receiptsProject, status);
      const dvc = (...args: readonly string[]) => runCommand(["dvc", ...args], dvcProject, 0);
      receipts(0, "accept");
      dvc("init", "--no-scm");
      // Recording existing outputs gives the same state as a first `dvc repro`, in a fraction of its time.
      runCommand(["sh", "-c", allSteps.map(({ script }) => script).join(";")], dvcProject, 0);
      dvc("commit", "--force");
      const repro = () => dvc("repro");
      repro();
      const unchangedTimes = await timeAlternatingWallClock(
        [() => receipts(0, "rerun"), repro],
        rounds,
      );
      let edits = 0;
      const afterEdit = (project: string, work: () => void) => () => {
        edits += 1;
        fs.writeFileSync(path.join(project, "data/7.txt"), `edit ${edits}\n`);
        work();
      };
      const changedTimes = await timeAlternatingWallClock(
        [afterEdit(receiptsProject, () => receipts(1, "rerun")), afterEdit(dvcProject, repro)],
        rounds,
      );
      const figures = {
        "manifest/no-change": pairSamples(unchangedTimes[0], unchangedTimes[1]),
        "manifest/one-change": pairSamples(changedTimes[0], changedTimes[1]),
      };
      return { figures };
    });
  },
};

/** Measures the peak memory of `receipts rerun --all`, which hashes a sparse file and executes a run on it. */
export const largeInputBenchmark: BenchmarkDefinition = {
  name: "large-input",
  slow: true,
  roundsMax: 2,
  figures: [
    {
      id: "manifest/large-input",
      title: { en: "peak memory with a 2 GB input", ja: "2 GB の入力での最大メモリー" },
      unit: "MB",
      better: "less",
      reference: { en: "the same run with an empty input", ja: "入力が空の同じ実行" },
      target: { of: "value", limit: 300 },
    },
  ],
  async measure(rounds): Promise<Measurements> {
    return withTempDirectory(async (root) => {
      const program = await writeReceiptsBundle(root);
      const report =
        "data:text/javascript,process.on('exit',()=>console.log(process.resourceUsage().maxRSS))";
      const measurePeak = (bytes: number) => {
        fs.writeFileSync(path.join(root, "large.bin"), "");
        fs.truncateSync(path.join(root, "large.bin"), bytes);
        // The run has no accepted result, which makes no difference to its execution.
        const output = runCommand(
          [process.execPath, `--import=${report}`, program, "rerun", "--all"],
          root,
          1,
        );
        const size = fs.readFileSync(
          path.join(root, ".receipts/artifacts/large/size/stdout.txt"),
          "utf8",
        );
        if (Number(size) !== bytes) throw new Error(`the run saw ${size} bytes, not ${bytes}`);
        return Number(output.trim().split("\n").at(-1)) / 1000;
      };
      writeProject(root, [createRun("large/size", "wc -c < large.bin", "large.bin")]);
      const samples = Array.from(
        { length: rounds },
        (): Sample => ({ value: measurePeak(largeBytes), reference: measurePeak(0) }),
      );
      return { figures: { "manifest/large-input": samples } };
    });
  },
};

const allSteps = Array.from({ length: steps }, (_, index) => {
  const [input, output] = [`data/${index}.txt`, `out/${index}.txt`];
  return { name: `step-${index}`, input, output, script: `sort ${input} > ${output}` };
});

/** Creates a project that both tools can run. */
function createStepsProject(root: string, name: string): string {
  const project = path.join(root, name);
  for (const each of ["data", "out"]) fs.mkdirSync(path.join(project, each), { recursive: true });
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

/** Runs a command and returns its output. Throws unless it exits with `status`. */
function runCommand([file = "", ...args]: readonly string[], cwd: string, status: number): string {
  const { CI: _ci, GITHUB_ACTIONS: _actions, RECEIPTS_DEPLOY: _deploy, ...inherited } = process.env;
  const env = {
    ...inherited,
    DVC_NO_ANALYTICS: "1",
    DVC_TEST: "1",
    DVC_SITE_CACHE_DIR: path.join(cwd, "../dvc-cache"),
  };
  const result = spawnSync(file, args, { cwd, env, encoding: "utf8" });
  if (result.status === status) return result.stdout;
  throw new Error(
    `${args.join(" ")} exited with code ${result.status}: ${result.stdout}${result.stderr}`,
  );
}

/** Writes the program as it is packaged, and returns its path. */
async function writeReceiptsBundle(root: string): Promise<string> {
  fs.mkdirSync(path.join(root, "bin"));
  for (const [name, bytes] of (await bundleEngine()).files)
    fs.writeFileSync(path.join(root, "bin", name), bytes);
  return path.join(root, "bin", "receipts.mjs");
}

async function withTempDirectory(
  work: (root: string) => Promise<Measurements>,
): Promise<Measurements> {
  const root = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), "receipts-bench-")));
  try {
    return await work(root);
  } finally {
    fs.rmSync(root, { recursive: true, force: true });
  }
}
