import type { Run } from "@receipts/formats/engine/manifest.ts";
import { execute, plainSurroundings } from "../runs/execute.ts";
import { valuesOf } from "../runs/inputs/variables.ts";
import type { Pipeline } from "../runs/pipeline.ts";
import type { Requirements } from "../runs/requirements.ts";
import type { Program } from "../runs/starting/program.ts";
import { executeIn } from "../runs/workspace.ts";
import type { Observer } from "./observe.ts";
import type { Verifier } from "./verify.ts";

type Context = {
  readonly program: Program;
  readonly pipeline: Pipeline;
  readonly requirements: Requirements;
  /** Whether an observation gets the user's variables, home directory and network. */
  readonly asUser: boolean;
};

/** Returns the means to observe and to verify one run. */
export function meansFor(
  planned: Run,
  { program, pipeline, requirements, asUser }: Context,
): Observer & Verifier {
  const { runs, outputOf } = pipeline;
  return {
    runs,
    outputOf,
    view: pipeline.viewOf(planned),
    isolate: (run) =>
      requirements.provide(run, (environment) =>
        execute(run, program, { ...plainSurroundings, environment, outputOf }),
      ),
    execute: (layout, run, more) =>
      requirements.provide(run, (environment) =>
        executeIn(layout, run, program, {
          surroundings: { ...plainSurroundings, environment },
          variables: { ...valuesOf(run, process.env), ...more },
          asUser,
        }),
      ),
  };
}
