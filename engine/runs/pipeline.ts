import os from "node:os";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { manifestPath } from "../project.ts";
import { withCurrentInputs } from "./inputs/current-inputs.ts";
import { outputPath, type ProjectView, projectViews } from "./inputs/project-view.ts";
import { type OutputReader, storedOutputs } from "./inputs/read-inputs.ts";
import { UnusableFile } from "./unusable-file.ts";

/** The runs of a manifest with the links between them, for one pass. */
export type Pipeline = {
  readonly runs: readonly Run[];
  readonly viewOf: (run: Run) => ProjectView;
  /** Returns a run with the inputs that its entry describes today. */
  readonly current: (run: Run) => Run;
  /** Returns the IDs of the runs whose outputs a run reads. */
  readonly producersOf: (id: string) => readonly string[];
  /** Reads an output of this pass, or the stored one if its run has not executed. Throws if that run failed. */
  readonly outputOf: OutputReader;
  /** Records the outputs of a run for those that read them; undefined if it failed. */
  readonly finished: (run: Run, products: ReadonlyMap<string, Buffer> | undefined) => void;
};

/** Links the runs. Throws `UnusableFile` if they form a cycle, or if several of them write one input. */
export function openPipeline(runs: readonly Run[]): Pipeline {
  const viewOf = projectViews(runs);
  const currents = new Map(
    runs.map((run) => [run.id, run.observed ? withCurrentInputs(run, viewOf(run), runs) : run]),
  );
  const producersOf = (id: string) => [
    ...new Set(currents.get(id)?.materials.flatMap(({ from }) => from ?? [])),
  ];
  checkAcyclic([...currents.keys()], producersOf);
  const results = new Map<string, ReadonlyMap<string, Buffer>>();
  const stored = storedOutputs(runs);
  return {
    runs,
    viewOf,
    current: (run) => currents.get(run.id) ?? run,
    producersOf,
    outputOf(id, name) {
      const bytes = results.has(id) ? results.get(id)?.get(name) : stored(id, name);
      if (bytes === undefined) throw new Error(`needs ${name}, which ${id} failed to produce`);
      return bytes;
    },
    finished(run, products = new Map()) {
      const files = [...products].map(
        ([name, bytes]) => [outputPath(run, { name }), bytes] as const,
      );
      results.set(run.id, new Map(files));
    },
  };
}

/** Returns these runs and all that they read from, directly or not. */
export function withProducers(ids: Iterable<string>, { producersOf }: Pipeline): Set<string> {
  const all = new Set(ids);
  for (const id of all) for (const producer of producersOf(id)) all.add(producer);
  return all;
}

/** Returns these runs and all that read from them, directly or not. */
export function withReaders(ids: Iterable<string>, { runs, producersOf }: Pipeline): Set<string> {
  const all = new Set(ids);
  for (const id of all) {
    for (const run of runs) if (producersOf(run.id).includes(id)) all.add(run.id);
  }
  return all;
}

/** Starts the runs in the order given, each after its producers among them, and as many at once as `width` allows. */
export async function inDependencyOrder(
  runs: readonly Run[],
  { producersOf }: Pick<Pipeline, "producersOf">,
  work: (run: Run) => Promise<void>,
  width = os.availableParallelism(),
): Promise<void> {
  const waiting = [...runs];
  const unfinished = new Set(runs.map(({ id }) => id));
  const running = new Set<Promise<void>>();
  const isReady = ({ id }: Run) => !producersOf(id).some((producer) => unfinished.has(producer));
  while (unfinished.size > 0) {
    const at = running.size < width ? waiting.findIndex(isReady) : -1;
    const [run] = at === -1 ? [] : waiting.splice(at, 1);
    if (run === undefined) {
      await Promise.race(running);
      continue;
    }
    const started: Promise<void> = work(run).then(() => {
      unfinished.delete(run.id);
      running.delete(started);
    });
    running.add(started);
  }
}

function checkAcyclic(ids: readonly string[], producersOf: Pipeline["producersOf"]): void {
  const checked = new Set<string>();
  const visit = (id: string, trail: readonly string[]): void => {
    if (trail.includes(id)) {
      const cycle = [...trail.slice(trail.indexOf(id)), id].join(", which reads from ");
      throw new UnusableFile(
        `${manifestPath}: the runs form a cycle: ${cycle.replace(", which", "")}. Make one of them write another file.`,
      );
    }
    if (checked.has(id)) return;
    for (const producer of producersOf(id)) visit(producer, [...trail, id]);
    checked.add(id);
  };
  for (const id of ids) visit(id, []);
}
