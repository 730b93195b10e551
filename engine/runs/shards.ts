import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { encodeManifest, type Run } from "@receipts/formats/engine/manifest.ts";
import {
  encodeSandboxes,
  type RunEnvironment,
  sandboxesFileName,
} from "@receipts/formats/engine/sandboxes.ts";
import { tryParseJson } from "@receipts/formats/json/try-parse-json.ts";
import { z } from "zod";
import { sha256 } from "../bytes.ts";
import { changeFiles } from "../ownership/owned-directory.ts";
import { findWithheldFiles } from "../privacy/withheld-files.ts";
import { root } from "../project.ts";
import { UnusableFileError } from "../unusable-file.ts";
import type { RunComparison } from "./comparison/compare.ts";
import { compareWithEntry, type RunResult } from "./comparison/compare-run.ts";
import { checkCopies } from "./comparison/output-copies.ts";
import { createPlaceFinder } from "./comparison/output-places.ts";
import { createRedactor } from "./comparison/withheld-content.ts";
import { type Execution, getOutputFiles, storedExecutionSchema } from "./execution/execution.ts";
import { withAssumedInputs } from "./inputs/assumed-inputs.ts";
import { getContentDigest, type InputContent } from "./inputs/content.ts";
import { passesAsInput } from "./inputs/passing-content.ts";
import { type OutputReader, readInputs } from "./inputs/read-inputs.ts";
import { createRunGraph } from "./inputs/run-graph.ts";
import { readManifest } from "./manifest/manifest-file.ts";
import { getRunOptions } from "./manifest/run-options.ts";
import { checkRecordedRun } from "./recorded/check-recorded.ts";
import { createRerunResult, type RerunResult } from "./report/rerun-result.ts";
import { readSandboxes } from "./report/sandbox-report.ts";

// Each machine saves the outputs of its share of the runs, and one machine joins them. A shard contains no verdicts:
// its outputs are compared again where they are joined.

const shardSchema = z.strictObject({
  schema: z.literal("receipts.shard/1"),
  /** The digest of the manifest. */
  manifest: z.string(),
  runs: z.array(
    storedExecutionSchema.extend({
      id: z.string(),
      /** The digest of each input by name, or its `getWithheldVersion`. */
      materials: z.record(z.string(), z.string()),
    }),
  ),
});

type Shard = z.infer<typeof shardSchema>;
type ShardRun = Shard["runs"][number];

const shardName = "shard.json";

/** Saves the executions of a rerun in a directory, for another machine to join. */
export async function saveShard(
  folder: string,
  rerun: Pick<RerunResult, "executions" | "before"> & Partial<Pick<RerunResult, "comparisons">>,
): Promise<void> {
  const { executions, before, comparisons = [] } = rerun;
  const runs: ShardRun[] = [];
  const { inputs: withheld, outputs } = findWithheldFiles(before.runs, root);
  const write = new Map<string, Buffer>();
  for (const [id, execution] of executions) {
    if (before.runs.some((run) => run.id === id && run.recorded)) continue;
    const files = getOutputFiles(execution);
    // An empty stream discloses nothing.
    const secret = [...(outputs.get(id)?.keys() ?? [])].find(
      (name) => execution.products.has(name) || files.get(name)?.length,
    );
    if (secret !== undefined) {
      throw new UnusableFileError(
        `${id}: the output ${secret} is withheld, and a shard would take it to another machine. Execute the runs on one machine.`,
      );
    }
    // The outputs alone do not show that an observed run reads undeclared files, so such a run is left out.
    // So is a new result that may be private.
    const {
      run: measured,
      verdict,
      isUnreviewed,
    } = comparisons.find(({ run }) => run.id === id) ?? {};
    if (measured && (getRunOptions(measured).isTraced || isUnreviewed) && verdict !== "good")
      continue;
    for (const [name, bytes] of files) write.set(`runs/${id}/${name}`, bytes);
    const { exitCode, undeclared, materials, usage } = execution;
    const run = before.runs.find((each) => each.id === id);
    const versions = [...materials].map(([name, bytes]) => [
      name,
      withheld.has(name) ? getWithheldVersion(run, name, bytes) : getContentDigest(bytes),
    ]);
    runs.push({ id, exitCode, undeclared, materials: Object.fromEntries(versions), usage });
  }
  const shard: Shard = {
    schema: "receipts.shard/1",
    manifest: sha256(Buffer.from(encodeManifest(before))),
    runs,
  };
  write.set(shardName, Buffer.from(`${JSON.stringify(shard, null, 2)}\n`));
  write.set(sandboxesFileName, Buffer.from(encodeSandboxes(executions)));
  const directory = { base: folder, record: path.join(folder, ".owned-shard") };
  changeFiles(
    { ...directory, mayRestore: (_, isWritten) => isWritten, adoptsIdentical: true },
    { write, remove: () => true },
  );
}

