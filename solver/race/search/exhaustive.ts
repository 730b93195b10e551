import type { RaceEnd } from "@receipts/formats/solver/race.ts";
import { UndecidedError } from "../common/problem.ts";
import type { UndecidedReason } from "../common/undecided.ts";
import type { ExecutedStep } from "../scheduler/executed-step.ts";
import type { ExplorationResult, InterleavingRunner, StepComparer, StepGraph } from "./graph.ts";

type TreeNode = {
  readonly steps: Map<number, { readonly step: ExecutedStep; readonly next: TreeNode }>;
  end: RaceEnd | undefined;
};

/**
 * Runs every interleaving. This is the slow, simple reference implementation, whose result `exploreClasses` must match
 * byte for byte.
 */
export async function exploreExhaustively(
  run: InterleavingRunner,
  runsMax: number,
  compareSteps: StepComparer["learn"],
): Promise<ExplorationResult> {
  const root: TreeNode = { steps: new Map(), end: undefined };
  let plan: readonly number[] = [];
  for (let runs = 1; ; runs += 1) {
    const choices: (readonly number[])[] = [];
    const executed = await run((index, enabled) => {
      choices[index] = enabled;
      return plan[index] ?? enabled[0] ?? -1;
    }, []).catch((error: unknown) => {
      if (error instanceof UndecidedError) return error;
      throw error;
    });
    if (executed instanceof UndecidedError)
      return { graph: toGraph(root), undecided: executed.reason, runs };
    const { steps, end } = executed;
    const reason = addInterleaving(root, steps, end, compareSteps);
    if (reason !== undefined) return { graph: toGraph(root), undecided: reason, runs };
    const chosen = steps.map(({ participantIndex }) => participantIndex);
    const index = choices.findLastIndex(
      (enabled, stepIndex) => enabled.at(-1) !== chosen[stepIndex],
    );
    if (index < 0) return { graph: toGraph(root), undecided: undefined, runs };
    if (runs >= runsMax) {
      const message = `${runs} orders were run`;
      return { graph: toGraph(root), undecided: { code: "exhaustive_run_limit", message }, runs };
    }
    const enabled = choices[index] ?? [];
    plan = [...chosen.slice(0, index), enabled[enabled.indexOf(chosen[index] ?? -1) + 1] ?? -1];
  }
}

function addInterleaving(
  root: TreeNode,
  steps: readonly ExecutedStep[],
  end: RaceEnd,
  compareSteps: StepComparer["learn"],
): UndecidedReason | undefined {
  let node = root;
  for (const step of steps) {
    const edge = node.steps.get(step.participantIndex) ?? {
      step,
      next: { steps: new Map(), end: undefined },
    };
    node.steps.set(step.participantIndex, edge);
    const reason = edge.step === step ? undefined : compareSteps(edge.step, step);
    if (reason !== undefined) return reason;
    node = edge.next;
  }
  node.end = end;
  return undefined;
}

function toGraph({ steps, end }: TreeNode): StepGraph {
  const edges = [...steps].sort(([one], [other]) => one - other);
  return { end, steps: edges.map(([, { step, next }]) => ({ step, next: toGraph(next) })) };
}
