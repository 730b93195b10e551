import path from "node:path";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isFromPost, isNotebook } from "../paths/block-scripts.ts";
import { getOutputPath } from "../paths/outputs.ts";
import { describeCellFailure, describeUnshowableOutput } from "../results/notebook-problems.ts";
import { quoteEnd } from "../results/output-end.ts";
import {
  CannotRecordError,
  createModifiedInputError,
  type Observation,
} from "../runs/discovery/observe.ts";
import { describeInactiveVirtualenvs } from "../runs/programs/virtualenvs.ts";
import { formatHomeHint } from "./home-files.ts";
import { findFilesOutsideProject } from "./likely-cause.ts";
import { variablesNote } from "./recording-notes.ts";

/** Throws `CannotRecordError` unless the observed command did what was requested. */
export function checkObserved(requested: Run, observation: Observation): void {
  const above = findFilesOutsideProject(observation);
  if (above.length > 0) {
    throw new CannotRecordError(
      `the command looks for ${above.join(", ")} outside the project. Move it into the project, or run \`receipts init\` in a directory that contains both.`,
    );
  }
  if (observation.exitCode !== requested.exitCode) {
    const hint = formatHomeHint(requested, observation) ?? [];
    throw new CannotRecordError([describeFailure(requested, observation), hint].flat().join("\n"));
  }
  const { copy, written, stdout } = observation;
  // Its only result would be discarded.
  if (copy.writable.length > 0 && written.size + stdout.length === 0)
    throw createModifiedInputError(requested, copy.writable);
  const missing = requested.products.find(
    // An output with a digest comes from the run that this one replaces.
    (each) => !each.digest && !observation.written.has(getOutputPath(requested, each)),
  );
  if (missing !== undefined) {
    throw new CannotRecordError(`the command does not write ${missing.name}. Correct --writes.`);
  }
  if (isNotebook(requested)) checkCellOutputs(requested, observation);
}

function describeFailure(requested: Run, observation: Observation): string {
  const { exitCode, stderr, stdout } = observation;
  const virtualenv = describeVirtualenv(requested, observation);
  if (isNotebook(requested)) return describeCellFailure(requested, observation, virtualenv);
  const output = `${quoteEnd(stderr)}${quoteEnd(stdout)}`.trim();
  // An expected exit code would publish a block's crash, and the joined blocks that never ran.
  const advice = isFromPost(requested)
    ? (virtualenv ??
      'Fix the block. To show an error and continue, write the post as a notebook, and start that cell with "#| error: true".')
    : `Fix the command, or pass --exit ${exitCode} to expect this code.`;
  const note = requested.recorded?.network
    ? `\n${variablesNote} Nor can it rely on the settings in your home directory, such as ~/.netrc.`
    : "";
  return `exited with code ${exitCode}, expected ${requested.exitCode}${output === "" ? "." : `:\n${output}`}\n${advice}${note}`;
}

/** Names an inactive virtualenv of the project, if Python lacked a module. */
function describeVirtualenv(run: Run, { stdout, stderr, copy }: Observation): string | undefined {
  if (!/^(?:ModuleNotFound|Import)Error/m.test(`${quoteEnd(stderr)}${quoteEnd(stdout)}`))
    return undefined;
  const [advice] = describeInactiveVirtualenvs({ ...run, dependencies: [...copy.libraries] });
  return advice && `The project ${advice}.`;
}

function checkCellOutputs(run: Run, { stdout, written }: Observation): void {
  const files = [...written].map(
    ([name, bytes]) => [path.posix.relative(run.directory, name), bytes] as const,
  );
  const problem = describeUnshowableOutput(run, stdout, new Map(files));
  if (problem !== undefined) throw new CannotRecordError(problem);
}
