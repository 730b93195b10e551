import type { Run } from "@receipts/formats/engine/manifest.ts";
import { declared, inferredGlobs, withLists } from "../observing/declare.ts";
import { meansFor } from "../observing/means.ts";
import { CannotRecord, type Observation, observe } from "../observing/observe.ts";
import { indented } from "../observing/results.ts";
import { verified } from "../observing/verify.ts";
import type { Execution } from "../runs/execution.ts";
import { footprintOf } from "../runs/fingerprint.ts";
import { withCurrentInputs } from "../runs/inputs/current-inputs.ts";
import { isInHome } from "../runs/inputs/dependencies.ts";
import { everyFile } from "../runs/inputs/globs.ts";
import { outputPath } from "../runs/inputs/project-view.ts";
import { openPipeline } from "../runs/pipeline.ts";
import { type Provided, programsOf } from "../runs/starting/provided.ts";
import { workingTracer } from "../runs/tracing/strace.ts";
import { filesAbove, likelyCause } from "./likely-cause.ts";

export type Proposal = {
  readonly run: Run;
  readonly observation: Observation;
  /** The isolated execution that gave the same results. */
  readonly execution: Execution;
};

/**
 * Completes a manifest entry by observing its command with the user's environment, and verifies it in isolation.
 * `isNarrowed` says that the user listed the inputs, which matters only without a tracer. Throws `CannotRecord`.
 */
export async function proposeRun(
  asked: Run,
  {
    runs,
    provided,
    isNarrowed,
  }: { readonly runs: readonly Run[]; readonly provided: Provided; readonly isNarrowed: boolean },
): Promise<Proposal> {
  const program = (await programsOf([asked], provided)).of(asked);
  const pipeline = openPipeline(runs);
  const requirements = provided.requirements();
  try {
    const context = { program, pipeline, requirements, asUser: true };
    const means = meansFor(asked, context);
    const observation = await observe(asked, means);
    checkObserved(asked, observation);
    const isTraced = workingTracer() !== undefined;
    const found = declared(asked, observation, means);
    const guessed = isTraced
      ? { globs: inferredGlobs(found, observation, means.view) }
      : {
          globs: isNarrowed ? [] : [everyFile],
          dependencies: observation.readOnly.filter(
            (name) => !isInHome(name) && observation.copy.libraries.includes(name),
          ),
        };
    // The run's outputs are known now, and no glob may match them.
    const verifier = meansFor(found, context);
    const planned = withCurrentInputs(withLists(found, guessed), verifier.view, runs);
    const result = await verified(planned, observation, verifier);
    const { run, execution, differences } = result;
    if (differences.length > 0) {
      const lines = [
        "the result in isolation (+) is not the result with your environment (-):",
        ...indented(differences),
        `Likely cause: ${await likelyCause(observation, result, verifier)}`,
      ];
      throw new CannotRecord(lines.join("\n"));
    }
    const { traced } = execution;
    const outcomes = traced === undefined ? [] : [traced];
    const footprint = {
      machine: footprintOf(outcomes, run.dependencies ?? []).machine,
      project: footprintOf([...outcomes, observation], []).project,
    };
    return { run, observation, execution: { ...execution, footprint } };
  } finally {
    requirements.close();
  }
}

function checkObserved(asked: Run, seen: Observation): void {
  const above = filesAbove(seen);
  if (above.length > 0) {
    throw new CannotRecord(
      `the command looks for ${above.join(", ")} outside the project. Move it into the project, or run \`receipts init\` in a directory that contains both.`,
    );
  }
  if (seen.exitCode !== asked.exitCode) {
    const output = `${seen.stderr}${seen.stdout}`.trim();
    throw new CannotRecord(
      `exited with code ${seen.exitCode}, expected ${asked.exitCode}${output === "" ? "." : `:\n${output}`}\nFix the command, or pass --exit ${seen.exitCode} to expect this code.`,
    );
  }
  const missing = asked.products.find((each) => !seen.written.has(outputPath(asked, each)));
  if (missing !== undefined) {
    throw new CannotRecord(`the command does not write ${missing.name}. Correct --writes.`);
  }
}
