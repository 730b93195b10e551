import { isDeepStrictEqual } from "node:util";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { listOutputPaths } from "../../paths/outputs.ts";
import type { RunResult } from "../../runs/comparison/compare-run.ts";
import type { OutputReader, UnsavedFiles } from "../../runs/inputs/read-inputs.ts";
import {
  createRunGraph,
  listProducers,
  type RunGraph,
  withProducers,
} from "../../runs/inputs/run-graph.ts";
import { getPassedOutputs } from "../../runs/report/artifacts.ts";
import { findEmptiedDirectories } from "./emptied-directories.ts";
import {
  type FormerOutput,
  findKeptCopies,
  listFormerOutputs,
  listMissedCopies,
} from "./former-outputs.ts";

/** The graph of the manifest, with the outputs and dependencies that the results of one `accept` reveal. */
export type RevisedGraph = {
  readonly getGraph: () => RunGraph;
  /** Returns whether a result has other outputs or producers than the graph has for its run. */
  readonly hasNewLinks: () => boolean;
  /** Rebuilds the graph with the new links. No run may be executing. */
  readonly relink: () => void;
  /** Records a result. Returns false, and drops it, if its new inputs would close a cycle. */
  readonly revise: (entry: Run, result: RunResult) => boolean;
  /** Lists the outputs that are no longer written, and whose copies are hidden. */
  readonly listObsolete: () => readonly FormerOutput[];
};

export type Selection = {
  readonly only: (id: string) => boolean;
  readonly unsaved?: UnsavedFiles | undefined;
};

export function createRevisedGraph(
  runs: readonly Run[],
  { only, unsaved }: Selection,
  readStoredOutput: OutputReader,
): RevisedGraph {
  const results = new Map<string, RunResult>();
  const revisions = new Map<string, Run>();
  /** The producers of the runs that were revised after the graph was built. */
  const newLinks = new Map<string, readonly string[]>();
  let keptCopies = findKeptCopies(runs, only);
  const getLatest = (entry: Run) => revisions.get(entry.id) ?? entry;
  const listObsolete = () => {
    const written = new Set(runs.map(getLatest).flatMap(listOutputPaths));
    const former = runs.flatMap((entry) => listFormerOutputs(entry, getLatest(entry)));
    return [...keptCopies, ...former].filter(({ file }) => !written.has(file));
  };
  const link = () =>
    createRunGraph(runs, unsaved, {
      revised: withoutLostInputs([...revisions.values()], runs.map(getLatest)),
      obsolete: new Set(listObsolete().map(({ file }) => file)),
      emptied: findEmptiedDirectories(listObsolete(), runs.map(getLatest)),
      readStoredOutput,
    });
  let graph = link();
  const getProducers = (id: string) => [...graph.getProducers(id), ...(newLinks.get(id) ?? [])];
  const setRevision = (run: Run) => {
    revisions.set(run.id, run);
    newLinks.set(run.id, listProducers(run));
  };
  /** A view hides the outputs of the runs that list one of its run's, so they must also list the new matches of their globs. */
  const breakCycle = () => {
    for (const run of runs.map(getLatest)) {
      const matched = graph.getCurrent(run).materials.filter(({ from }) => from);
      setRevision({ ...run, materials: [...run.materials, ...matched] });
    }
  };
  return {
    getGraph: () => graph,
    hasNewLinks: () => newLinks.size > 0,
    relink() {
      graph = link();
      newLinks.clear();
      for (const result of results.values())
        graph.setOutputs(result.comparison.run, getPassedOutputs(result));
    },
    revise(entry, result) {
      const previous = getLatest(entry);
      const run = toRevision(entry, previous, result, only(entry.id));
      const added = run.materials.flatMap(({ name, from }) =>
        from && !previous.materials.some((it) => it.name === name && it.from === from) ? from : [],
      );
      if (withProducers(added, { runs, getProducers }).includes(entry)) {
        results.delete(entry.id);
        breakCycle();
        return false;
      }
      results.set(entry.id, result);
      const missed = listMissedCopies(entry, result, keptCopies);
      keptCopies = keptCopies.filter((copy) => !missed.includes(copy));
      if (
        missed.length + added.length > 0 ||
        !isDeepStrictEqual(listLinks(run), listLinks(previous))
      )
        setRevision(run);
      return true;
    },
    listObsolete,
  };
}

/**
 * Returns a run as the others should see it. Only a result that is to be saved changes its outputs. A failed run keeps the
 * producers of its `previous` version, so that the order does not flip back.
 */
function toRevision(entry: Run, previous: Run, result: RunResult, isSelected: boolean): Run {
  if (!result.execution || !getPassedOutputs(result))
    return { ...entry, materials: previous.materials };
  const { run } = result.comparison;
  // A new source may be the copy of an output that a later run turns out to write.
  const known = new Set(entry.materials.map(({ name }) => name));
  const materials = run.materials.filter(({ name, from }) => from || known.has(name));
  return { ...run, materials, products: isSelected ? run.products : entry.products };
}

function listLinks(run: Run) {
  return [new Set(listOutputPaths(run)), new Set(listProducers(run))];
}

/** Drops the inputs that their producers no longer write. */
function withoutLostInputs(revised: readonly Run[], runs: readonly Run[]): readonly Run[] {
  const written = new Map(runs.map((run) => [run.id, new Set(listOutputPaths(run))]));
  return revised.map((run) => ({
    ...run,
    materials: run.materials.filter(({ name, from }) => !from || written.get(from)?.has(name)),
  }));
}
