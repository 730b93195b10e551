import type { Run } from "@receipts/formats/engine/manifest.ts";
import { tryParseJson } from "@receipts/formats/json/try-parse-json.ts";
import { z } from "zod";
import { sha256 } from "../bytes.ts";
import { listRunOutputs } from "../paths/outputs.ts";
import {
  acceptedDirectory,
  artifactsDirectory,
  inRoot,
  manifestPath,
  readProjectFile,
} from "../project.ts";
import { UnusableFileError } from "../unusable-file.ts";
import { readInside } from "./files.ts";
import { changeFiles, checkWritable, formatPath, type OwnedDirectory } from "./owned-directory.ts";

// Which files belong to which run, in the artifacts directory and in `accepted/`. Both records are local: in a fresh
// clone, and in a project of an earlier release, the manifest's digests identify the files.

const emptyDigest = sha256(Buffer.of());

const reuseSchema = z.object({
  schema: z.literal("receipts.reuse/1"),
  runs: z.record(z.string(), z.object({ files: z.record(z.string(), z.string()) })),
});

/** The `reuse.json` that was read last. Each write to the artifacts directory consults it. */
let parsed: { text: string; cache: z.infer<typeof reuseSchema> | undefined } = {
  text: "",
  cache: undefined,
};

/** Returns the directory of the latest outputs. `runs` are those whose accepted digests identify files there. */
export function getArtifactsStore(runs: readonly Run[] = []): OwnedDirectory {
  const base = inRoot(artifactsDirectory);
  return {
    base,
    record: inRoot(artifactsDirectory, ".owned-artifacts"),
    listed: () => [...runs.flatMap(listOutputDigests), ...listCachedFiles(base)],
    mayRestore: (_, isWritten) => isWritten,
    adoptsIdentical: true,
  };
}

/** Returns the directory of the accepted outputs of these runs. */
export function getAcceptedStore(runs: readonly Run[]): OwnedDirectory {
  const listed = runs.flatMap((run) =>
    listOutputDigests(run).filter(
      // An empty stream has no accepted file.
      ([name, digest]) => digest !== emptyDigest || !listStreamPaths(run).includes(name),
    ),
  );
  const names = new Set(listed.map(([name]) => name));
  return {
    base: inRoot(acceptedDirectory),
    record: inRoot(artifactsDirectory, ".owned-accepted"),
    listed: () => listed,
    mayRestore: (name) => names.has(name),
    adoptsIdentical: true,
  };
}

/** Throws `UnusableFileError` unless the outputs of `selected` can be stored. `runs` are all runs of the manifest. */
export function checkArtifacts(selected: readonly Run[], runs: readonly Run[]): void {
  for (const run of selected) checkOverlap(run, runs);
  const names = [
    "rerun.json",
    "reuse.json",
    "sandboxes.json",
    ...selected.flatMap(listOutputPaths),
  ];
  const isFullPass = selected.length === runs.length;
  checkWritable(getArtifactsStore(runs), names, () => isFullPass);
}

/** Deletes every owned artifact. */
export function clearArtifacts(runs: readonly Run[]): void {
  changeFiles(getArtifactsStore(runs), { remove: () => true });
}

/**
 * Deletes the accepted files and the artifacts of one run. `runs` are all runs of the manifest, so that the files of
 * a nested ID stay. Returns the paths of the files that were kept because their content changed.
 */
export function removeRunFiles(run: Run, runs: readonly Run[]): readonly string[] {
  const remove = createOwnershipTest(run, runs);
  const directories = [getAcceptedStore([run]), getArtifactsStore([run])];
  for (const directory of directories) checkWritable(directory, [], remove);
  return directories.flatMap((directory) =>
    changeFiles(directory, { remove }).map((name) => formatPath(directory.base, name)),
  );
}

/** Returns a test for whether a path is one of a run's present or former outputs, and not another run's. */
export function createOwnershipTest(run: Run, runs: readonly Run[]): (name: string) => boolean {
  const others = runs.filter(({ id }) => id !== run.id && areNested(id, run.id));
  const own = new Set([run, ...runs.filter(({ id }) => id === run.id)].flatMap(listOutputPaths));
  const theirs = new Set(others.flatMap(listOutputPaths));
  const nested = others.filter(({ id }) => isBelow(id, run.id));
  return (name) =>
    !theirs.has(name) &&
    (own.has(name) || (isBelow(name, run.id) && !nested.some(({ id }) => isBelow(name, id))));
}

/** Throws if an output of a run would be stored at the path of another run's output or directory. */
function checkOverlap(run: Run, runs: readonly Run[]): void {
  for (const other of runs.filter(({ id }) => id !== run.id && areNested(id, run.id))) {
    const theirs = listOutputPaths(other);
    const shared = listOutputPaths(run).find((name) =>
      theirs.some((it) => it === name || areNested(it, name)),
    );
    if (shared === undefined) continue;
    throw new UnusableFileError(
      `${manifestPath}: the outputs of ${run.id} and ${other.id} overlap at ${shared}. Give one of the runs another ID.`,
    );
  }
}

function isBelow(name: string, directory: string): boolean {
  return name[directory.length] === "/" && name.startsWith(directory);
}

function areNested(one: string, other: string): boolean {
  return isBelow(one, other) || isBelow(other, one);
}

function listStreamPaths({ id }: Run): readonly string[] {
  return [`${id}/stdout.txt`, `${id}/stderr.txt`];
}

function listOutputPaths(run: Run): readonly string[] {
  return [...run.products.map(({ name }) => `${run.id}/${name}`), ...listStreamPaths(run)];
}

function listOutputDigests(run: Run): readonly (readonly [string, string])[] {
  return listRunOutputs(run).flatMap(({ file, digest }) =>
    digest === undefined ? [] : [[`${run.id}/${file}`, digest.sha256] as const],
  );
}

/** Returns `rerun.json`, `sandboxes.json`, `reuse.json` and the outputs in the last, if receipts wrote them. */
function listCachedFiles(base: string): readonly (readonly [string, string])[] {
  const documents = ["rerun", "reuse", "sandboxes"].flatMap((kind) => {
    const bytes = readInside(base, `${kind}.json`);
    const start = new RegExp(`^\\{\\s*"schema": ?"receipts\\.${kind}/\\d+"`);
    return bytes && start.test(bytes.toString()) ? [[`${kind}.json`, sha256(bytes)] as const] : [];
  });
  const text = String(readInside(base, "reuse.json"));
  if (text !== parsed.text)
    parsed = { text, cache: reuseSchema.safeParse(tryParseJson(text)).data };
  const { cache } = parsed;
  const outputs = Object.entries(cache?.runs ?? {}).flatMap(([id, { files }]) =>
    Object.entries(files).map(([name, digest]) => [`${id}/${name}`, digest] as const),
  );
  return [...documents, ...outputs];
}

/** Parses a JSON file in the artifacts directory. Returns undefined if it is missing or malformed. */
export function readReportFile(name: string): unknown {
  return tryParseJson(String(readProjectFile(`${artifactsDirectory}/${name}`)));
}

export function writeReportFile(name: string, text: string): void {
  changeFiles(getArtifactsStore(), { write: new Map([[name, Buffer.from(text)]]) });
}
