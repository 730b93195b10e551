import { discardsStderr, type Run } from "@receipts/formats/engine/manifest.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { convertForPage, type DeclaredEncoding } from "../results/declared-encoding.ts";
import { findNamedInputs, findNamedOutputs, findNamedStream } from "../results/file-names.ts";
import { failBuild } from "./fail-build.ts";
import { isJson, isTable, isText } from "./media.ts";
import type { ProjectReader } from "./project-reader.ts";
import {
  describeNewOutput,
  type LoadedFile,
  type LoadedOutput,
  loadFile,
  loadOutput,
  selectOutput,
} from "./results.ts";
import { getInputPath, listChangedInputs } from "./runs.ts";

/** An output, stream or public input of a run. If it has an `encoding`, its bytes were converted from that. */
export type RunFile = LoadedOutput & DeclaredEncoding & { readonly isInput?: true | undefined };

export type FileChoice = DeclaredEncoding & {
  /** An output, a public input, `stdout` or `stderr`. Required if the run has several suitable files. */
  readonly file?: string | undefined;
  /** The same as `file`. */
  readonly product?: string | undefined;
};

type FileRequest = FileChoice & { readonly at?: string | undefined; readonly row?: unknown };

/** Decides the default file, and whether an input or an output wins if a name fits both. */
type Purpose = "figure" | "table" | "source";

type Lookup = {
  readonly project: ProjectReader;
  readonly run: Run;
  readonly usage?: string | undefined;
};

type Input = Run["materials"][number];

/** Loads the file that a component names, or else its default. Fails the build unless the site publishes that file. */
export function selectRunFile(lookup: Lookup, purpose: Purpose, request: FileRequest): RunFile {
  return applyEncoding(loadRunFile(lookup, purpose, request), request, lookup.usage);
}

/** Converts a file from the encoding that a component declares. Fails the build if the file is not in it. */
export function applyEncoding(
  file: RunFile,
  { encoding }: DeclaredEncoding,
  usage: string | undefined,
): RunFile {
  try {
    return { ...file, encoding, bytes: convertForPage(file.name, file.bytes, { encoding }) };
  } catch (error) {
    return failBuild(usage, getErrorMessage(error));
  }
}

function loadRunFile(lookup: Lookup, purpose: Purpose, request: FileRequest): RunFile {
  const { file, product } = request;
  if (file !== undefined && product !== undefined && file !== product)
    failBuild(lookup.usage, "file and product name different files. Remove one");
  const name = file ?? product;
  if (name !== undefined) return loadNamedFile(lookup, name, purpose);
  if (purpose === "source") return loadPublicInput(lookup, lookup.run.materials);
  const acceptsMediaType = getDefaultFilter(lookup.run, purpose, request);
  if (acceptsMediaType === undefined) return loadStream(lookup, "stdout.txt");
  const kind = purpose === "table" ? "table" : "file with figures";
  return selectOutput(
    lookup.project.readBytes,
    lookup.run,
    { name, acceptsMediaType, kind },
    lookup.usage,
  );
}

/** Loads an entry of a run's `materials`. The caller must check that it is not withheld. */
export function loadRunInput(project: ProjectReader, input: Input, usage?: string): LoadedFile {
  const runs = project.getPublishedRuns().map(({ run }) => run);
  const read = input.from === undefined ? project.readInput : project.readBytes;
  return loadFile(read, getInputPath(runs, input), { name: input.name, usage });
}

/** Returns the path at which the site publishes a file. */
export function getPublishedPath(
  id: string,
  { name, isInput }: Pick<RunFile, "name" | "isInput">,
): string {
  return isInput ? `sources/${name}` : `artifacts/${id}/${name}`;
}

function loadNamedFile(lookup: Lookup, name: string, purpose: Purpose): RunFile {
  const { project, run, usage } = lookup;
  const [inputs, outputs] = [findNamedInputs(run, name), findNamedOutputs(run, name)];
  if (purpose === "source" && inputs.length > 0) return loadPublicInput(lookup, inputs);
  if (name === "stdout.txt") return loadStream(lookup, name);
  if (outputs.length > 0)
    return loadOutput(project.readBytes, run, getOnly(outputs, lookup), usage);
  const stream = findNamedStream(name);
  if (stream !== undefined) return loadStream(lookup, stream);
  if (inputs.length > 0) return loadPublicInput(lookup, inputs);
  return failBuild(
    usage,
    `the run "${run.id}" has no output ${name}, and no such input. Its outputs: ${formatNames(run.products)}. Its inputs: ${formatNames(run.materials)}. ${describeNewOutput(run)}`,
  );
}

/** Returns the filter that finds the default output, or undefined if the default is standard output. */
function getDefaultFilter({ products }: Run, purpose: Purpose, { at, row }: FileRequest) {
  const has = (accepts: typeof isJson) => products.some(({ mediaType }) => accepts(mediaType));
  if (purpose === "figure" && !has(isText)) return undefined;
  if (purpose === "figure" && row === undefined) return has(isJson) ? isJson : isText;
  if (has(isJson) && (at !== undefined || !has(isTable))) return isJson;
  // A pointer selects a table only in JSON.
  if (at) return undefined;
  return has(isTable) || (at === undefined && products.length > 0) ? isTable : undefined;
}

function loadStream({ project, run, usage }: Lookup, name: string): RunFile {
  if (name === "stderr.txt" && discardsStderr(run))
    failBuild(
      usage,
      `the run "${run.id}" does not keep standard error. Add it again with --stderr`,
    );
  return loadOutput(project.readBytes, run, { name, mediaType: "text/plain" }, usage);
}

function loadPublicInput(lookup: Lookup, candidates: readonly Input[]): RunFile {
  const { project, run, usage } = lookup;
  const input = getOnly(candidates, lookup);
  if (project.getWithheldInputs().has(input.name))
    failBuild(usage, `${input.name} is withheld, so no page can show it`);
  if (listChangedInputs(project.getRunById(run.id)).includes(input.name))
    failBuild(
      usage,
      `${input.name} has changed since the recording, so the site does not have it. Replace the component with plain Markdown, or show the new version: npx --no -- receipts accept ${run.id} --record`,
    );
  return { ...loadRunInput(project, input, usage), mediaType: "text/plain", isInput: true };
}

function getOnly<File extends { readonly name: string }>(
  files: readonly File[],
  { run, usage }: Lookup,
): File {
  const [file] = files;
  if (file !== undefined && files.length === 1) return file;
  const choices = file === undefined ? [...run.products, { name: "stdout" }] : files;
  return failBuild(usage, `set file="…" to one of: ${formatNames(choices)}`);
}

function formatNames(files: readonly { readonly name: string }[]): string {
  return files.map(({ name }) => name).join(", ") || "none";
}
