import type { Run } from "@receipts/formats/engine/manifest.ts";
import { everyFile } from "../paths/globs.ts";
import { getOutputPath } from "../paths/outputs.ts";
import { declareObserved, inferGlobs, withLists } from "../runs/discovery/declare.ts";
import {
  CannotRecordError,
  createModifiedInputError,
  type Observation,
  observe,
} from "../runs/discovery/observe.ts";
import { indent } from "../runs/discovery/results.ts";
import { compareWithObservation, verifyObservation } from "../runs/discovery/verify.ts";
import type { Execution } from "../runs/execution/execution.ts";
import { createExecutor, type Executor } from "../runs/execution/executor.ts";
import { defaultSettings } from "../runs/execution/settings.ts";
import { createFootprint } from "../runs/execution/tracing/footprint.ts";
import { withCurrentInputs, withInputs } from "../runs/inputs/current-inputs.ts";
import { isInHome } from "../runs/inputs/dependencies.ts";
import { createRunGraph } from "../runs/inputs/run-graph.ts";
import { loadPrograms, type RunProvider } from "../runs/programs/provider.ts";
import { findFilesOutsideProject, findLikelyCause, timesCause } from "./likely-cause.ts";
import { createProjectGuard } from "./project-guard.ts";
import { mayReadStandardInput, type StandardInput } from "./standard-input.ts";

export type ProposalContext = {
  readonly runs: readonly Run[];
  readonly provider: RunProvider;
  readonly isNarrowed: boolean;
  /** The files of `--publish` and `--withhold`. Each is an input, unless the command writes it. */
  readonly chosen: readonly string[];
  /** Receives the lines that the user must see even if the command is refused. */
  readonly warn: (line: string) => void;
  readonly input: StandardInput | undefined;
};

export type Proposal = {
  readonly run: Run;
  readonly observation: Observation;
  /** The isolated execution that gave the same results. */
  readonly execution: Execution;
};

/**
 * Completes a manifest entry by observing its command with the user's environment, and verifies it in isolation.
 * `isNarrowed` says that the user listed the inputs, which matters only without a tracer. Throws `CannotRecordError`.
 */
export async function proposeRun(
  requested: Run,
  { runs, provider, isNarrowed, chosen, warn, input }: ProposalContext,
): Promise<Proposal> {
  const programs = await loadPrograms([requested], provider);
  const graph = createRunGraph(runs);
  const requirements = provider.requirements();
  const project = createProjectGuard(requested, warn);
  try {
    const context = { programs, graph, requirements, asUser: true, guard: project?.guard };
    const observer = createExecutor(requested, context);
    const observation = await observe(requested, observer);
    if (input && (await mayReadStandardInput(requested, observation, observer))) {
      input.watch();
      await input.check();
    }
    checkObserved(requested, observation);
    const isTraced = observation.accesses !== undefined;
    const declaredRun = withChosenInputs(
      declareObserved(requested, observation, observer),
      chosen,
      observer,
    );
    const guessed = isTraced
      ? { globs: inferGlobs(declaredRun, observation, observer.view) }
      : {
          globs: isNarrowed ? [] : [everyFile],
          dependencies: observation.readOnly.filter(
            (name) => !isInHome(name) && observation.copy.libraries.includes(name),
          ),
        };
    // The run's outputs are known now, and no glob may match them.
    const executor = { ...observer, view: graph.getView(declaredRun) };
    const planned = withCurrentInputs(withLists(declaredRun, guessed), executor.view, runs);
    const result = await verifyObservation(planned, observation, executor);
    const { run, execution, differences } = result;
    if (differences.length > 0) {
      const lines = [
        "the result in isolation (+) is not the result with your environment (-):",
        ...indent(differences),
        `Likely cause: ${await findLikelyCause(observation, result, executor)}`,
      ];
      throw new CannotRecordError(lines.join("\n"));
    }
    await checkFileTimes(run, observation, executor);
    // What the command read from the user's machine did not change the result, but the project's state may.
    const [isolated, observed] = [[execution.traced], [execution.traced, observation]].map(
      createFootprint,
    );
    const footprint = isolated && observed && { ...isolated, project: observed.project };
    return { run, observation, execution: { ...execution, footprint } };
  } finally {
    project?.close();
    requirements.close();
  }
}

function withChosenInputs(run: Run, chosen: readonly string[], project: Executor): Run {
  const names = chosen.filter(
    (name) => !run.products.some((it) => getOutputPath(run, it) === name),
  );
  const missing = names.find((name) => project.view.getKind(name) !== "file");
  if (missing === undefined) return withInputs(run, names, project);
  throw new CannotRecordError(
    `${missing} is not a file in the project. Pass --publish and --withhold the relative path of an input or output.`,
  );
}

/**
 * Equal times can select the same file as the real ones by chance. Throws if the command may compare times, because it
 * looks at an input without reading it, and the reverse order changes its result.
 */
async function checkFileTimes(run: Run, observation: Observation, { isolate }: Executor) {
  const wasRead = (name: string) => observation.accesses?.project.get(name)?.uses.has("read");
  if (run.materials.length < 2 || run.materials.every(({ name }) => wasRead(name))) return;
  const reversed = await isolate(run, { ...defaultSettings, times: "reversed" });
  const differences = compareWithObservation(observation, run, reversed, Infinity);
  if (differences.length === 0) return;
  const problem = "the result changes (+) when the oldest input becomes the newest:";
  throw new CannotRecordError(
    [problem, ...indent(differences), `Likely cause: ${timesCause}`].join("\n"),
  );
}

function checkObserved(requested: Run, observation: Observation): void {
  const above = findFilesOutsideProject(observation);
  if (above.length > 0) {
    throw new CannotRecordError(
      `the command looks for ${above.join(", ")} outside the project. Move it into the project, or run \`receipts init\` in a directory that contains both.`,
    );
  }
  if (observation.exitCode !== requested.exitCode) {
    const output = `${observation.stderr}${observation.stdout}`.trim();
    throw new CannotRecordError(
      `exited with code ${observation.exitCode}, expected ${requested.exitCode}${output === "" ? "." : `:\n${output}`}\nFix the command, or pass --exit ${observation.exitCode} to expect this code.`,
    );
  }
  const { copy, written, stdout } = observation;
  // Its only result would be discarded.
  if (copy.writable.length > 0 && written.size + stdout.length === 0)
    throw createModifiedInputError(copy.writable);
  const missing = requested.products.find(
    (each) => !observation.written.has(getOutputPath(requested, each)),
  );
  if (missing !== undefined) {
    throw new CannotRecordError(`the command does not write ${missing.name}. Correct --writes.`);
  }
}
