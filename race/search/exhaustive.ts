import type { RaceEnd } from "@receipts/formats/solver/race.ts";
import { UndecidedError } from "../common/problem.ts";
import type { ExecutedStep } from "../scheduler/executed-step.ts";
import type {
  CheckedInterleaving,
  ExplorationResult,
  InterleavingRunner,
  StepGraph,
} from "./graph.ts";
import type { LevelSearch } from "./level-search.ts";
import { learnVaryingValues } from "./runner.ts";

type TreeNode = {
  readonly steps: Map<number, { readonly step: ExecutedStep; readonly next: TreeNode }>;
  end: RaceEnd | undefined;
};

/**
 * Runs every interleaving. This is the slow, simple reference implementation, whose result `exploreClasses` must match
 * byte for byte.
 */
export async function exploreExhaustively(
  search: LevelSearch,
  run: InterleavingRunner,
): Promise<ExplorationResult> {
  const root: TreeNode = { steps: new Map(), end: undefined };
  let plan: readonly number[] = [];
  for (let runs = 1; ; runs += 1) {
    const choices: (readonly number[])[] = [];
    try {
      const executed = await run((index, enabled) => {
        choices[index] = enabled;
        return plan[index] ?? enabled[0] ?? -1;
      }, []);
      addInterleaving(search, root, executed);
      const chosen = executed.steps.map(({ participantIndex }) => participantIndex);
      const index = choices.findLastIndex((enabled, step) => enabled.at(-1) !== chosen[step]);
      if (index < 0) return { graph: toGraph(root), undecided: undefined, runs };
      if (runs >= search.options.runsMax)
        throw new UndecidedError({
          code: "run_limit",
          message: `${runs} orders were run`,
        });
      const enabled = choices[index] ?? [];
      plan = [...chosen.slice(0, index), enabled[enabled.indexOf(chosen[index] ?? -1) + 1] ?? -1];
    } catch (error) {
      if (!(error instanceof UndecidedError)) throw error;
      return { graph: toGraph(root), undecided: error.reason, runs };
    }
  }
}

function addInterleaving(search: LevelSearch, root: TreeNode, executed: CheckedInterleaving): void {
  let node = root;
  for (const step of executed.steps) {
    const edge = node.steps.get(step.participantIndex) ?? {
      step,
      next: { steps: new Map(), end: undefined },
    };
    node.steps.set(step.participantIndex, edge);
    if (edge.step !== step) learnVaryingValues(search, edge.step, step);
    node = edge.next;
  }
  node.end = executed.end;
}

function toGraph({ steps, end }: TreeNode): StepGraph {
  const edges = [...steps].sort(([one], [other]) => one - other);
  return { end, steps: edges.map(([, { step, next }]) => ({ step, next: toGraph(next) })) };
}
