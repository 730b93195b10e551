import type { Run } from "@receipts/formats/engine/manifest.ts";
import { findJsonDifferences } from "@receipts/formats/json/json-difference.ts";
import { tryParseJson } from "@receipts/formats/json/try-parse-json.ts";
import { sha256 } from "../bytes.ts";
import { listPublicOutputs } from "../paths/outputs.ts";
import { isSecret } from "../privacy/credentials.ts";
import { findChangedOutputs, findFailures } from "../runs/comparison/compare.ts";
import { withAcceptedIfClose } from "../runs/comparison/compare-run.ts";
import type { Finding } from "../runs/comparison/finding.ts";
import { execute } from "../runs/execution/execute.ts";
import { type Execution, withDigests } from "../runs/execution/execution.ts";
import { withRequirements } from "../runs/execution/executor.ts";
import { defaultSettings } from "../runs/execution/settings.ts";
import { homeLibraries } from "../runs/inputs/dependencies.ts";
import type { Program } from "../runs/programs/program.ts";
import { type Requirements, UnavailableError } from "../runs/requirements.ts";
import { findMissingSoftware, listErrorLines, readSoftware } from "./missing-software.ts";
import { createProblem, getArtifactName, readPublished, writeInto } from "./published-copy.ts";
import type { Problem, PublishedCopy } from "./standalone/index.ts";

const shownPointersMax = 5;
const shownErrorLinesMax = 3;

type RerunContext = {
  readonly program: Program;
  readonly directory: string;
  readonly requirements: Requirements;
};

/** The result of rerunning one run. `isExecuted` is false if its inputs could not be read. */
export type PublishedRerun = {
  readonly isExecuted: boolean;
  readonly problems: readonly Problem[];
  /** Whether an output was normalized, or matched without having the same bytes. */
  readonly isClose?: boolean;
  /** How the command ended early with an error, if it gave no result to compare. */
  readonly stop?: string;
};

/** Returns the reason why a reader may be unable to repeat a run whose inputs are published, if there is one. */
export function findUnpublishedRequirement(run: Run): string | undefined {
  const unpublished = (run.dependencies ?? []).filter((name) => !homeLibraries.includes(name));
  if (unpublished.length > 0) {
    return `it needs the libraries in ${unpublished.join(", ")}, which are not published`;
  }
  const secret = run.environment?.find(isSecret);
  return secret === undefined ? undefined : `the value of ${secret.name} is withheld`;
}

/**
 * Returns a run without the project's libraries, or undefined if it needs a secret. A run that was added without a
 * tracer lists them whether or not it uses them.
 */
export function withoutUnpublishedLibraries(run: Run): Run | undefined {
  if (run.environment?.some(isSecret)) return undefined;
  const dependencies = (run.dependencies ?? []).filter((name) => homeLibraries.includes(name));
  return { ...run, dependencies };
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
    const problem = { ...createProblem("could not check", run.id, message), run: run.id };
    return { isExecuted: false, problems: [problem] };
  }
  const settings = { ...defaultSettings, inputDirectory: directory };
  const execution = await withRequirements(requirements, run, (environment) =>
    execute(run, program, { ...settings, environment }),
  );
  return { isExecuted: true, ...(await compareWithPublished(copy, run, execution)) };
}

/**
 * Applies the checks of the comparison stage, with the published outputs as the accepted ones. Their digests replace
 * those of the manifest, so that a rerun also exposes a published file that was altered.
 */
