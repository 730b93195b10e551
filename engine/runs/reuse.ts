import { readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { sandboxSchema } from "@receipts/formats/engine/sandboxes.ts";
import { z } from "zod";
import { changeFiles } from "../ownership/owned-directory.ts";
import { artifactsDirectory } from "../ownership/run-files.ts";
import { artifactsFolder, inRoot, root } from "../project.ts";
import { filesOf } from "./accepted.ts";
import { sha256 } from "./differences.ts";
import type { Execution } from "./execution.ts";
import { machineFingerprints, projectFingerprint } from "./fingerprint.ts";
import { type Content, digestOfContent, knownDigests, stampOf } from "./inputs/content.ts";
import { readInputs } from "./inputs/read-inputs.ts";
import { valuesOf } from "./inputs/variables.ts";
import type { Pipeline } from "./pipeline.ts";
import { hasBubblewrap } from "./starting/bubblewrap.ts";
import { programNamed } from "./starting/program.ts";
import type { Programs } from "./starting/provided.ts";
import { installedVersion } from "./tools.ts";
import { installedTracer } from "./tracing/strace.ts";

// What a machine keeps of the runs that it has executed. A run is taken from here while the digest of all
// that can change its result is the same: never by a modification time alone, which a copy can preserve.

const rowSchema = z.strictObject({
  /** Digest of all that the result depends on. */
  key: z.string(),
  /** For an observed run: the name of its list in `paths`, its project paths, and the digest of their states. */
  footprint: z
    .strictObject({ machine: z.string(), project: z.array(z.string()), state: z.string() })
    .optional(),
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
  /** Lists of machine paths. Runs of one program often share a list. */
  paths: z.record(z.string(), z.array(z.string())).default({}),
  /** The stamps and digests of large inputs. */
  digests: z.record(z.string(), z.tuple([z.string(), z.string()])).default({}),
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
export async function openMemory(programs: Programs, pipeline: Pipeline): Promise<Memory> {
  const text = await readFile(inRoot(artifactsFolder, "reuse.json"), "utf8").catch(() => "null");
  const record = recorded(text);
  const kept = new Map(Object.entries(record.runs));
  const paths = new Map(Object.entries(record.paths));
  const unloaded = Object.entries(record.digests);
  const machineFingerprint = machineFingerprints();
  const tracer = installedTracer() ?? "";
  const stateOf = (run: Run, machine: string, project: readonly string[]) =>
    tracer +
    machineFingerprint(paths.get(machine) ?? []) +
    projectFingerprint(project, pipeline.viewOf(run));
  return {
    async recall(run) {
      // A pass that reuses no result reuses no digest either.
      for (const [file, known] of unloaded.splice(0)) knownDigests.set(file, known);
      const row = kept.get(run.id);
      if (row === undefined) return undefined;
      const { machine = "", project = [], state } = row.footprint ?? {};
      if (run.observed && state !== stateOf(run, machine, project)) return undefined;
      try {
        const materials = readInputs(run, root, pipeline.outputOf);
        return row.key === keyOf(run, materials, programs)
          ? stored(run, row, materials)
          : undefined;
      } catch {
        // An input, a variable or a stored output is missing. Executing the run reports or repairs that.
        return undefined;
      }
    },
    remember(run, execution) {
      const row = rowOf(run, execution, programs);
      kept.set(run.id, row);
      if (execution.footprint === undefined) return;
      const project = [...execution.footprint.project];
      const machine = sha256(Buffer.from(execution.footprint.machine.join("\0")));
      paths.set(machine, [...execution.footprint.machine]);
      row.footprint = { machine, project, state: stateOf(run, machine, project) };
    },
    async save() {
      const used = new Set([...kept.values()].map(({ footprint }) => footprint?.machine));
      const digests = [...unloaded, ...knownDigests].filter(
        ([file, [stamp]]) => stampOf(file) === stamp,
      );
      const saved = {
        schema: "receipts.reuse/1",
        runs: Object.fromEntries([...kept].sort(([left], [right]) => (left < right ? -1 : 1))),
        paths: Object.fromEntries([...paths].filter(([name]) => used.has(name))),
        digests: Object.fromEntries(digests),
      };
      const bytes = Buffer.from(`${JSON.stringify(saved)}\n`);
      changeFiles(artifactsDirectory(), { write: new Map([["reuse.json", bytes]]) });
    },
  };
}

function recorded(text: string): Omit<z.infer<typeof recordSchema>, "schema"> {
  try {
    return recordSchema.parse(JSON.parse(text));
  } catch {
    return { runs: {}, paths: {}, digests: {} };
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
function keyOf(run: Run, materials: ReadonlyMap<string, Content>, programs: Programs): string {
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
    materials: [...materials].map(([name, content]) => [name, digestOfContent(content)]),
    observed: run.observed && settingsOf(run),
  };
  return sha256(Buffer.from(JSON.stringify(parts)));
}

function settingsOf(run: Run): readonly unknown[] {
  const { tools = [], products, byproducts, tolerance } = run;
  const executables = tools.map(({ name }) => programNamed(name));
  return [
    process.env["PATH"],
    executables.map((program) => program?.kind === "executable" && stampOf(program.file)),
    valuesOf(run, process.env),
    [run.directories, run.dependencies, run.temporary, run.normalize, run.exitCode],
    byproducts.map(({ name }) => name),
    // The stored outputs may be the accepted ones, in place of those that were close to them.
    tolerance && [tolerance, [...products, ...byproducts].map(({ digest }) => digest)],
  ];
}

/** Returns what an earlier execution wrote, when all of it still lies there as it was written. */
function stored(
  run: Run,
  { exitCode, sandbox, undeclared, files, usage }: Kept,
  materials: ReadonlyMap<string, Content>,
): Execution | undefined {
  const read = new Map<string, Buffer>();
  for (const [name, digest] of Object.entries(files)) {
    const bytes = readFileSync(inRoot(artifactsFolder, run.id, name));
    if (sha256(bytes) !== digest) return undefined;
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
