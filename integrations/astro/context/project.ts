import { readFileSync, statSync } from "node:fs";
import path from "node:path";
import { settings } from "virtual:receipts/settings";
import { discardsStderr, type Run, type RunOutput } from "@receipts/formats/engine/manifest.ts";
import { readSchemaName } from "@receipts/formats/json/schema-name.ts";
import {
  findWithheldInputs,
  listWithheldOutputs,
  type WithheldInputs,
} from "receipts/privacy/withheld-inputs.ts";
import { failBuild } from "../reading/fail-build.ts";
import { memoizeByBytes } from "../reading/memoize.ts";
import { type LoadedFile, loadFile, type ReadBytes } from "../reading/results.ts";
import {
  createRunsReader,
  findRunOrFail,
  getInputPath,
  type PublishedRun,
} from "../reading/runs.ts";

/** Every component reads the manifest, so a file is read again only if it has changed. */
const fileCache = new Map<string, { readonly version: string; readonly bytes: Uint8Array }>();

/** Larger files are read each time, so that a build does not keep all its data in memory. */
const cachedBytesMax = 4_000_000;

const decodeText = memoizeByBytes((bytes) => new TextDecoder().decode(bytes));

/** Returns the bytes of a file, given its path relative to the manifest's directory. */
const readInput: ReadBytes = (name) => {
  const file = path.join(settings.root, name);
  const stats = statSync(file, { throwIfNoEntry: false });
  if (stats === undefined) return undefined;
  const version = `${stats.ino} ${stats.size} ${stats.ctimeMs}`;
  const cached = fileCache.get(name);
  const bytes = cached?.version === version ? cached.bytes : readFileSync(file);
  if (bytes.length <= cachedBytesMax) fileCache.set(name, { version, bytes });
  return bytes;
};

/**
 * Reads a file like `readInput`, but resolves the prefix `artifacts/` to the directory in which the project stores its
 * outputs.
 */
const readStored: ReadBytes = (name) =>
  readInput(name.replace(/^artifacts\//, `${settings.artifacts}/`));

/** Reads an input or output for a page. Fails the build if it is a withheld output, which no page may show. */
export const readBytes: ReadBytes = (name) => {
  if (!getWithheldOutputs().includes(name)) return readStored(name);
  const advice =
    "To publish it, run `npx --no -- receipts accept ID --publish FILE` with its path in the project, or the name of a stream";
  return failBuild(undefined, `${name} is withheld, so no page can show it. ${advice}`);
};

/** Returns every run (a command listed in the manifest) of the project, with the result of its latest rerun. */
export const getPublishedRuns = createRunsReader(readStoredText);

function readStoredText(name: string): string | undefined {
  const bytes = readStored(name);
  return bytes && decodeText(bytes);
}

/** An input of a run. `from` is the ID of the run that writes it. */
export type LoadedInput = LoadedFile & { readonly from: string | undefined };

/** Loads an entry of a run's `materials`. The caller must check that it is not withheld. */
export function loadInput(input: Run["materials"][number], usage?: string): LoadedInput {
  const { name, from } = input;
  const runs = getPublishedRuns().map(({ run }) => run);
  const read = from === undefined ? readInput : readBytes;
  return { ...loadFile(read, getInputPath(runs, input), { name, usage }), from };
}

/** Returns the schema that an output names. The manifest has none for an observed run, so the document is read. */
export function getOutputSchema(
  run: Run,
  { name, mediaType, schema }: RunOutput,
): string | undefined {
  if (!run.observed || schema !== undefined || mediaType !== "application/json") return schema;
  return readSchemaName(decodeText(loadFile(readBytes, `artifacts/${run.id}/${name}`).bytes));
}

/** Returns the run with this id. Fails the build if there is none. */
export function getRunById(id: string, usage?: string): PublishedRun {
  return findRunOrFail(getPublishedRuns(), id, usage);
}

const withheldCache = new WeakMap<readonly PublishedRun[], WithheldInputs>();

/** Returns the inputs whose content must not be published. Git is queried only once for each version of the manifest. */
export function getWithheldInputs(): WithheldInputs {
  const publishedRuns = getPublishedRuns();
  const runs = publishedRuns.map(({ run }) => run);
  const withheld = withheldCache.get(publishedRuns) ?? findWithheldInputs(runs, settings.root);
  withheldCache.set(publishedRuns, withheld);
  return withheld;
}

const withheldOutputsCache = new WeakMap<readonly PublishedRun[], readonly string[]>();

function getWithheldOutputs(): readonly string[] {
  const publishedRuns = getPublishedRuns();
  const runs = publishedRuns.map(({ run }) => run);
  const withheld =
    withheldOutputsCache.get(publishedRuns) ?? listWithheldOutputs(runs, settings.root);
  withheldOutputsCache.set(publishedRuns, withheld);
  return withheld;
}

/** Splits the outputs of a run into those that pages may show and those that are withheld. */
export function splitOutputs({ id, products }: Run) {
  const isWithheld = ({ name }: RunOutput) =>
    getWithheldOutputs().includes(`artifacts/${id}/${name}`);
  return { shown: products.filter((it) => !isWithheld(it)), withheld: products.filter(isWithheld) };
}

/** Splits the streams of a run, such as `stdout.txt`, into those that pages may show and the recorded ones that are withheld. */
export function splitStreams(run: Run) {
  const { id, byproducts } = run;
  const names = discardsStderr(run) ? ["stdout.txt"] : ["stdout.txt", "stderr.txt"];
  const isWithheld = (name: string) => getWithheldOutputs().includes(`artifacts/${id}/${name}`);
  return {
    shown: names.filter((name) => !isWithheld(name)),
    withheld: byproducts.map(({ name }) => `${name}.txt`).filter(isWithheld),
  };
}
