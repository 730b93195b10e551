import { existsSync } from "node:fs";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { confirmed } from "../observing/confirm.ts";
import { meansFor } from "../observing/means.ts";
import { indented } from "../observing/results.ts";
import { finding, type Judged, judgeSecond, withToolChanges } from "./compare.ts";
import { execute, strangeSurroundings } from "./execute.ts";
import type { Execution } from "./execution.ts";
import { dependencyPath, isInHome } from "./inputs/dependencies.ts";
import { judgeEntry, withinTolerance } from "./judge-entry.ts";
import type { Pipeline } from "./pipeline.ts";
import type { Requirements } from "./requirements.ts";
import type { Program } from "./starting/program.ts";
import { variationRemedy } from "./variation.ts";

type Context = {
  readonly program: Program;
  readonly pipeline: Pipeline;
  readonly requirements: Requirements;
  readonly text: string;
  readonly twice: boolean;
};

/** Executes an observed run, brings its inputs and outputs up to date, and judges it. */
export async function rerunObserved(
  entry: Run,
  { text, twice, ...context }: Context,
): Promise<{ readonly judged: Judged; readonly execution: Execution }> {
  const { program, pipeline, requirements } = context;
  const means = meansFor(entry, { ...context, asUser: false });
  const {
    run,
    execution: first,
    differences,
    footprint,
  } = await confirmed(pipeline.current(entry), means);
  const execution = await withinTolerance(entry, run, first);
  let judged = await judgeEntry(entry, run, execution, text);
  if (differences.length > 0) {
    const lines = [
      "gives another result with only its inputs than in the whole project:",
      ...indented(
        indented([
          ...differences,
          `If it needs a further file, add that to "materials".`,
          variationRemedy,
        ]),
      ),
    ];
    judged = {
      ...judged,
      verdict: "fail",
      findings: [finding("process", run.id, lines.join("\n"))],
    };
  } else if (twice && judged.verdict !== "fail") {
    const second = await requirements.provide(run, (environment) =>
      execute(run, program, { ...strangeSurroundings, environment, outputOf: pipeline.outputOf }),
    );
    judged = judgeSecond(judged, first, second);
  }
  // Only an execution with a footprint is cached.
  const cacheable = judged.verdict === "fail" ? execution : { ...execution, footprint };
  return { judged: withMissingLibraries(withToolChanges(judged)), execution: cacheable };
}

/** Names the missing dependency directories of a failed run, as a possible cause. */
function withMissingLibraries(judged: Judged): Judged {
  if (judged.verdict !== "fail") return judged;
  const findings = (judged.row.dependencies ?? [])
    .filter((name) => !isInHome(name) && !existsSync(dependencyPath(name)))
    .map((name) => finding("requires", name, "is missing. Install the project's dependencies"));
  return { ...judged, findings: [...judged.findings, ...findings] };
}