async function compareWithPublished(
  copy: PublishedCopy,
  run: Run,
  execution: Execution,
): Promise<Omit<PublishedRerun, "isExecuted">> {
  const published = new Map<string, Buffer>();
  const unreadable: Problem[] = [];
  for (const { file, digest } of listPublicOutputs(run)) {
    const artifact = getArtifactName(run, file);
    const bytes = await readPublished(copy, artifact, digest);
    const message = `${run.id} was rerun, but ${artifact} cannot be read for comparison.`;
    if (bytes === undefined) unreadable.push(createProblem("could not check", artifact, message));
    else published.set(file, Buffer.from(bytes));
  }
  const [stdout = Buffer.of(), stderr = Buffer.of()] = ["stdout.txt", "stderr.txt"].map((file) =>
    published.get(file),
  );
  const expected = withDigests(run, { ...execution, products: published, stdout, stderr });
  const changed = findChangedOutputs(expected, withAcceptedIfClose(run, execution, published));
  // A command that stops early leaves only the start of an output. Any other difference is a finding.
  const isCutShort = changed.every(
    ({ file, bytes }) =>
      file === "stderr.txt" ||
      (published.get(file) ?? bytes).subarray(0, bytes.length).equals(bytes),
  );
  if (execution.exitCode !== run.exitCode && isCutShort) {
    const missing = findMissingSoftware(await readSoftware(copy, run.id), execution);
    if (missing !== undefined)
      throw new UnavailableError(`this machine lacks ${missing.name} (${missing.line})`);
  }
  const problems = [
    ...findFailures(run, execution).map((finding) => describeFailure(run, finding, execution)),
    ...unreadable,
    ...changed.flatMap(({ file, bytes }) => {
      const before = published.get(file);
      return before === undefined ? [] : describeDifference(run, file, [before, bytes]);
    }),
  ];
  const differs = findChangedOutputs(expected, execution).some(({ file }) => published.has(file));
  const hasStopped =
    execution.exitCode !== 0 && (execution.exitCode !== run.exitCode || isCutShort);
  const isClose = differs || (run.normalize ?? []).length > 0;
  return { problems, isClose, ...(hasStopped && { stop: describeStop(execution) }) };
}

/** Quotes the end of an error output, and the exception that a stack trace has pushed out of it, as in Node. */
function quoteError({ stderr }: Execution): string {
  const lines = listErrorLines(stderr);
  const ending = lines.slice(-shownErrorLinesMax);
  const thrown = lines.find((line) => /^[\w.]*(?:Error|Exception)\b[^:]*: /.test(line));
  const shown = thrown === undefined || ending.includes(thrown) ? ending : [thrown, "…", ...ending];
  return shown.length === 0 ? "" : `. Its error output ends with: ${shown.join(" | ")}`;
}

function describeStop(execution: Execution): string {
  return `stopped with code ${execution.exitCode}${quoteError(execution)}`;
}

function describeFailure(
  run: Run,
  { part, name, message }: Finding,
  execution: Execution,
): Problem {
  const createRunProblem = (text: string) =>
    createProblem("other result", run.id, `${run.id} ${text}.`);
  if (part === "exit") {
    return createRunProblem(
      `exited with code ${execution.exitCode} when rerun; the manifest expects ${run.exitCode}${quoteError(execution)}`,
    );
  }
  if (part !== "product") return createRunProblem(`${message} when rerun`);
  if (execution.undeclared.includes(name)) {
    return createRunProblem(`wrote ${name} when rerun, which the manifest does not declare`);
  }
  const artifact = getArtifactName(run, name);
  return createProblem("other result", artifact, `${run.id} did not write ${artifact} when rerun.`);
}

function describeDifference(
  run: Run,
  file: string,
  [published, actual]: readonly [Buffer, Buffer],
): Problem {
  const artifact = getArtifactName(run, file);
  const offset = published.findIndex((byte, at) => byte !== actual[at]);
  const at = offset === -1 ? published.length : offset;
  const pinned = listPublicOutputs(run).find((output) => output.file === file)?.digest?.sha256;
  const agrees = pinned === sha256(actual) ? " The rerun output matches the manifest." : "";
  const message = `${run.id} rerun output differs from ${artifact} at byte ${at}${formatPointers(published, actual)}.${agrees}`;
  return createProblem("other result", artifact, message);
}

function formatPointers(published: Buffer, actual: Buffer): string {
  const [before, after] = [published, actual].map(String).map(tryParseJson);
  if (before === undefined || after === undefined) return "";
  const all = findJsonDifferences(before, after);
  const shown = all
    .slice(0, shownPointersMax)
    .map((each) => `${each.pointer}: ${each.before ?? "nothing"} → ${each.after ?? "nothing"}`);
  if (all.length > shown.length) shown.push(`and ${all.length - shown.length} more differences`);
  return `; ${shown.join("; ")}`;
}
