import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { Execution } from "../runs/execution.ts";
import { outputPath, type ProjectView } from "../runs/inputs/project-view.ts";
import { declared, withListings, withProbedMarkdown } from "./declare.ts";
import type { Observation } from "./observe.ts";
import { resultDifferences } from "./results.ts";

export type Verifier = {
  readonly view: ProjectView;
  readonly runs: readonly Run[];
  /** Executes a run with only its declared inputs. */
  readonly isolate: (run: Run) => Promise<Execution>;
};

/** A manifest entry, its isolated execution, and how that differs from the observed one. */
export type Verified = {
  readonly run: Run;
  readonly execution: Execution;
  readonly differences: readonly string[];
};

/**
 * Declares what was observed, and executes the run with only that. If the results differ, it tries again with the
 * Markdown files that were probed, and then with the entries of the listed directories.
 */
export async function verified(run: Run, seen: Observation, verifier: Verifier): Promise<Verified> {
  const attempt = async (entry: Run): Promise<Verified> => {
    const execution = await verifier.isolate(entry);
    return { run: entry, execution, differences: differencesFrom(seen, entry, execution) };
  };
  const first = await attempt(declared(run, seen, verifier));
  if (first.differences.length === 0) return first;
  let widest = first.run;
  for (const widen of [withProbedMarkdown, withListings]) {
    const wider = widen(widest, seen, verifier);
    const next = sizeOf(wider) > sizeOf(widest) ? await attempt(wider) : first;
    if (next.differences.length === 0) return next;
    widest = wider;
  }
  return first;
}

function sizeOf({ materials, directories = [] }: Run): number {
  return materials.length + directories.length;
}

/** Describes how an isolated execution differs from an observed one. */
export function differencesFrom(
  seen: Parameters<typeof resultDifferences>[1],
  run: Run,
  execution: Execution,
): readonly string[] {
  const extra = execution.undeclared.map((name) => `${name} was written only in isolation`);
  const differences = resultDifferences(run, seen, resultsOf(run, execution));
  return differences.length > 0 ? differences : extra;
}

/** Returns the results of an isolated execution in the form of an observed one. */
export function resultsOf(run: Run, execution: Execution): Parameters<typeof resultDifferences>[1] {
  const files = [...execution.products].map(
    ([name, bytes]) => [outputPath(run, { name }), bytes] as const,
  );
  return { ...execution, written: new Map(files) };
}
