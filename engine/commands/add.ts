import { CannotRunError } from "@receipts/command-line/context.ts";
import { printLine } from "@receipts/command-line/terminal.ts";
import { encodeManifest, type Run } from "@receipts/formats/engine/manifest.ts";
import { type AddOptions, askedRun, inputChoices } from "../adding/asked-run.ts";
import { type Proposal, proposeRun } from "../adding/propose-run.ts";
import { summaryOf } from "../adding/summary.ts";
import { CannotRecord } from "../observing/observe.ts";
import { guardAgainstEdits, saveEdited } from "../ownership/edit-file.ts";
import { checkArtifacts } from "../ownership/run-files.ts";
import { withInputChoices } from "../privacy/input-lists.ts";
import { artifactsFolder, manifestPath } from "../project.ts";
import { openPipeline } from "../runs/pipeline.ts";
import { providedByProject } from "../runs/provided-by-project.ts";
import { Unavailable } from "../runs/requirements.ts";
import { rerunAll } from "../runs/rerun-all.ts";
import { TimedOut } from "../runs/starting/process.ts";
import type { Provided } from "../runs/starting/provided.ts";
import { projectManifest } from "./project-manifest.ts";

/**
 * Adds a command to the manifest, after observing its inputs and outputs and verifying them. Throws `CannotRunError`, and
 * changes nothing, when that fails.
 */
export async function add(
  id: string,
  command: readonly string[],
  options: AddOptions,
): Promise<number> {
  const manifest = await projectManifest();
  const checkUnedited = guardAgainstEdits(manifestPath);
  const [program, ...args] = command;
  if (program === undefined || program === "")
    throw new CannotRunError("add: the command is missing. Usage: receipts add ID -- COMMAND …");
  if (!/^[a-z0-9-]+(\/[a-z0-9-]+)+$/.test(id)) {
    throw new CannotRunError(
      `add: invalid ID "${id}". Use lower-case words joined by / and -, such as cities/people.`,
    );
  }
  if (manifest.runs.some((run) => run.id === id)) {
    throw new CannotRunError(`add: ${manifestPath} already has a run ${id}. Choose another ID.`);
  }
  const asked = askedRun(id, [program, ...args], options, manifest.runs);
  const provided = await providedByProject();
  const isNarrowed = options.reads.length > 0;
  const proposal = await proposed(asked, { runs: manifest.runs, provided, isNarrowed });
  const run = withInputChoices(proposal.run, inputChoices(options), manifest.runs);
  const runs = [...manifest.runs, run];
  const pipeline = openPipeline(runs);
  checkUnedited();
  checkArtifacts([run], runs);
  saveEdited(manifestPath, encodeManifest({ ...manifest, runs }));
  for (const line of summaryOf(run, proposal.observation, runs)) printLine(line);
  const readers = manifest.runs.filter((other) => pipeline.producersOf(other.id).includes(id));
  for (const reader of readers)
    printLine(`${reader.id} now reads an output of this run. Accept it again.`);
  await rerunAll({
    provided,
    only: (each) => each === id,
    twice: false,
    reuse: true,
    known: [run, proposal.execution],
    onJudged: () => undefined,
  });
  printLine(
    `\nReview its results in ${artifactsFolder}/${id}/. Then accept them: receipts accept ${id}`,
  );
  return 0;
}

async function proposed(
  asked: Run,
  project: {
    readonly runs: readonly Run[];
    readonly provided: Provided;
    readonly isNarrowed: boolean;
  },
): Promise<Proposal> {
  try {
    return await proposeRun(asked, project);
  } catch (error) {
    const isKnown = [CannotRecord, Unavailable, TimedOut].some((kind) => error instanceof kind);
    if (!(error instanceof Error && (isKnown || "syscall" in error))) throw error;
    throw new CannotRunError(
      `add: ${asked.command.join(" ")}: ${error.message}\nNothing was added.`,
    );
  }
}
