import { isDeepStrictEqual } from "node:util";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { listParents } from "../paths/globs.ts";
import { listOutputPaths } from "../paths/outputs.ts";
import { manifestPath } from "../project.ts";
import { hasBubblewrap } from "../runs/execution/sandbox/bubblewrap.ts";
import { findWorkingTracer } from "../runs/execution/tracing/strace.ts";
import { runInDependencyOrder } from "../runs/inputs/run-graph.ts";
import type { RunProvider } from "../runs/programs/provider.ts";
import { type Proposal, proposeRun } from "./propose-run.ts";

// Runs are added one at a time, because each sees the outputs of those before it. Most use none of them, so their
// commands can be observed side by side. The trace then shows whether an observation still holds.

/** A proposal that was made before the runs ahead of it were added. */
export type EarlyProposal = {
  readonly proposal: Proposal;
  readonly warnings: readonly string[];
  /** The manifest's runs at that time. */
  readonly runs: readonly Run[];
};

/** Observes and verifies new runs in parallel. One that fails gets no proposal, so that `add` tries it alone and reports it. */
export async function proposeInParallel(
  requested: readonly Run[],
  runs: readonly Run[],
  provider: RunProvider,
): Promise<ReadonlyMap<string, EarlyProposal>> {
  const proposals = new Map<string, EarlyProposal>();
  if (requested.length < 2 || !hasBubblewrap() || findWorkingTracer() === undefined)
    return proposals;
  await runInDependencyOrder(requested, { getProducers: () => [] }, async (run) => {
    const warnings: string[] = [];
    const warn = (line: string) => void warnings.push(line);
    const context = { runs, provider, chosen: [], warn, input: undefined };
    const proposal = await proposeRun(run, context).catch(() => undefined);
    if (proposal !== undefined) proposals.set(run.id, { proposal, warnings, runs });
  });
  return proposals;
}

/** Returns whether the command would behave the same with these runs: it came near no output of one that is new or changed. */
export function isStillValid({ proposal, runs: former }: EarlyProposal, runs: readonly Run[]) {
  const used = proposal.observation.accesses?.project;
  if (used === undefined || used.has(manifestPath)) return false;
  const formerById = new Map(former.map((run) => [run.id, run]));
  const changed = runs.filter((run) => !isDeepStrictEqual(run, formerById.get(run.id)));
  const wasSearched = (directory: string) =>
    used.get(directory)?.first === "absent" || used.get(directory)?.uses.has("list");
  return !changed
    .flatMap(listOutputPaths)
    .some((file) => used.has(file) || [".", ...listParents(file)].some(wasSearched));
}
