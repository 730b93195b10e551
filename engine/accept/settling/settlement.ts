import type { Run } from "@receipts/formats/engine/manifest.ts";
import { getOutputPath, listOutputPaths } from "../../paths/outputs.ts";
import type { RunResult } from "../../runs/comparison/compare-run.ts";
import { getContentDigest, type InputContent } from "../../runs/inputs/content.ts";
import { getPassedOutputs } from "../../runs/report/artifacts.ts";
import {
  type Attempt,
  type FileState,
  findChangedDirectories,
  findChangedFiles,
  type Snapshot,
} from "./changed-files.ts";
import { withMissedCopies } from "./former-outputs.ts";
import { createRevisedGraph, type RevisedGraph, type Selection } from "./revised-graph.ts";
import { openStoredOutputs, type StoredOutputs } from "./stored-outputs.ts";

/** The results of one `accept` so far, each with the outputs that its execution could see. */
export type Settlement = Omit<RevisedGraph, "revise"> & {
  readonly keepStoredOutputs: StoredOutputs["keep"];
  /** Notes the start of an execution. The returned function takes its result, and returns false if that would close a cycle. */
  readonly start: (entry: Run) => (result: RunResult) => boolean;
  readonly isSettled: (entry: Run) => boolean;
  /** Lists the files whose changes have outdated a run's result. */
  readonly listChangedFiles: (entry: Run) => readonly string[];
  readonly listResults: () => readonly RunResult[];
};

type OutputStates = ReadonlyMap<string, FileState>;

export function createSettlement(runs: readonly Run[], selection: Selection): Settlement {
  const stored = openStoredOutputs(runs);
  const { revise, ...links } = createRevisedGraph(runs, selection, stored.read);
  const attempts = new Map<string, Attempt>();
  const [initial, latest] = [new Map<string, OutputStates>(), new Map<string, OutputStates>()];
  /** The files that may have changed. */
  const touched = new Set(links.listObsolete().map(({ file }) => file));
  const toSnapshot = (outputs: ReadonlyMap<string, OutputStates>): Snapshot => ({
    graph: links.getGraph(),
    getOutput: (id, name) => (outputs.get(id) ?? initial.get(id))?.get(name),
  });
  const listChangedFiles = (entry: Run) => {
    const attempt = attempts.get(entry.id);
    if (attempt === undefined) return [];
    return [
      ...findChangedFiles(entry, attempt, toSnapshot(latest), touched),
      ...findChangedDirectories(entry, attempt, links.getGraph()),
    ];
  };
  const finish = (entry: Run, attempt: Attempt): boolean => {
    if (!revise(entry, attempt.result)) {
      attempts.delete(entry.id);
      latest.delete(entry.id);
      return false;
    }
    const outputs = describeResult(attempt.result, initial.get(entry.id));
    attempts.set(entry.id, attempt);
    latest.set(entry.id, outputs);
    for (const name of [...listOutputPaths(entry), ...outputs.keys()]) touched.add(name);
    return true;
  };
  return {
    ...links,
    keepStoredOutputs: stored.keep,
    start(entry) {
      if (!initial.has(entry.id)) initial.set(entry.id, describeOutputs(entry, stored.keep(entry)));
      const start = toSnapshot(new Map(latest));
      return (result) => finish(entry, { result, start });
    },
    isSettled: (entry) => attempts.has(entry.id) && listChangedFiles(entry).length === 0,
    listChangedFiles,
    listResults() {
      const obsolete = links.listObsolete();
      return runs.flatMap((entry) => {
        const attempt = attempts.get(entry.id);
        return attempt ? withMissedCopies(entry, attempt.result, obsolete) : [];
      });
    },
  };
}

function describeResult(result: RunResult, stored: OutputStates = new Map()): OutputStates {
  const [{ run }, products] = [result.comparison, getPassedOutputs(result)];
  if (products === undefined)
    return new Map([...stored].map(([name, state]) => [name, { ...state, hasFailed: true }]));
  return describeOutputs(
    run,
    [...products].map(([name, bytes]) => [getOutputPath(run, { name }), bytes]),
  );
}

function describeOutputs(
  { id }: Run,
  files: Iterable<readonly [string, InputContent]>,
): OutputStates {
  return new Map(
    [...files].map(([name, content]) => [
      name,
      { from: id, digest: getContentDigest(content), isEmpty: content.length === 0 },
    ]),
  );
}
