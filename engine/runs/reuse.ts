import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { sandboxSchema } from "@receipts/formats/engine/sandboxes.ts";
import { z } from "zod";
import { changeFiles } from "../ownership/owned-directory.ts";
import { artifactsDirectory } from "../ownership/run-files.ts";
import { artifactsFolder, inRoot } from "../project.ts";
import { filesOf } from "./accepted.ts";
import { sha256 } from "./differences.ts";
import { type Execution, readMaterials } from "./execute.ts";
import { hasBubblewrap } from "./starting/bubblewrap.ts";
import type { Programs } from "./starting/provided.ts";
import { installedVersion } from "./tools.ts";

// What a machine keeps of the runs that it has executed. A run is taken from here while the digest of all
// that can change its result is the same: never by a time, which a checkout or a copy changes.

const rowSchema = z.strictObject({
  /** Digest of all that the result depends on. */
  key: z.string(),
  exitCode: z.int(),
  sandbox: sandboxSchema.optional(),
  undeclared: z.array(z.string()),
  /** Digests of what was written, by the name of its file below `artifacts/<id>/`. */
  files: z.record(z.string(), z.string()),
  usage: z.strictObject({
    startedOn: z.string(),
    durationMs: z.int(),
    peakMemoryBytes: z.int().optional(),
  }),
});

const recordSchema = z.strictObject({
  schema: z.literal("receipts.reuse/1"),
  runs: z.record(z.string(), rowSchema),
});

type Kept = z.infer<typeof rowSchema>;

/** What was executed on this machine before. */
export type Memory = {
  /** Returns the earlier execution of a run, when all that can change its result is as it was then. */
  readonly recall: (run: Run) => Promise<Execution | undefined>;
  readonly remember: (run: Run, execution: Execution) => void;
  readonly save: () => Promise<void>;
};

/** Opens what this machine keeps of earlier executions; a record that cannot be read counts as none. */
export async function openMemory(programs: Programs): Promise<Memory> {
  const text = await readFile(inRoot(artifactsFolder, "reuse.json"), "utf8").catch(() => "null");
  const kept = new Map(Object.entries(recorded(text)));
  return {
    async recall(run) {
      const row = kept.get(run.id);
      const materials = await readMaterials(run, inRoot()).catch(() => undefined);
      if (row === undefined || materials === undefined) return undefined;
      if (row.key !== keyOf(run, materials, programs)) return undefined;
      return stored(run, row, materials);
    },
    remember(run, execution) {
      kept.set(run.id, rowOf(run, execution, programs));
    },
    async save() {
      const runs = Object.fromEntries([...kept].sort(([left], [right]) => (left < right ? -1 : 1)));
      const bytes = Buffer.from(`${JSON.stringify({ schema: "receipts.reuse/1", runs })}\n`);
      changeFiles(artifactsDirectory(), { write: new Map([["reuse.json", bytes]]) });
    },
  };
}

function recorded(text: string): Readonly<Record<string, Kept>> {
  try {
    return recordSchema.parse(JSON.parse(text)).runs;
  } catch {
    return {};
  }
}

function rowOf(run: Run, execution: Execution, programs: Programs): Kept {
  const { exitCode, sandbox, undeclared, materials, usage } = execution;
  const { peakMemoryBytes: peak, ...clocks } = usage;
  const files = [...filesOf(execution)].map(([name, bytes]) => [name, sha256(bytes)]);
  return {
    key: keyOf(run, materials, programs),
    exitCode,
    sandbox,
    undeclared: [...undeclared],
    files: Object.fromEntries(files),
    usage: { ...clocks, ...(peak === undefined ? {} : { peakMemoryBytes: peak }) },
  };
}

/** Returns the digest of all that can change what a run gives. */
function keyOf(run: Run, materials: ReadonlyMap<string, Buffer>, programs: Programs): string {
  const { directory, command, products, requires, tools = [] } = run;
  const parts = {
    node: process.version,
    // A result from a weaker sandbox may depend on an undeclared file.
    bubblewrap: hasBubblewrap(),
    directory,
    command,
    products: products.map(({ name }) => name),
    requires,
    tools: tools.map(({ name }) => [name, installedVersion(name)]),
    program: programs.identityOf(run),
    materials: [...materials].map(([name, bytes]) => [name, sha256(bytes)]),
  };
  return createHash("sha256").update(JSON.stringify(parts)).digest("hex");
}

/** Returns what an earlier execution wrote, when all of it still lies there as it was written. */
async function stored(
  run: Run,
  { exitCode, sandbox, undeclared, files, usage }: Kept,
  materials: ReadonlyMap<string, Buffer>,
): Promise<Execution | undefined> {
  const read = new Map<string, Buffer>();
  for (const [name, digest] of Object.entries(files)) {
    const bytes = await readFile(inRoot(artifactsFolder, run.id, name)).catch(() => undefined);
    if (bytes === undefined || sha256(bytes) !== digest) return undefined;
    read.set(name, bytes);
  }
  const { "stdout.txt": stdout, "stderr.txt": stderr } = Object.fromEntries(read);
  if (stdout === undefined || stderr === undefined) return undefined;
  const written = run.products.flatMap(({ name }) => {
    const bytes = read.get(name);
    return bytes === undefined ? [] : [[name, bytes] as const];
  });
  return {
    exitCode,
    sandbox,
    undeclared,
    materials,
    stdout,
    stderr,
    products: new Map(written),
    usage: { ...usage, peakMemoryBytes: usage.peakMemoryBytes },
  };
}