/** Compares the shards below a directory. Throws if a run is missing or duplicated, or if a shard is out of date. */
export async function joinShards(
  directory: string,
  onCompared: (comparison: RunComparison) => void,
): Promise<RerunResult> {
  const file = await readManifest();
  const saved = await readShards(directory, sha256(Buffer.from(file.text)));
  const results: RunResult[] = [];
  const graph = createRunGraph(file.manifest.runs);
  const { readOutput } = graph;
  const redact = createRedactor(graph);
  const getPlaces = createPlaceFinder(file.manifest.runs);
  const compareSaved = async (entry: Run): Promise<RunResult> => {
    const run = withAssumedInputs(entry, graph.getCurrent(entry));
    const execution = await readExecution(run, saved, readOutput);
    return { comparison: compareWithEntry(entry, run, execution, file.text), execution };
  };
  for (const entry of file.manifest.runs) {
    const result = entry.recorded
      ? checkRecordedRun(entry, { graph, manifestText: file.text })
      : await compareSaved(entry);
    const outputs = result.execution ?? result.accepted;
    const comparison = redact(checkCopies(result.comparison, outputs, getPlaces));
    onCompared(comparison);
    results.push({ ...result, comparison });
  }
  return createRerunResult(results, file);
}

type SavedRun = {
  readonly run: ShardRun;
  readonly directory: string;
  readonly environment: RunEnvironment | undefined;
};
type SavedRuns = ReadonlyMap<string, SavedRun>;

/** Identifies a withheld input without its digest. A changed input makes its run `bad`, whatever the change is. */
function getWithheldVersion(run: Run | undefined, name: string, content: InputContent): string {
  const pinned = run?.materials.find((input) => input.name === name);
  return run && passesAsInput(run, pinned, getContentDigest(content)) ? "accepted" : "changed";
}

function createShardError(problem: string): UnusableFileError {
  return new UnusableFileError(`${problem}. Save the shard again with \`rerun --save\`.`);
}

async function readShards(directory: string, manifest: string): Promise<SavedRuns> {
  const saved = new Map<string, SavedRun>();
  for (const shardDirectory of await listShardDirectories(directory)) {
    const file = path.join(shardDirectory, shardName);
    const text = await readFile(file, "utf8").catch(() => "");
    const shard = shardSchema.safeParse(tryParseJson(text)).data;
    if (shard === undefined)
      throw createShardError(`${file}: missing, truncated or not a shard file`);
    if (shard.manifest !== manifest) {
      throw createShardError(`${file}: saved from a different deploy-manifest.json`);
    }
    const sandboxes = readSandboxes(shardDirectory);
    for (const run of shard.runs) {
      const duplicate = saved.get(run.id);
      if (duplicate !== undefined) {
        throw new UnusableFileError(
          `${run.id} is in two shards: ${duplicate.directory}, ${shardDirectory}. Remove one.`,
        );
      }
      saved.set(run.id, {
        run,
        directory: path.join(shardDirectory, "runs", run.id),
        environment: sandboxes.get(run.id),
      });
    }
  }
  return saved;
}

/** Returns the subdirectories, or the directory itself: GitHub unpacks a single artifact without a subdirectory. */
async function listShardDirectories(directory: string): Promise<readonly string[]> {
  const entries = await readdir(directory, { withFileTypes: true }).catch(() => {
    throw createShardError(`${directory}: not a readable directory`);
  });
  if (entries.some(({ name }) => name === shardName)) return [directory];
  return entries
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => path.join(directory, name));
}

async function readExecution(
  run: Run,
  saved: SavedRuns,
  readOutput: OutputReader,
): Promise<Execution> {
  const savedRun = saved.get(run.id);
  if (savedRun === undefined) throw createShardError(`${run.id} is in no shard`);
  const { exitCode, undeclared, materials: digests, usage } = savedRun.run;
  const materials = readInputs(run, root, readOutput);
  const missing = Object.keys(digests).find((name) => !materials.has(name));
  if (missing !== undefined)
    throw createShardError(`${run.id} ran with ${missing}, which is missing`);
  for (const [name, bytes] of materials) {
    if (
      [getContentDigest(bytes), getWithheldVersion(run, name, bytes)].includes(digests[name] ?? "")
    )
      continue;
    throw createShardError(`${run.id} ran with a different version of ${name}`);
  }
  const read = (name: string) =>
    readFile(path.join(savedRun.directory, name)).catch(() => {
      throw createShardError(`${path.join(savedRun.directory, name)}: missing or unreadable`);
    });
  const products = new Map<string, Buffer>();
  for (const { name } of run.products) {
    const bytes = await read(name).catch(() => undefined);
    if (bytes !== undefined) products.set(name, bytes);
  }
  return {
    exitCode,
    undeclared,
    materials,
    products,
    ...savedRun.environment,
    stdout: await read("stdout.txt"),
    stderr: await read("stderr.txt"),
    usage,
  };
}
