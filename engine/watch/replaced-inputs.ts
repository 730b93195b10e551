import type { Run } from "@receipts/formats/engine/manifest.ts";
import { manifestPath } from "../project.ts";
import { type RunGraph, withProducers } from "../runs/inputs/run-graph.ts";
import { readManifest } from "../runs/manifest/manifest-file.ts";
import { findExecutedFile } from "./executed-file.ts";
import { type ChangeCheck, checkAfterSave, trackContent, trackSources } from "./saved-files.ts";

/** The versions that the runs of one pass get. */
export type PassSources = {
  /** The runs in the manifest file. */
  readonly entries: readonly Run[];
  /** By script, whether its code has changed in its post. The script itself is rewritten only by the next pass. */
  readonly scripts?: ReadonlyMap<string, ChangeCheck>;
};

type TrackedInputs = {
  /** Counts every source of the project from now on. */
  readonly includeSources: () => void;
  /** Returns a file whose save has made the execution obsolete. */
  readonly findReplaced: () => Promise<string | undefined>;
};

/**
 * A file other than a post or the command's script stops only an execution that is this old, and the age doubles each
 * time. A run therefore ends even if a program keeps writing the file.
 */
const graceMs = 250;

/** The fields of a manifest entry that cannot affect its execution. */
const descriptiveFields = new Set(["digest", "bytes", "title", "pages"]);

/**
 * Returns a function that notes the inputs of a run. Call it for each run of a pass, before the run reads them.
 * `restarts` counts the earlier passes in which each file has stopped a run.
 */
export function createInputTracker(
  { entries, scripts = new Map() }: PassSources,
  restarts: ReadonlyMap<string, number>,
): (run: Run, graph: RunGraph) => TrackedInputs {
  const checks = new Map(scripts);
  return (run, graph) => {
    const started = performance.now();
    // A run may loop because of another run's output.
    const runs = withProducers([run.id], graph);
    const inputs = runs
      .filter(({ recorded }) => !recorded)
      .map(graph.getCurrent)
      .flatMap(listInputs);
    for (const name of inputs) if (!checks.has(name)) checks.set(name, trackContent(name));
    const hasNewEntry = checkAfterSave(manifestPath, async () => {
      const { manifest } = await readManifest();
      return runs.some(({ id }) => encodeEntry(id, manifest.runs) !== encodeEntry(id, entries));
    });
    const findChanged = async (names: Iterable<string>) => {
      for (const name of names) if (await checks.get(name)?.()) return name;
      return undefined;
    };
    const code = new Set([...scripts.keys(), ...runs.map(findExecutedFile)]);
    const isDue = (name: string) =>
      code.has(name) || performance.now() - started >= graceMs * 2 ** (restarts.get(name) ?? 0);
    let listSaved: (() => readonly string[]) | undefined;
    return {
      includeSources() {
        listSaved ??= trackSources(run, graph.runs);
      },
      async findReplaced() {
        const input = await findChanged(inputs.filter(isDue));
        if (input !== undefined) return input;
        if (await hasNewEntry()) return manifestPath;
        if (listSaved === undefined) return undefined;
        const source = listSaved().find((name) => !inputs.includes(name) && isDue(name));
        return source ?? findChanged(scripts.keys());
      },
    };
  };
}

function listInputs({ materials, absent = [] }: Run): readonly string[] {
  return [...materials.flatMap(({ name, from }) => (from === undefined ? name : [])), ...absent];
}

function encodeEntry(id: string, runs: readonly Run[]): string | undefined {
  const entry = runs.find((run) => run.id === id);
  return JSON.stringify(entry, (key, value) => (descriptiveFields.has(key) ? undefined : value));
}
