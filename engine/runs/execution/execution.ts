import type { Run, RunOutput } from "@receipts/formats/engine/manifest.ts";
import type { Sandbox, Software } from "@receipts/formats/engine/sandboxes.ts";
import { z } from "zod";
import { getContentDigest, type InputContent } from "../inputs/content.ts";
import { hasDigest, isBlank } from "../inputs/digest-keys.ts";
import { passesAsInput, passesAsOutput } from "../inputs/passing-content.ts";
import type { HiddenRepositories } from "./hidden-repositories.ts";
import type { ProcessResult } from "./process.ts";
import type { Accesses } from "./tracing/accesses.ts";
import type { Footprint, TracedAccesses } from "./tracing/footprint.ts";

/** The outputs of a run. File names are relative to the run's directory. */
export type RunOutputs = {
  readonly products: ReadonlyMap<string, Buffer>;
  readonly stdout: Buffer;
  readonly stderr: Buffer;
};

/** One execution of a run. `products` has only the declared outputs, and those that the cells of a prepared one announce. */
export type Execution = RunOutputs &
  ProcessResult & {
    /** Other files that the command wrote, and inputs that it changed, by their path in the project. */
    readonly undeclared: readonly string[];
    /** The inputs as they were read, by name. */
    readonly materials: ReadonlyMap<string, InputContent>;
    /** Undefined if the execution comes from a shard that does not record it. */
    readonly sandbox?: Sandbox | undefined;
    /** Undefined if the command was not traced. */
    readonly software?: Software | undefined;
    /** The declared outputs before normalization. A cached execution does not have them. */
    readonly rawProducts?: ReadonlyMap<string, Buffer>;
    /** The standard error of a successful run that does not keep it. A cached execution does not have it. */
    readonly discardedStderr?: Buffer;
    /** The inputs that the command deleted or moved in its workspace. A cached execution does not have them. */
    readonly deletedInputs?: readonly string[];
    readonly traced?: TracedAccesses;
    /** If the command has failed under the tracer: this trace, and that of its observation if it had one. */
    readonly failureTraces?: readonly Accesses[] | undefined;
    /** Whether `prepare_cells.py` has started the process. Only a development server uses such a result. */
    readonly isPrepared?: true;
    /** Whether the command failed under the tracer, and this execution is the one without it. */
    readonly failsWhenTraced?: boolean;
    /** The repositories inside the project that the command could not see, if that matters or may matter. */
    readonly hiddenRepositories?: HiddenRepositories;
    /** What a cached copy of a traced run's execution depends on, besides its inputs; undefined if unknown. */
    readonly footprint?: Footprint | undefined;
  };

/** The fields of an execution that the cache and the shards store as JSON. */
export const storedExecutionSchema = z.strictObject({
  exitCode: z.int(),
  undeclared: z.array(z.string()).readonly(),
  usage: z.strictObject({
    startedOn: z.string(),
    durationMs: z.int(),
    peakMemoryBytes: z.int().optional(),
  }),
});

/** Returns a run's outputs by file name; standard output becomes `stdout.txt`. */
export function getOutputFiles(outputs: RunOutputs): ReadonlyMap<string, Buffer> {
  const { products, stdout, stderr } = outputs;
  return new Map([...products, ["stdout.txt", stdout], ["stderr.txt", stderr]]);
}

/** Returns whether a command exited with the expected code, and wrote exactly the declared files. */
export function isAsDeclared(run: Run, { exitCode, undeclared, products }: Execution): boolean {
  const hasAllOutputs = run.products.every(({ name }) => products.has(name));
  return exitCode === run.exitCode && undeclared.length === 0 && hasAllOutputs;
}

/** The inputs and outputs of a run that this machine has. */
export type RunContents = RunOutputs & Pick<Execution, "materials">;

type DigestedFile = Pick<Run["materials"][number], "name" | "digest" | "publish">;

/** Returns the run with the digests of an execution's inputs and outputs. A keyed digest stays if its file is unchanged. */
export function withDigests(run: Run, execution: RunContents): Run {
  return mapFiles(run, execution, (file, content) => {
    const plain = getContentDigest(content);
    const passes = run.materials.includes(file) ? passesAsInput : passesAsOutput;
    if (!passes(run, file, plain)) return { digest: { sha256: plain }, bytes: content.length };
    return file.digest?.key ? {} : { bytes: content.length };
  });
}

/** Returns the run with a plain digest in place of each keyed one whose content is at hand. */
export function withPlainDigests(run: Run, contents: RunContents): Run {
  return mapFiles(run, contents, ({ digest }, content) => {
    const plain = digest?.key && getContentDigest(content);
    if (!plain || !(isBlank(digest) || hasDigest(digest, plain))) return {};
    return { digest: { sha256: plain }, bytes: content.length };
  });
}

/** Gives each file that has a content the fields that `measure` returns. A stream has no size. */
function mapFiles(
  run: Run,
  contents: RunContents,
  measure: (file: DigestedFile, content: InputContent) => Pick<RunOutput, "digest" | "bytes">,
): Run {
  const update = <File extends DigestedFile>(file: File, content?: InputContent): File =>
    content === undefined ? file : { ...file, ...measure(file, content) };
  return {
    ...run,
    materials: run.materials.map((input) => update(input, contents.materials.get(input.name))),
    products: run.products.map((output) => update(output, contents.products.get(output.name))),
    byproducts: run.byproducts.map((stream) => {
      const { digest } = measure(stream, contents[stream.name]);
      return digest ? { ...stream, digest } : stream;
    }),
  };
}
