import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { encodeManifest, type Run } from "@receipts/formats/engine/manifest.ts";
import {
  encodeSandboxes,
  type Sandbox,
  sandboxesFileName,
} from "@receipts/formats/engine/sandboxes.ts";
import { z } from "zod";
import { changeFiles } from "../ownership/owned-directory.ts";
import { withheldInputs } from "../privacy/withheld-inputs.ts";
import { root } from "../project.ts";
import { filesOf } from "./accepted.ts";
import { heldToAccepted, type Judged, judge } from "./compare.ts";
import { parsedJson, sha256 } from "./differences.ts";
import type { Execution } from "./execution.ts";
import { type Content, digestOfContent } from "./inputs/content.ts";
import { type OutputReader, readInputs } from "./inputs/read-inputs.ts";
import { readManifest } from "./manifest-file.ts";
import { openPipeline } from "./pipeline.ts";
import { concluded, type Rerun } from "./rerun-all.ts";
import { readSandboxes } from "./sandbox-report.ts";
import { UnusableFile } from "./unusable-file.ts";

// Rows spread over machines: each leaves what its rows gave in a folder, and one machine joins them.
// The verdicts of a shard do not travel. Its bytes do, and they are compared anew where they are joined.

const shardSchema = z.strictObject({
  schema: z.literal("receipts.shard/1"),
  /** Digest of the manifest that the rows were taken from. */
  manifest: z.string(),
  runs: z.array(
    z.strictObject({
      id: z.string(),
      exitCode: z.int(),
      undeclared: z.array(z.string()),
      /** The digest of each input by name, or its `withheldVersion`. */
      materials: z.record(z.string(), z.string()),
      usage: z.strictObject({
        startedOn: z.string(),
        durationMs: z.int(),
        peakMemoryBytes: z.int().optional(),
      }),
    }),
  ),
});

type Shard = z.infer<typeof shardSchema>;
type ShardRun = Shard["runs"][number];

const shardName = "shard.json";

/** Leaves what the rows of a pass gave in `folder`, for another machine to join. */
export async function saveShard(
  folder: string,
  {
    executions,
    before,
    judged = [],
  }: Pick<Rerun, "executions" | "before"> & Partial<Pick<Rerun, "judged">>,
): Promise<void> {
  const runs: ShardRun[] = [];
  const withheld = withheldInputs(before.runs, root);
  const write = new Map<string, Buffer>();
  for (const [id, execution] of executions) {
    // The outputs alone do not show that an observed run reads undeclared files, so such a run is left out.
    if (judged.some(({ row, verdict }) => row.id === id && row.observed && verdict !== "good"))
      continue;
    for (const [name, bytes] of filesOf(execution)) write.set(`runs/${id}/${name}`, bytes);
    const { exitCode, undeclared, materials, usage } = execution;
    const run = before.runs.find((each) => each.id === id);
    const versions = [...materials].map(([name, bytes]) => [
      name,
      withheld.has(name) ? withheldVersion(run, name, bytes) : digestOfContent(bytes),
    ]);
    const { peakMemoryBytes: peak, ...clocks } = usage;
    runs.push({
      id,
      exitCode,
      undeclared: [...undeclared],
      materials: Object.fromEntries(versions),
      usage: { ...clocks, ...(peak === undefined ? {} : { peakMemoryBytes: peak }) },
    });
  }
  const shard: Shard = {
    schema: "receipts.shard/1",
    manifest: sha256(Buffer.from(encodeManifest(before))),
    runs,
  };
  write.set(shardName, Buffer.from(`${JSON.stringify(shard, null, 2)}\n`));
  const sandboxes = [...executions].map(([id, { sandbox }]) => [id, sandbox] as const);
  write.set(sandboxesFileName, Buffer.from(encodeSandboxes(sandboxes)));
  const directory = { base: folder, record: path.join(folder, ".owned-shard") };
  changeFiles(
    { ...directory, mayRestore: (_, isWritten) => isWritten, adoptsIdentical: true },
    { write, remove: () => true },
  );
}

