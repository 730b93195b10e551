import type { Run } from "@receipts/formats/engine/manifest.ts";
import { findJsonDifferences } from "@receipts/formats/json/json-difference.ts";
import { sha256, tryParseJson } from "../bytes.ts";
import { execute } from "../runs/execution/execute.ts";
import { type Execution, getOutputFiles } from "../runs/execution/execution.ts";
import { withRequirements } from "../runs/execution/executor.ts";
import { defaultSettings } from "../runs/execution/settings.ts";
import { homeLibraries } from "../runs/inputs/dependencies.ts";
import { isSecret } from "../runs/inputs/variables.ts";
import { listPublicOutputs } from "../runs/manifest/manifest-file.ts";
import type { Program } from "../runs/programs/program.ts";
import type { Requirements } from "../runs/requirements.ts";
import { isEquivalent } from "../runs/variation.ts";
import { createProblem, getArtifactName, readPublished, writeInto } from "./published-copy.ts";
import type { Problem, PublishedCopy } from "./standalone/index.ts";

const shownPointersMax = 5;

type RerunContext = {
  readonly program: Program;
  readonly directory: string;
  readonly requirements: Requirements;
};

/** The result of rerunning one run. `isExecuted` is false if its inputs could not be read. */
type PublishedRerun = { readonly isExecuted: boolean; readonly problems: readonly Problem[] };

/** Returns the reason why no reader can repeat a run whose inputs are published, if there is one. */
export function findUnpublishedRequirement(run: Run): string | undefined {
  const unpublished = (run.dependencies ?? []).filter((name) => !homeLibraries.includes(name));
  if (unpublished.length > 0) {
    return `it needs the libraries in ${unpublished.join(", ")}, which are not published`;
  }
  const secret = run.environment?.find(isSecret);
  return secret === undefined ? undefined : `the value of ${secret.name} is withheld`;
}

/**
 * Executes a run on its published inputs, and compares the outputs with the published ones. Throws `UnavailableError`.
 */
export async function rerunPublished(
  copy: PublishedCopy,
  run: Run,
  { program, directory, requirements }: RerunContext,
): Promise<PublishedRerun> {
  const missing: string[] = [];
  for (const { name, digest } of run.materials) {
    const bytes = await readPublished(copy, `sources/${name}`, digest);
    if (bytes === undefined) missing.push(name);
    else await writeInto(directory, name, bytes);
  }
  if (missing.length > 0) {
    const message = `${run.id} was not rerun: sources/${missing.join(", sources/")} cannot be read.`;
    return { isExecuted: false, problems: [createProblem("could not check", run.id, message)] };
  }
  const settings = { ...defaultSettings, inputDirectory: directory };
  const execution = await withRequirements(requirements, run, (environment) =>
    execute(run, program, { ...settings, environment }),
  );
  const problems = [
    ...findExitProblems(run, execution),
    ...(await findOutputProblems(copy, run, execution)),
  ];
  return { isExecuted: true, problems };
}

function findExitProblems(run: Run, { exitCode, undeclared }: Execution): readonly Problem[] {
  const exited = `exited with code ${exitCode} when rerun; the manifest expects ${run.exitCode}.`;
  return [
    ...(exitCode === run.exitCode ? [] : [exited]),
    ...undeclared.map((name) => `wrote ${name} when rerun, which the manifest does not declare.`),
  ].map((message) => createProblem("other result", run.id, `${run.id} ${message}`));
}

async function findOutputProblems(
  copy: PublishedCopy,
  run: Run,
  execution: Execution,
): Promise<readonly Problem[]> {
  const files = getOutputFiles(execution);
  const problems: Problem[] = [];
  for (const { file, digest } of listPublicOutputs(run)) {
    const [artifact, actual] = [getArtifactName(run, file), files.get(file)];
    const published = await readPublished(copy, artifact, digest);
    if (published === undefined) {
      const message = `${run.id} was rerun, but ${artifact} cannot be read for comparison.`;
      problems.push(createProblem("could not check", artifact, message));
      continue;
    }
    if (actual && isEquivalent(run, Buffer.from(published), actual)) continue;
    const message = describeDifference(run.id, artifact, { published, actual, digest });
    if (message !== undefined) problems.push(createProblem("other result", artifact, message));
  }
  return problems;
}

type OutputVersions = {
  readonly published: Uint8Array;
  readonly actual: Buffer | undefined;
  readonly digest: { readonly sha256: string } | undefined;
};

/** Describes how a rerun's result differs from the published one; undefined if they are equal. */
function describeDifference(
  id: string,
  artifact: string,
  compared: OutputVersions,
): string | undefined {
  const { published, actual, digest } = compared;
  if (actual === undefined) return `${id} did not write ${artifact} when rerun.`;
  if (actual.equals(published)) return undefined;
  const offset = published.findIndex((byte, at) => byte !== actual[at]);
  const at = offset === -1 ? published.length : offset;
  const agrees = digest?.sha256 === sha256(actual) ? " The rerun output matches the manifest." : "";
  return `${id} rerun output differs from ${artifact} at byte ${at}${formatPointers(published, actual)}.${agrees}`;
}

function formatPointers(published: Uint8Array, actual: Buffer): string {
  const [before, after] = [Buffer.from(published), actual].map(String).map(tryParseJson);
  if (before === undefined || after === undefined) return "";
  const all = findJsonDifferences(before, after);
  const shown = all
    .slice(0, shownPointersMax)
    .map((each) => `${each.pointer}: ${each.before ?? "nothing"} → ${each.after ?? "nothing"}`);
  if (all.length > shown.length) shown.push(`and ${all.length - shown.length} more differences`);
  return `; ${shown.join("; ")}`;
}
