import type { Run } from "@receipts/formats/engine/manifest.ts";
import { findJsonDifferences } from "@receipts/formats/json/json-difference.ts";
import { parsedJson, sha256 } from "../runs/differences.ts";
import { execute, plainSurroundings } from "../runs/execute.ts";
import type { Execution } from "../runs/execution.ts";
import { homeLibraries } from "../runs/inputs/dependencies.ts";
import { isSecret } from "../runs/inputs/variables.ts";
import type { Requirements } from "../runs/requirements.ts";
import type { Program } from "../runs/starting/program.ts";
import { isEquivalent } from "../runs/variation.ts";
import { withRequirements } from "../runs/with-requirements.ts";
import { artifactName, problem, readPublished, writeInto } from "./published-copy.ts";
import type { Problem, PublishedCopy } from "./standalone/index.ts";

const pointersShown = 5;

type Means = {
  readonly program: Program;
  readonly folder: string;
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
 * Reruns a run in `folder` over a copy's published sources, and returns the differences from its
 * published results. Throws `Unavailable` when the machine lacks what the run requires.
 */
export async function rerunPublished(
  place: PublishedCopy,
  run: Run,
  { program, folder, requirements }: Means,
): Promise<PublishedRerun> {
  const missing: string[] = [];
  for (const { name, digest } of run.materials) {
    const bytes = await readPublished(place, `sources/${name}`, digest);
    if (bytes === undefined) missing.push(name);
    else await writeInto(folder, name, bytes);
  }
  if (missing.length > 0) {
    const sentence = `${run.id} was not rerun: sources/${missing.join(", sources/")} cannot be read.`;
    return { isExecuted: false, problems: [problem("could not check", run.id, sentence)] };
  }
  const surroundings = { ...plainSurroundings, materialsFolder: folder };
  const execution = await withRequirements(requirements, run, (environment) =>
    execute(run, program, { ...surroundings, environment }),
  );
  const problems = [
    ...endProblems(run, execution),
    ...(await resultProblems(place, run, execution)),
  ];
  return { isExecuted: true, problems };
}

function endProblems(run: Run, { exitCode, undeclared }: Execution): readonly Problem[] {
  const problems: Problem[] = [];
  if (exitCode !== run.exitCode) {
    const sentence = `${run.id} exited with code ${exitCode} when rerun; the manifest expects ${run.exitCode}.`;
    problems.push(problem("other result", run.id, sentence));
  }
  for (const name of undeclared) {
    const sentence = `${run.id} wrote ${name} when rerun, which the manifest does not declare.`;
    problems.push(problem("other result", run.id, sentence));
  }
  return problems;
}

async function resultProblems(
  place: PublishedCopy,
  run: Run,
  execution: Execution,
): Promise<readonly Problem[]> {
  const results = [
    ...run.products.map(({ name, digest }) => ({
      name,
      digest,
      actual: execution.products.get(name),
    })),
    ...run.byproducts.map(({ name, digest }) => ({
      name: `${name}.txt`,
      digest,
      actual: execution[name],
    })),
  ];
  const problems: Problem[] = [];
  for (const { name, digest, actual } of results) {
    const artifact = artifactName(run, name);
    const published = await readPublished(place, artifact, digest);
    if (published === undefined) {
      const sentence = `${run.id} was rerun, but ${artifact} cannot be read for comparison.`;
      problems.push(problem("could not check", artifact, sentence));
      continue;
    }
    if (actual && isEquivalent(run, Buffer.from(published), actual)) continue;
    const sentence = difference(run.id, artifact, { published, actual, digest });
    if (sentence !== undefined) problems.push(problem("other result", artifact, sentence));
  }
  return problems;
}

type Compared = {
  readonly published: Uint8Array;
  readonly actual: Buffer | undefined;
  readonly digest: { readonly sha256: string } | undefined;
};

/** Describes how a rerun's result differs from the published one; undefined if they are equal. */
function difference(id: string, artifact: string, compared: Compared): string | undefined {
  const { published, actual, digest } = compared;
  if (actual === undefined) return `${id} did not write ${artifact} when rerun.`;
  if (actual.equals(published)) return undefined;
  const offset = published.findIndex((byte, at) => byte !== actual[at]);
  const at = offset === -1 ? published.length : offset;
  const agrees = digest?.sha256 === sha256(actual) ? " The rerun output matches the manifest." : "";
  return `${id} rerun output differs from ${artifact} at byte ${at}${pointers(published, actual)}.${agrees}`;
}

function pointers(published: Uint8Array, actual: Buffer): string {
  const [before, after] = [Buffer.from(published), actual].map(String).map(parsedJson);
  if (before === undefined || after === undefined) return "";
  const all = findJsonDifferences(before, after);
  const shown = all
    .slice(0, pointersShown)
    .map((each) => `${each.pointer}: ${each.before ?? "nothing"} → ${each.after ?? "nothing"}`);
  if (all.length > shown.length) shown.push(`and ${all.length - shown.length} more differences`);
  return `; ${shown.join("; ")}`;
}