/**
 * Joins the shards that lie below `folder` into one pass over the manifest, and judges every row. Throws
 * when a row is in none of them or in two, or when one was made from another manifest or other files.
 */
export async function joinShards(
  folder: string,
  onJudged: (judged: Judged) => void,
): Promise<Rerun> {
  const file = await readManifest();
  const saved = await readShards(folder, sha256(Buffer.from(file.text)));
  const executions = new Map<string, Execution>();
  const results: Judged[] = [];
  const { outputOf } = openPipeline(file.manifest.runs);
  for (const run of file.manifest.runs) {
    const execution = await executionOf(run, saved, outputOf);
    executions.set(run.id, execution);
    const judged = await heldToAccepted(await judge(run, execution, file.text));
    onJudged(judged);
    results.push(judged);
  }
  return concluded(results, { executions, unavailable: new Map() }, file);
}

type SavedRun = {
  readonly run: ShardRun;
  readonly folder: string;
  readonly sandbox: Sandbox | undefined;
};
type Saved = ReadonlyMap<string, SavedRun>;

/** Identifies a withheld input without its digest. A changed input makes its run `bad`, whatever the change is. */
function withheldVersion(run: Run | undefined, name: string, content: Content): string {
  const pinned = run?.materials.find((input) => input.name === name)?.digest?.sha256;
  return pinned === digestOfContent(content) ? "accepted" : "changed";
}

function unusable(problem: string): UnusableFile {
  return new UnusableFile(`${problem}. Save the shard again with \`rerun --save\`.`);
}

async function readShards(folder: string, manifest: string): Promise<Saved> {
  const saved = new Map<string, SavedRun>();
  for (const own of await shardFolders(folder)) {
    const file = path.join(own, shardName);
    const text = await readFile(file, "utf8").catch(() => "");
    const shard = shardSchema.safeParse(parsedJson(text)).data;
    if (shard === undefined) throw unusable(`${file}: missing, truncated or not a shard file`);
    if (shard.manifest !== manifest) {
      throw unusable(`${file}: saved from a different deploy-manifest.json`);
    }
    const sandboxes = readSandboxes(own);
    for (const run of shard.runs) {
      const twin = saved.get(run.id);
      if (twin !== undefined) {
        throw new UnusableFile(`${run.id} is in two shards: ${twin.folder}, ${own}. Remove one.`);
      }
      saved.set(run.id, {
        run,
        folder: path.join(own, "runs", run.id),
        sandbox: sandboxes.get(run.id),
      });
    }
  }
  return saved;
}

/**
 * Returns the shards' folders below `folder`, or `folder` itself: GitHub unpacks a single artifact without a
 * subfolder.
 */
async function shardFolders(folder: string): Promise<readonly string[]> {
  const entries = await readdir(folder, { withFileTypes: true }).catch(() => {
    throw unusable(`${folder}: not a readable directory`);
  });
  if (entries.some(({ name }) => name === shardName)) return [folder];
  return entries.filter((entry) => entry.isDirectory()).map(({ name }) => path.join(folder, name));
}

async function executionOf(run: Run, saved: Saved, outputOf: OutputReader): Promise<Execution> {
  const found = saved.get(run.id);
  if (found === undefined) throw unusable(`${run.id} is in no shard`);
  const { exitCode, undeclared, materials: digests, usage } = found.run;
  const materials = readInputs(run, root, outputOf);
  for (const [name, bytes] of materials) {
    if ([digestOfContent(bytes), withheldVersion(run, name, bytes)].includes(digests[name] ?? ""))
      continue;
    throw unusable(`${run.id} ran with a different version of ${name}`);
  }
  const read = (name: string) =>
    readFile(path.join(found.folder, name)).catch(() => {
      throw unusable(`${path.join(found.folder, name)}: missing or unreadable`);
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
    sandbox: found.sandbox,
    stdout: await read("stdout.txt"),
    stderr: await read("stderr.txt"),
    usage: { ...usage, peakMemoryBytes: usage.peakMemoryBytes },
  };
}
