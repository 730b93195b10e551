import type { ResolvedStep } from "@receipts/formats/solver/race-graph.ts";
import type { FailureAnalysis } from "../diagnosis/analysis.ts";
import { findSharedSteps } from "../diagnosis/shared-steps.ts";
import type { Diagnosis } from "../diagnosis/types.ts";

/**
 * An entry in the printed trace of an interleaving: either one step, or several consecutive steps that are collapsed
 * into one line. `number` is the one-based number of the entry's last step.
 */
export type TraceEntry =
  | { readonly number: number; readonly step: ResolvedStep }
  | { readonly number: number; readonly collapsedSteps: readonly ResolvedStep[] };

/** A trace with more steps than this is collapsed. */
const stepsMax = 16;

export function listSteps(steps: readonly ResolvedStep[]): readonly TraceEntry[] {
  return steps.map((step, index) => ({ number: index + 1, step }));
}

/**
 * Shortens a long trace by collapsing the steps on rows that no other call touches. The steps that the diagnosis
 * mentions are kept. If it found no conflict, any step may be the cause, so all are kept.
 */
export function collapseSteps(
  analysis: FailureAnalysis,
  { statements, window }: Diagnosis,
): readonly TraceEntry[] {
  const { steps } = analysis;
  if (steps.length <= stepsMax || statements.length === 0) return listSteps(steps);
  const shared = findSharedSteps(analysis);
  const mentioned = [...statements.map(({ step }) => step), window?.afterStep, window?.beforeStep];
  const entries: TraceEntry[] = [];
  for (const [index, step] of steps.entries()) {
    const number = index + 1;
    const last = entries.at(-1);
    if (shared.has(index) || mentioned.includes(number)) entries.push({ number, step });
    else if (last === undefined || "step" in last) entries.push({ number, collapsedSteps: [step] });
    else entries.splice(-1, 1, { number, collapsedSteps: [...last.collapsedSteps, step] });
  }
  return entries;
}
