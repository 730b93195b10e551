import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { listParents } from "../../paths/globs.ts";
import type { RunResult } from "../../runs/comparison/compare-run.ts";
import { hasAssumedInputs } from "../../runs/inputs/assumed-inputs.ts";
import { hasDigest } from "../../runs/inputs/digest-keys.ts";
import { type RunGraph, withoutDirectories } from "../../runs/inputs/run-graph.ts";

export type FileState = {
  /** The run that writes the file. Omitted for a file of the project. */
  readonly from?: string;
  readonly digest?: string;
  readonly isEmpty?: boolean;
  /** Set if that run has failed, so that this is its stored output. */
  readonly hasFailed?: boolean;
};

/** The outputs at one moment of an `accept`. */
export type Snapshot = {
  readonly graph: RunGraph;
  readonly getOutput: (id: string, name: string) => FileState | undefined;
};

/** A result, and the moment at which its execution started. */
export type Attempt = { readonly result: RunResult; readonly start: Snapshot };

/** Returns those of the files whose change since an attempt may affect its result. */
export function findChangedFiles(
  entry: Run,
  { result, start }: Attempt,
  now: Snapshot,
  names: Iterable<string>,
): readonly string[] {
  const { run, verdict } = result.comparison;
  const materials = [run, start.graph.getCurrent(entry), now.graph.getCurrent(entry)].flatMap(
    (it) => it.materials,
  );
  const inputs = new Map(materials.map(({ name, from }) => [name, from]));
  const isObserved = entry.observed && !entry.recorded && verdict !== "unavailable";
  const [getBefore, getAfter] = [
    createLookup(entry, start, inputs),
    createLookup(entry, now, inputs),
  ];
  // An output can change during an execution, and change back after it.
  const measured = isObserved && result.execution && verdict !== "fail" ? run.materials : [];
  const read = new Map(measured.map(({ name, digest }) => [name, digest]));
  return [...names].filter((name) => {
    if (!isObserved && !inputs.has(name)) return false;
    const [before, after] = [getBefore(name), getAfter(name)];
    if (after?.from && read.has(name) && !hasDigest(read.get(name), after.digest ?? ""))
      return true;
    if (inputs.has(name))
      return !isSameFile(before, after) || before?.hasFailed !== after?.hasFailed;
    // The inputs of a failed execution are unknown.
    if (verdict === "fail")
      return !isSameFile(before, after) || (before?.hasFailed && !after?.hasFailed);
    return mayBecomeInput(run, before, after) && mayHaveLookedFor(name, result);
  });
}

/** Returns the directories that have been emptied or filled again since an attempt, and that may affect its result. */
export function findChangedDirectories(
  entry: Run,
  { result, start }: Attempt,
  { emptied }: RunGraph,
): readonly string[] {
  const { run, verdict } = result.comparison;
  return [...emptied, ...start.graph.emptied]
    .filter((name) => emptied.has(name) !== start.graph.emptied.has(name))
    .filter(
      (name) =>
        (verdict === "fail" && emptied.has(name)) ||
        [entry, run].some((it) => withoutDirectories(it, new Set([name]), entry) !== it),
    );
}

function createLookup(
  entry: Run,
  { graph, getOutput }: Snapshot,
  inputs: ReadonlyMap<string, string | undefined>,
) {
  const view = graph.getView(entry);
  return (name: string): FileState | undefined => {
    const producers = view.getProducers(name);
    const from = producers.find((id) => id === inputs.get(name)) ?? producers[0];
    if (view.getKind(name) !== "file") return undefined;
    return from === undefined ? {} : getOutput(from, name);
  };
}

function isSameFile(one: FileState | undefined, other: FileState | undefined): boolean {
  return one && other ? one.from === other.from && one.digest === other.digest : one === other;
}

/**
 * A passing result is the same without the files that are no inputs, so the loss of one changes nothing. Neither does its
 * content, unless a read may have gone unnoticed: that of an empty file, or any by a run with `**`.
 */
function mayBecomeInput(
  run: Run,
  before: FileState | undefined,
  after: FileState | undefined,
): boolean {
  if (after === undefined || isSameFile(before, after)) return false;
  return before?.from === undefined || before.isEmpty !== after.isEmpty || hasAssumedInputs(run);
}

/** Only a trace can show that a command looked neither for a file nor into its directory. */
function mayHaveLookedFor(name: string, { execution }: RunResult): boolean {
  const paths = execution?.footprint?.project;
  return [...listParents(name), name].some(
    (each) =>
      paths === undefined ||
      paths.includes(`e${each}`) ||
      paths.includes(`c${path.posix.dirname(each)}`),
  );
}
